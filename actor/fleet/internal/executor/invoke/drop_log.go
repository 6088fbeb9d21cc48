package invoke

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/store"
)

// Loss is a reason why an event, or the work that was done for it, has no effect. Its value is the log message.
type Loss string

// The reasons that a [DropLog] reports.
const (
	Stray           Loss = "fleet: events are dropped whose executions have finished or were never there"
	LeftPath        Loss = "flow: a run that release 0.12 or earlier has begun leaves the path of its journal, and may repeat or miss work"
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

// DropLog logs lost events without flooding the log. For each definition and [Loss], the first event is logged at once,
// and the events of the following minute are logged together in one line.
type DropLog struct {
	mu      sync.Mutex
	windows map[dropKey]*dropWindow
}

type dropKey struct {
	definition string
	loss       Loss
}

// dropWindow collects the events with one dropKey during one minute.
type dropWindow struct {
	log   *slog.Logger
	timer *time.Timer        // closes the window
	seen  map[lostEvent]bool // avoids counting an event twice, as when its removal fails
	ids   []string           // the execution ids of the events that have not been logged yet
	kind  string             // the kind of the latest event
	attrs []any              // the log attributes of the latest event
}

// lostEvent identifies an event. The sequence number is not enough, because a message that a run has stored but never
// received no longer has one.
type lostEvent struct {
	seq              int64
	execution, event string
}

// Add records that e is lost. attrs are further attributes for the log.
func (d *DropLog) Add(log *slog.Logger, e *store.InboxEntry, loss Loss, attrs ...any) {
	key := dropKey{e.DefinitionID, loss}
	d.mu.Lock()
	defer d.mu.Unlock()
	w, wasOpen := d.windows[key]
	if !wasOpen {
		w = d.openWindow(key, log)
	}
	event := lostEvent{seq: e.Seq, execution: e.ExecutionID, event: e.Event.ID}
	if !w.seen[event] {
		w.seen[event] = true
		w.ids = append(w.ids, e.ExecutionID)
		w.kind, w.attrs = e.Event.Kind, attrs
	}
	if !wasOpen { // The first event of a window is logged at once.
		w.report(key)
	}
}

// openWindow adds a window for key, which closes itself after a minute. The caller holds d.mu.
func (d *DropLog) openWindow(key dropKey, log *slog.Logger) *dropWindow {
	w := &dropWindow{log: log, seen: make(map[lostEvent]bool)}
	w.timer = time.AfterFunc(time.Minute, func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.closeWindow(key)
	})
	if d.windows == nil {
		d.windows = make(map[dropKey]*dropWindow)
	}
	d.windows[key] = w
	return w
}

// Flush logs all losses that have not been logged yet.
func (d *DropLog) Flush() {
	d.mu.Lock()
	defer d.mu.Unlock()
	for key := range d.windows {
		d.closeWindow(key)
	}
}

// closeWindow logs the remaining losses of a window, and removes the window. The caller holds d.mu.
func (d *DropLog) closeWindow(key dropKey) {
	if w := d.windows[key]; w != nil {
		w.timer.Stop()
		w.report(key)
		delete(d.windows, key)
	}
}

// report logs the events that the window has collected since its last report, in one line.
func (w *dropWindow) report(key dropKey) {
	if len(w.ids) == 0 {
		return
	}
	level := slog.LevelWarn
	if key.loss == Withdrawn { // A cancellation was requested, so this loss is expected.
		level = slog.LevelInfo
	}
	log := w.log.With("definition", key.definition, "kind", w.kind).With(w.attrs...)
	log.Log(context.Background(), level, string(key.loss), process.NameLost(w.ids)...)
	w.ids = nil
}
