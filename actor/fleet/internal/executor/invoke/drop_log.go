package invoke

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/store"
)

// Loss is a way in which an event, or the work that was done for it, comes to nothing. Its value is what the log says.
type Loss string

// The losses.
const (
	Stray           Loss = "fleet: events are dropped whose executions have finished or were never there; WithStraysParked keeps them"
	LeftPath        Loss = "flow: a run leaves the path of its journal, and may repeat or miss work; flow.WithVersion prevents that"
	Withdrawn       Loss = "fleet: events are removed that were sent before their executions were cancelled"
	NothingToCancel Loss = "fleet: nothing was cancelled, since the definition has nothing at these ids; " +
		"check the definition, and give Cancel the id of the receipt once the send has resolved"
	IgnoredInput Loss = "flow: a start joins the run of its id, and its input is ignored, which is not the run's; " +
		"if these are two pieces of work, give each its own id"
	SubjectTaken Loss = "flow: starts with For are dropped, because the run for their subject has finished or was cancelled; " +
		"define the workflow with WithReuse if a subject needs another run, and delete the runs that finished without it"
	UnstoredWork Loss = "fleet: work that has succeeded runs again, since its execution was changed meanwhile, as by Suspend; " +
		"Pause lets running work finish, and an idempotency key makes the repetition harmless"
)

// DropLog counts every loss: the first one of a definition is logged at once, and those of the following minute in
// one line.
type DropLog struct {
	mu      sync.Mutex
	windows map[dropKey]*dropWindow
}

type dropKey struct {
	definition string
	loss       Loss
}

type dropWindow struct {
	log   *slog.Logger
	timer *time.Timer
	seen  map[lostEvent]bool // an event comes again if its removal fails
	ids   []string           // of the executions of those that are not logged yet
	kind  string             // of the last one
	attrs []any              // of the last one
}

// dropped identifies an event. A message that a run has not received has no number any more.
type lostEvent struct {
	seq              int64
	execution, event string
}

// Add counts the loss of an event. attrs are further attributes for the log.
func (d *DropLog) Add(log *slog.Logger, e *store.InboxEntry, loss Loss, attrs ...any) {
	key := dropKey{e.DefinitionID, loss}
	d.mu.Lock()
	defer d.mu.Unlock()
	w, open := d.windows[key]
	if !open {
		w = &dropWindow{log: log, seen: make(map[lostEvent]bool)}
		w.timer = time.AfterFunc(time.Minute, func() {
			d.mu.Lock()
			defer d.mu.Unlock()
			d.closeWindow(key)
		})
		if d.windows == nil {
			d.windows = make(map[dropKey]*dropWindow)
		}
		d.windows[key] = w
	}
	if event := (lostEvent{e.Seq, e.ExecutionID, e.Event.ID}); !w.seen[event] {
		w.seen[event] = true
		w.ids = append(w.ids, e.ExecutionID)
		w.kind, w.attrs = e.Event.Kind, attrs
	}
	if !open {
		w.report(key)
	}
}

// Flush logs what is left.
func (d *DropLog) Flush() {
	d.mu.Lock()
	defer d.mu.Unlock()
	for key := range d.windows {
		d.closeWindow(key)
	}
}

// end is called with the lock held.
func (d *DropLog) closeWindow(key dropKey) {
	if w := d.windows[key]; w != nil {
		w.timer.Stop()
		w.report(key)
		delete(d.windows, key)
	}
}

func (w *dropWindow) report(key dropKey) {
	if len(w.ids) == 0 {
		return
	}
	level := slog.LevelWarn
	if key.loss == Withdrawn { // somebody has asked for that
		level = slog.LevelInfo
	}
	log := w.log.With("definition", key.definition, "kind", w.kind).With(w.attrs...)
	log.Log(context.Background(), level, string(key.loss), process.NameLost(w.ids)...)
	w.ids = nil
}
