package flow

import (
	"container/list"
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/base/ids"
)

// A replay costs as much as the journal is long, so a loop that waits in each round would take quadratic
// time. Therefore long runs keep their paused functions while there is room, and middling ones for a moment.
const (
	warmFrom     = 16 // entries
	warmFor      = 5 * time.Second
	stayWarmFrom = 64 // entries
	maxWarmBytes = 64 << 20
)

// warmRuns holds a fleet's machines. A header has a stamp only if the commit that set it was stored and no
// turn has followed, so a machine with that stamp is current.
type warmRuns struct {
	mu     sync.Mutex
	runs   map[runKey]*list.Element
	byWait list.List // of warmRun, the longest waiting first
	bytes  int
}

type runKey struct {
	workflow *workflow
	id       string
}

type warmRun struct {
	m          *machine
	bytes      int
	stopUnwind func() bool // keeps it from being unwound, unless that has begun
	end        func()      // unwinds it otherwise
}

var warmByLife sync.Map // the context of a running fleet to its *warmRuns

func warmRunsOf(life context.Context) *warmRuns {
	w, found := warmByLife.Load(life)
	if !found {
		if w, found = warmByLife.LoadOrStore(life, &warmRuns{runs: make(map[runKey]*list.Element)}); !found {
			context.AfterFunc(life, func() { warmByLife.Delete(life) })
		}
	}
	return w.(*warmRuns)
}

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

// keep reports whether it has taken a machine over. It unwinds it when life ends, at the latest.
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
