package flow

import (
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/ids"
	"github.com/quorate/quorate/internal/runlog"
)

// A replay costs as much as the journal is long, so a loop that waits briefly in each round would take
// quadratic time. Therefore a few long runs keep their paused functions for a moment.
const (
	warmFrom     = 16 // entries
	warmFor      = 5 * time.Second
	maxWarmRuns  = 1024
	maxWarmBytes = 64 << 20
)

// warmRuns holds machines by the stamps of their last commits. A header has a stamp only if that commit
// was stored and no turn has followed, so a machine that is found is current.
type warmRuns struct {
	mu    sync.Mutex
	runs  map[string]warmRun
	bytes int
}

type warmRun struct {
	m       *machine
	bytes   int
	release func()
}

func (m *machine) stampIfWorthKeeping() string {
	o := m.run.awaited
	onlySleeps := o != nil && (o.Kind == runlog.Sleep || o.Kind == runlog.Step) && len(m.log.children) == 0
	if m.Verify || len(m.log.entries) < warmFrom || onlySleeps && m.header.Wake > dueAfter(warmFor) {
		return ""
	}
	return ids.Random()
}

// keep reports whether it has taken a machine over. It unwinds it when life ends, at the latest.
func (w *warmRuns) keep(life context.Context, m *machine) bool {
	stamp, bytes := m.header.Stamp, 2*m.log.bytes+512*len(m.log.entries)
	if stamp == "" {
		return false
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.runs) >= maxWarmRuns || w.bytes+bytes > maxWarmBytes {
		return false
	}
	if w.runs == nil {
		w.runs = make(map[string]warmRun)
	}
	ctx, cancel := context.WithTimeout(life, warmFor)
	stop := context.AfterFunc(ctx, func() {
		if m := w.take(stamp); m != nil {
			m.run.unwind()
		}
	})
	w.runs[stamp], w.bytes = warmRun{m, bytes, func() { stop(); cancel() }}, w.bytes+bytes
	return true
}

// take removes and returns a machine, or nil.
func (w *warmRuns) take(stamp string) *machine {
	w.mu.Lock()
	defer w.mu.Unlock()
	run, found := w.runs[stamp]
	if found {
		delete(w.runs, stamp)
		w.bytes -= run.bytes
		run.release()
	}
	return run.m
}
