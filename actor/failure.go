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

// failureReporter reports writes that failed: each one to the hook, and to the log how
// many of them no caller has seen. It costs a write that succeeds nothing.
type failureReporter struct {
	hook func(context.Context, Failure)
	log  *slog.Logger

	mu      sync.Mutex
	current *failurePeriod // It takes new failures.
	earlier *failurePeriod // It takes no more failures, but its callers still have time to look.
	timer   *time.Timer    // It runs while there is a round.
}

// failurePeriod collects the failures of one failurePeriodLength. Those that no caller has looked at are logged after another
// failurePeriodLength, so that the caller of the last one has time to look too.
type failurePeriod struct {
	count   atomic.Int64 // failures that no caller has seen
	example Failure      // guarded by the lock of failures
}

const failurePeriodLength = 10 * time.Second

// report resolves a future with a failure, by calling resolve, and reports it if
// the future was pending.
func (f *failureReporter) report(ctx context.Context, failure Failure, resolve func(error, *failurePeriod) bool) {
	if errors.Is(failure.Err, ErrCancelled) {
		resolve(failure.Err, nil) // the caller's own doing
		return
	}
	f.mu.Lock()
	if f.current == nil {
		f.current = new(failurePeriod)
		if f.earlier == nil {
			f.timer = time.AfterFunc(failurePeriodLength, f.advance)
		}
	}
	r := f.current
	r.count.Add(1)
	if r.example.Err == nil || r.count.Load() == 1 {
		r.example = failure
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

// advance ends the earlier round, and puts the current one in its place.
func (f *failureReporter) advance() {
	f.mu.Lock()
	ended := f.earlier
	f.earlier, f.current = f.current, nil
	if f.earlier != nil {
		f.timer.Reset(failurePeriodLength)
	}
	f.mu.Unlock()
	f.logUnseen(ended)
}

// flush ends both rounds.
func (f *failureReporter) flush() {
	f.mu.Lock()
	earlier, current := f.earlier, f.current
	f.earlier, f.current = nil, nil
	if f.timer != nil {
		f.timer.Stop()
	}
	f.mu.Unlock()
	f.logUnseen(earlier)
	f.logUnseen(current)
}

// logUnseen logs the failures of an ended round that no caller has seen. The round may be nil.
func (f *failureReporter) logUnseen(r *failurePeriod) {
	if r == nil {
		return
	}
	if n := r.count.Load(); n > 0 {
		f.log.Error("writes failed, and no caller looked at their futures", "count", n,
			"operation", r.example.Op, "id", r.example.ID, "error", r.example.Err)
	}
}
