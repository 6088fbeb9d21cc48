package actor

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"
)

// Failure is a write that did not succeed: see [WithOnFailure].
type Failure struct {
	// Op is the operation: "commit", "update", "acknowledge", "delete timer",
	// "append trace", "append", "send", "defer".
	Op string
	// ID identifies the execution or workspace. It is empty for acknowledgements and for invalid input.
	ID string
	// Err is the error that the write's future returns.
	Err error
}

// failures reports writes that failed: each one to the hook, and to the log how
// many of them no caller has seen. It costs a write that succeeds nothing.
type failures struct {
	hook func(context.Context, Failure)
	log  *slog.Logger

	mu      sync.Mutex
	current *round
}

// round is the time that callers have to look at their futures before a line is
// logged about those they did not look at.
type round struct {
	count atomic.Int64 // failures that no caller has seen
	last  Failure      // guarded by the lock of failures
	timer *time.Timer
}

const roundTime = 10 * time.Second

// report resolves a future with a failure, by calling resolve, and reports it if
// the future was pending.
func (f *failures) report(ctx context.Context, failure Failure, resolve func(error, *round) bool) {
	if errors.Is(failure.Err, ErrCancelled) {
		resolve(failure.Err, nil) // the caller's own doing
		return
	}
	f.mu.Lock()
	r := f.current
	if r == nil {
		r = &round{timer: time.AfterFunc(roundTime, f.flush)}
		f.current = r
	}
	r.count.Add(1)
	if r.last.Err == nil || r.count.Load() == 1 {
		r.last = failure
	}
	f.mu.Unlock()
	if !resolve(failure.Err, r) {
		r.count.Add(-1)
		return
	}
	if f.hook == nil {
		return
	}
	defer func() {
		if v := recover(); v != nil {
			f.log.Error("the function given to WithOnFailure panicked", "panic", v)
		}
	}()
	f.hook(context.WithoutCancel(ctx), failure)
}

// flush ends the round.
func (f *failures) flush() {
	f.mu.Lock()
	r := f.current
	f.current = nil
	f.mu.Unlock()
	if r == nil {
		return
	}
	r.timer.Stop()
	if n := r.count.Load(); n > 0 {
		f.log.Error("writes failed, and no caller looked at their futures", "count", n,
			"operation", r.last.Op, "id", r.last.ID, "error", r.last.Err)
	}
}
