package coordination

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/cron"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// PanicError is the error of a job that panicked.
type PanicError struct {
	// Value is the value that was passed to panic.
	Value any
	// Stack is the goroutine's stack at that moment.
	Stack []byte
}

// Error returns a message with the panic value and the stack trace.
func (e *PanicError) Error() string { return fmt.Sprintf("panic: %v\n%s", e.Value, e.Stack) }

// job is one job of a runner.
type job struct {
	JobOptions
	r        *Runner
	schedule *Schedule
	ticks    cron.Schedule
	fn       Job

	last    time.Time // up to here this process has settled all ticks
	stalled bool      // the last tick lies in the future, and that was logged
	bodies  sync.WaitGroup
	idle    chan struct{} // closed when the latest body has ended; nil before the first
}

// maxNap bounds the pauses between two looks, so that a clock that was set is noticed before
// the next tick of most jobs.
const maxNap = 30 * time.Second

// loop runs the job until ctx ends, and waits for its bodies.
func (j *job) loop(ctx context.Context, fail context.CancelCauseFunc) {
	defer j.bodies.Wait()
	for ctx.Err() == nil {
		wait, err := j.step(ctx)
		switch {
		case errors.Is(err, ErrClosed):
			fail(err)
		case err != nil && ctx.Err() == nil:
			j.r.p.log.Warn("coordination: the database does not answer", "job", j.schedule.name, "error", err)
			wait = jittered(500*time.Millisecond, 0.5)
		}
		retry.Sleep(ctx, min(wait, maxNap))
	}
}

// step settles what is due, and returns how long to wait for the next tick. After an error
// it may be called again.
func (j *job) step(ctx context.Context) (time.Duration, error) {
	fired, now, err := j.schedule.begin(ctx)
	if err != nil {
		return 0, err
	}
	if fired.After(j.last) || j.last.After(now) {
		j.last = fired
	}
	if fired.Sub(now) > minorSkew || j.stalled && fired.After(now) {
		return j.stall(fired, now), nil
	}
	j.stalled = false
	due := j.ticks.Next(j.last)
	if due.IsZero() { // there is none
		return maxNap, nil
	}
	if !due.After(now) {
		return 0, j.settle(ctx, now)
	}
	return due.Sub(now), nil
}

// stall logs, once, that a tick in the future has been claimed, and returns when to look again.
func (j *job) stall(fired, now time.Time) time.Duration {
	if !j.stalled {
		j.stalled = true
		j.r.p.log.Warn("coordination: a job is stalled in this process: its last tick lies in the future, so a clock is or was wrong",
			"job", j.schedule.name, "ahead", fired.Sub(now))
	}
	wait := j.ticks.Next(now).Sub(now) // another process may have rewound it by then
	if left, watching := j.schedule.watch.remaining(now); watching {
		wait = min(wait, left)
	}
	return wait
}

// settle claims and runs what is due up to now.
func (j *job) settle(ctx context.Context, now time.Time) error {
	run := recent(j.ticks, j.last, now, max(j.CatchUp, 1))
	missed := Missed{Job: j.schedule.name, After: j.last, Reason: MissedLate}
	missed.Count, missed.Last = count(j.ticks, j.last, run[0])
	tooLate := j.CatchUp == 0 && now.Sub(run[0]) > j.Grace
	if tooLate {
		missed.Count, missed.Last = missed.Count+1, run[0]
	}
	for _, due := range run {
		if !j.Overlap && j.CatchUp > 1 && !j.rest(ctx) {
			return context.Cause(ctx)
		}
		won, err := j.schedule.Claim(ctx, due)
		if err != nil && engine.OutcomeOf(err) == engine.NotApplied {
			return err
		}
		if won && missed.Count > 0 {
			j.r.opts.OnMissed(missed)
		}
		missed.Count = 0
		switch {
		case err != nil:
			j.r.opts.OnMissed(Missed{Job: j.schedule.name, After: j.last, Last: due, Count: 1, Reason: MissedUnclear, Err: err})
		case !won || tooLate:
		case !j.Overlap && j.busy():
			j.r.opts.OnMissed(Missed{Job: j.schedule.name, After: j.last, Last: due, Count: 1, Reason: MissedBusy})
		default:
			j.start(ctx, due)
		}
		j.last = due
	}
	return nil
}

func (j *job) busy() bool {
	if j.idle == nil {
		return false
	}
	select {
	case <-j.idle:
		return false
	default:
		return true
	}
}

// rest waits until the latest body has ended.
func (j *job) rest(ctx context.Context) bool {
	if j.idle == nil {
		return true
	}
	select {
	case <-j.idle:
		return true
	case <-ctx.Done():
		return false
	}
}

func (j *job) start(ctx context.Context, due time.Time) {
	idle := make(chan struct{})
	j.idle = idle
	j.bodies.Go(func() {
		defer close(idle)
		begun := time.Now()
		t := Tick{j.schedule.name, due}
		err := j.guarded(ctx, t)
		j.r.opts.OnRun(Run{t, err, time.Since(begun)})
	})
}

func (j *job) guarded(ctx context.Context, t Tick) (err error) {
	defer func() {
		if v := recover(); v != nil {
			err = &PanicError{v, debug.Stack()}
		}
	}()
	return j.fn(ctx, t)
}

// maxCount bounds the counting of missed ticks.
const maxCount = 1000

// recent returns the last n ticks in (after, now], the oldest first. There is at
// least one. However long the time, it looks only at its end.
func recent(ticks cron.Schedule, after, now time.Time, n int) []time.Time {
	for window := time.Second; ; window *= 4 {
		from := now.Add(-window)
		whole := !from.After(after) || window > maxLease
		if whole {
			from = after
		}
		var found []time.Time
		for t := ticks.Next(from); !t.IsZero() && !t.After(now); t = ticks.Next(t) {
			if len(found) == n {
				copy(found, found[1:])
				found = found[:n-1]
			}
			found = append(found, t)
		}
		if len(found) == n || whole {
			return found
		}
	}
}

// count returns how many ticks are in (after, before), up to maxCount, and the last
// of them all.
func count(ticks cron.Schedule, after, before time.Time) (n int, last time.Time) {
	for t := ticks.Next(after); !t.IsZero() && t.Before(before); t = ticks.Next(t) {
		n++
		if n == maxCount {
			break
		}
		last = t
	}
	if n == maxCount {
		last = recent(ticks, after, before.Add(-1), 1)[0]
	}
	return n, last
}
