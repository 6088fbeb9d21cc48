package invoke

import (
	"log/slog"
	"sync"
	"time"

	"github.com/quorate/quorate/store"
)

// DropLog counts every event that is dropped: the first one of a definition is logged at once, and
// those of the following minute in one line.
type DropLog struct {
	mu      sync.Mutex
	windows map[string]*dropWindow // by definition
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

// Add counts an event.
func (d *DropLog) Add(log *slog.Logger, e *store.InboxEntry) {
	d.mu.Lock()
	defer d.mu.Unlock()
	definition := e.DefinitionID
	w, open := d.windows[definition]
	if !open {
		w = &dropWindow{log: log, seen: make(map[dropped]bool)}
		w.timer = time.AfterFunc(time.Minute, func() {
			d.mu.Lock()
			defer d.mu.Unlock()
			d.end(definition)
		})
		if d.windows == nil {
			d.windows = make(map[string]*dropWindow)
		}
		d.windows[definition] = w
	}
	if key := (dropped{e.Seq, e.ExecutionID, e.Event.ID}); !w.seen[key] {
		w.seen[key] = true
		w.count, w.kind, w.id = w.count+1, e.Event.Kind, e.ExecutionID
	}
	if !open {
		w.report(definition)
	}
}

// Flush logs what is left.
func (d *DropLog) Flush() {
	d.mu.Lock()
	defer d.mu.Unlock()
	for definition := range d.windows {
		d.end(definition)
	}
}

// end is called with the lock held.
func (d *DropLog) end(definition string) {
	if w := d.windows[definition]; w != nil {
		w.timer.Stop()
		w.report(definition)
		delete(d.windows, definition)
	}
}

func (w *dropWindow) report(definition string) {
	if w.count > 0 {
		w.log.Warn("fleet: events are dropped whose executions have finished or were never there; WithStraysParked keeps them",
			"definition", definition, "count", w.count, "kind", w.kind, "execution", w.id)
	}
	w.count = 0
}
