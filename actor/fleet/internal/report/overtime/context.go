package overtime

import (
	"context"
	"sync"
	"time"
)

// After returns a context that ends some time after ctx. If ctx has ended already, that time counts from now.
func After(ctx context.Context, length time.Duration) (_ context.Context, release func()) {
	e := &extension{Context: ctx, length: length, mayBeApplied: true}
	return e, e.start()
}

// extension is a context that outlasts its parent, and then has the parent's error and cause.
type extension struct {
	context.Context
	length  time.Duration
	started time.Time
	done    chan struct{}

	mu    sync.Mutex
	err   error
	timer *time.Timer
	// writes counts the writes in progress, and mayBeApplied is set once one may have had an effect. Either keeps the
	// context from ending with its parent.
	writes       int
	mayBeApplied bool
	// isFollowUp tells that the latest write began when mayBeApplied was set.
	isFollowUp bool
}

func (e *extension) Done() <-chan struct{} { return e.done }

func (e *extension) Err() error {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.err
}

func (e *extension) Deadline() (time.Time, bool) {
	deadline, hasDeadline := e.Context.Deadline()
	if !hasDeadline {
		return time.Time{}, false
	}
	if deadline.Before(e.started) {
		deadline = e.started
	}
	return deadline.Add(e.length), true
}

// start makes the extension follow its parent until release is called.
func (e *extension) start() (release func()) {
	e.started, e.done = time.Now(), make(chan struct{})
	stop := context.AfterFunc(e.Context, func() {
		e.mu.Lock()
		defer e.mu.Unlock()
		e.endIfIdle()
		if e.err == nil {
			e.timer = time.AfterFunc(e.length, func() { e.lockAndEnd(e.Context.Err()) })
		}
	})
	return func() {
		stop()
		e.lockAndEnd(context.Canceled)
	}
}

func (e *extension) lockAndEnd(err error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.end(err)
}

// end is called with the lock held. Only the first call counts.
func (e *extension) end(err error) {
	if e.err != nil {
		return
	}
	e.err = err
	close(e.done)
	if e.timer != nil {
		e.timer.Stop()
	}
}

// endIfIdle ends the context if its parent has ended and there is no write to see through. It is called with the lock held.
func (e *extension) endIfIdle() {
	if err := e.Context.Err(); err != nil && e.writes == 0 && !e.mayBeApplied {
		e.end(err)
	}
}
