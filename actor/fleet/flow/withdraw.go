package flow

import (
	"github.com/quorate/quorate/internal/runlog"
)

// Cancel cancels one future, unless it has ended. Its error then matches [ErrCancelled], and the run goes on.
//
// An executing step has its context cancelled, and a child is asked to end. Await waits for them, and returns the result
// of one that succeeds all the same. A call that was sent still takes effect.
func (f *Future[T]) Cancel() {
	o, r := f.o, f.o.run
	if !r.enter() || r.dry || !o.Open() {
		return
	}
	m, again := r.m, o.Withdrawn
	o.Withdrawn = true
	switch x, executes := m.executing[o.Entry]; {
	case executes:
		x.cancel()
	case m.log.children[o.Child] != o.Entry:
		m.log.fail(o.Entry, errWithdrawn())
	case !again:
		m.turn.CancelChild(o.Child)
		m.log.touch(o.Entry)
		m.unsaved = true
	}
}

// errWithdrawn ends an entry as failed. The state Cancelled would tell that the run is.
func errWithdrawn() *runlog.Error {
	return &runlog.Error{Text: "the future was cancelled", Causes: []string{ErrCancelled.Error()}}
}
