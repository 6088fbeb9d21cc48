package flow

import (
	"container/list"
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/base/ids"
)

// The cost of a replay grows with the journal, so a loop that waits in each iteration would take quadratic time. Long
// runs therefore stay in memory ("warm") with their paused functions while there is room. Runs of medium length stay
// for a short time.
const (
	warmFrom     = 16 // the number of entries from which a run stays for warmFor
	warmFor      = 5 * time.Second
	stayWarmFrom = 64 // the number of entries from which a run stays while there is room
	maxWarmBytes = 64 << 20
)

// warmRuns holds the machines of a fleet's warm runs. A stored header has a stamp only if no turn has followed the
// commit that set it, so a machine with the same stamp is current.
type warmRuns struct {
	mu     sync.Mutex
	runs   map[runKey]*list.Element
	byWait list.List // holds warmRun values, the longest waiting first
	bytes  int
}

type runKey struct {
	workflow *workflow
	id       string
}

type warmRun struct {
	m          *machine
	bytes      int
	stopUnwind func() bool // prevents the function from being unwound; false if unwinding has begun
	end        func()      // unwinds the function, unless stopUnwind was called
}

var warmByLife sync.Map // maps the context of each running fleet to its *warmRuns

func warmRunsOf(life context.Context) *warmRuns {
	w, found := warmByLife.Load(life)
	if !found {
		if w, found = warmByLife.LoadOrStore(life, &warmRuns{runs: make(map[runKey]*list.Element)}); !found {
			context.AfterFunc(life, func() { warmByLife.Delete(life) })
		}
	}
	return w.(*warmRuns)
}

// stampIfWorthKeeping returns a new stamp if the run should stay in memory after this turn, and otherwise "".
func (m *machine) stampIfWorthKeeping() string {
	o := m.run.awaited
	awaitsTime := o != nil && (o.Kind == runlog.Sleep || o.Kind == runlog.Step)
	onlySleeps := awaitsTime && len(m.log.children) == 0
	entries := len(m.log.entries)
	replaysAnyway := m.Verify && entries <= verifyEach
	if replaysAnyway || entries < warmFrom {
		return ""
	}
	if entries < stayWarmFrom && onlySleeps && m.header.Wake > dueAfter(warmFor) {
		return ""
	}
	return ids.Random()
}

// keep takes ownership of m if m has a stamp and is not too large, and reports whether it did. It evicts the longest
// waiting runs to make room. The function of m is unwound when life ends, at the latest.
func (w *warmRuns) keep(life context.Context, m *machine) bool {
	key, bytes := runKey{m.workflow, m.id}, 16<<10+2*m.log.bytes+1024*len(m.log.entries)
	if m.header.Stamp == "" || bytes > maxWarmBytes {
		return false
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if stale := w.runs[key]; stale != nil {
		w.remove(stale).end()
	}
	for w.bytes+bytes > maxWarmBytes {
		w.remove(w.byWait.Front()).end()
	}
	run, ctx := warmRun{m: m, bytes: bytes}, life
	if len(m.log.entries) < stayWarmFrom {
		ctx, run.end = context.WithTimeout(life, warmFor)
	} else {
		ctx, run.end = context.WithCancel(life)
	}
	run.stopUnwind = context.AfterFunc(ctx, func() {
		w.mu.Lock()
		if e := w.runs[key]; e != nil && e.Value.(warmRun).m == m {
			w.remove(e)
		}
		w.mu.Unlock()
		m.run.unwind()
	})
	w.runs[key], w.bytes = w.byWait.PushBack(run), w.bytes+bytes
	return true
}

// take removes a run's machine, and returns it if it has this stamp.
func (w *warmRuns) take(key runKey, stamp string) *machine {
	w.mu.Lock()
	defer w.mu.Unlock()
	e := w.runs[key]
	if e == nil {
		return nil
	}
	run := w.remove(e)
	defer run.end()
	if run.m.header.Stamp != stamp || !run.stopUnwind() {
		return nil
	}
	return run.m
}

func (w *warmRuns) remove(e *list.Element) warmRun {
	run := w.byWait.Remove(e).(warmRun)
	delete(w.runs, runKey{run.m.workflow, run.m.id})
	w.bytes -= run.bytes
	return run
}
