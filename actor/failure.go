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
	// Op is the operation: "commit", "update", "transact", "remove", "acknowledge", "fire timer",
	// "delete timer", "append trace", "append", "send", "defer".
	Op string
	// ID identifies the execution or workspace. It is empty for acknowledgements, and can be empty for invalid input.
	ID string
	// Err is the error that the write's future returns.
	Err error
}

// failureReporter passes each failed write to the failure callback, and logs the number of failures
// that no caller has seen. Successful writes do not touch it.
type failureReporter struct {
	hook func(context.Context, Failure)
	log  *slog.Logger

	mu      sync.Mutex
	current *failurePeriod // It takes new failures.
	earlier *failurePeriod // It takes no more failures, but its callers still have time to look.
	timer   *time.Timer    // It runs while there is a period.
}

// failurePeriod counts the failures of one period. The unseen ones are logged one period after its
// end, so that every caller has had time to read its error.
type failurePeriod struct {
	count   atomic.Int64 // failures that no caller has seen
	example Failure      // guarded by the failureReporter's lock
}

const failurePeriodLength = 10 * time.Second

const (
	msgUnseen  = "writes failed, and no caller looked at their futures"
	msgGivenUp = "Close ran out of time, and writes failed"
)

// report calls resolve to fail a future. Unless the future was already resolved, it also counts the
// failure and calls the failure callback.
func (f *failureReporter) report(ctx context.Context, failure Failure, resolve func(error, *failurePeriod) bool) {
	if errors.Is(failure.Err, ErrCancelled) {
		resolve(failure.Err, nil) // The caller has cancelled the write, and needs no report.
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

// advance logs the earlier period, and replaces it with the current one.
func (f *failureReporter) advance() {
	f.mu.Lock()
	ended := f.earlier
	f.earlier, f.current = f.current, nil
	if f.earlier != nil {
		f.timer.Reset(failurePeriodLength)
	}
	f.mu.Unlock()
	f.logUnseen(ended, msgUnseen)
}

// flush logs both periods without waiting for their end. closeErr is the result of Close. If Close has given up, it
// has just failed writes whose callers have had no time to look.
func (f *failureReporter) flush(closeErr error) {
	f.mu.Lock()
	earlier, current := f.earlier, f.current
	f.earlier, f.current = nil, nil
	if f.timer != nil {
		f.timer.Stop()
	}
	f.mu.Unlock()
	f.logUnseen(earlier, msgUnseen)
	if closeErr != nil {
		f.logUnseen(current, msgGivenUp)
	} else {
		f.logUnseen(current, msgUnseen)
	}
}

// logUnseen logs the failures of an ended period that no caller has seen. The period may be nil.
func (f *failureReporter) logUnseen(r *failurePeriod, message string) {
	if r == nil {
		return
	}
	if n := r.count.Load(); n > 0 {
		f.log.Error(message, "count", n,
			"operation", r.example.Op, "id", r.example.ID, "error", r.example.Err)
	}
}
