package invoke

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/quorate/quorate/store"
)

// DropLog counts every event that is dropped: the first one of a definition is logged at once, and
// those of the following minute in one line.
type DropLog struct {
	mu      sync.Mutex
	windows map[dropKey]*dropWindow
}

type dropKey struct {
	definition string
	cancelled  bool // otherwise they are strays
}

type dropWindow struct {
	log      *slog.Logger
	timer    *time.Timer
	seen     map[dropped]bool // an event comes again if its removal fails
	count    int              // not logged yet
	kind, id string           // of the last one
}

// dropped identifies an event. A message that a run has not received has no number any more.
type dropped struct {
	seq              int64
	execution, event string
}

// Add counts a stray, or an event that was cancelled with its execution.
func (d *DropLog) Add(log *slog.Logger, e *store.InboxEntry, cancelled bool) {
	of := dropKey{e.DefinitionID, cancelled}
	d.mu.Lock()
	defer d.mu.Unlock()
	w, open := d.windows[of]
	if !open {
		w = &dropWindow{log: log, seen: make(map[dropped]bool)}
		w.timer = time.AfterFunc(time.Minute, func() {
			d.mu.Lock()
			defer d.mu.Unlock()
			d.end(of)
		})
		if d.windows == nil {
			d.windows = make(map[dropKey]*dropWindow)
		}
		d.windows[of] = w
	}
	if key := (dropped{e.Seq, e.ExecutionID, e.Event.ID}); !w.seen[key] {
		w.seen[key] = true
		w.count, w.kind, w.id = w.count+1, e.Event.Kind, e.ExecutionID
	}
	if !open {
		w.report(of)
	}
}

// Flush logs what is left.
func (d *DropLog) Flush() {
	d.mu.Lock()
	defer d.mu.Unlock()
	for of := range d.windows {
		d.end(of)
	}
}

// end is called with the lock held.
func (d *DropLog) end(of dropKey) {
	if w := d.windows[of]; w != nil {
		w.timer.Stop()
		w.report(of)
		delete(d.windows, of)
	}
}

func (w *dropWindow) report(of dropKey) {
	level, text := slog.LevelWarn, "fleet: events are dropped whose executions have finished or were never there; WithStraysParked keeps them"
	if of.cancelled {
		level, text = slog.LevelInfo, "fleet: events are removed that were sent before their executions were cancelled"
	}
	if w.count > 0 {
		w.log.Log(context.Background(), level, text, "definition", of.definition, "count", w.count, "kind", w.kind, "execution", w.id)
	}
	w.count = 0
}
