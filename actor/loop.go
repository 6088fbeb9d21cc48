package actor

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

const (
	// loopInterval is the pause of a loop that has found no work.
	loopInterval = 250 * time.Millisecond
	// maxRetryPause bounds the pause before a timer or a delivery is tried again.
	maxRetryPause = time.Minute
)

// retryPause returns the pause after the given number of failures in a row.
func retryPause(failures int) time.Duration {
	return min(loopInterval<<min(failures, 10), maxRetryPause)
}

// runningLoops tracks the calls of RunTimers and Relay, so that Close lets them end before it closes the database.
type runningLoops struct {
	mu       sync.Mutex
	isClosed bool
	running  map[*loop]bool
	group    sync.WaitGroup
}

// add notes a loop, and reports whether it may start.
func (l *runningLoops) add(started *loop) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.isClosed {
		return false
	}
	if l.running == nil {
		l.running = make(map[*loop]bool)
	}
	l.running[started] = true
	l.group.Add(1)
	return true
}

func (l *runningLoops) remove(ended *loop) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.running, ended)
	l.group.Done()
}

// close stops all loops, and returns when they have ended, or ctx has.
func (l *runningLoops) close(ctx context.Context) {
	l.mu.Lock()
	l.isClosed = true
	for running := range l.running {
		running.stop(store.ErrClosed)
	}
	l.mu.Unlock()
	ended := make(chan struct{})
	go func() {
		l.group.Wait()
		close(ended)
	}()
	select {
	case <-ended:
	case <-ctx.Done():
	}
}

// loop is what RunTimers and Relay share.
type loop struct {
	log      *slog.Logger
	stop     context.CancelCauseFunc
	reporter *reporter

	nextWarning map[string]time.Time // by message
}

// runLoop calls run with a context that also ends when the store closes. It returns why the loop has ended.
func (s *Store) runLoop(ctx context.Context, log *slog.Logger, run func(context.Context, *loop) error) error {
	running, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	l := &loop{log: log, stop: stop, reporter: newReporter(s.st, log), nextWarning: make(map[string]time.Time)}
	if !s.loops.add(l) {
		return store.ErrClosed
	}
	defer s.loops.remove(l)
	err := run(running, l)
	switch {
	case ctx.Err() != nil:
		return retry.Ended(ctx)
	case running.Err() != nil:
		return context.Cause(running)
	}
	return err
}

// warn logs a failure, at most once a minute for each message. One that the loop's end has caused is not logged.
func (l *loop) warn(ctx context.Context, message string, args ...any) {
	if now := time.Now(); ctx.Err() == nil && !now.Before(l.nextWarning[message]) {
		l.nextWarning[message] = now.Add(time.Minute)
		l.log.Warn(message, args...)
	}
}

// requestFailed logs the failure of a request that the loop will repeat. It ends the loop if the engine is closed.
func (l *loop) requestFailed(ctx context.Context, err error) {
	if errors.Is(err, store.ErrClosed) {
		l.stop(err)
		return
	}
	l.warn(ctx, "a request to the database failed, and will be repeated", "error", err)
}
