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
	"github.com/quorate/quorate/internal/sql/dbclock"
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
	lock     *Lock
	ticks    cron.Schedule
	fn       Job

	last         time.Time // this process has dealt with all ticks up to this time
	stalled      bool      // the last tick lies in the future, and that was logged
	runningCalls sync.WaitGroup
	idle         chan struct{} // closed when the latest call of fn has ended; nil before the first
}

// maxPause limits the pause between two reads of the schedule, so that a change of the clock is noticed before the next
// tick of most jobs.
const maxPause = 30 * time.Second

// loop runs the job until ctx ends, and then waits for the running calls. It calls fail if the provider or the engine
// is closed.
func (j *job) loop(ctx context.Context, fail context.CancelCauseFunc) {
	defer j.runningCalls.Wait()
	for ctx.Err() == nil {
		wait, err := j.step(ctx)
		switch {
		case errors.Is(err, ErrClosed):
			fail(err)
		case err != nil && ctx.Err() == nil:
			j.r.p.log.Warn("coordination: the database does not answer", "job", j.schedule.name, "error", err)
			wait = jittered(500*time.Millisecond, 0.5)
		}
		retry.Sleep(ctx, min(wait, maxPause))
	}
}

// step reads the schedule, runs any ticks that are due, and returns how long to wait before the next step. It is safe
// to call again after an error.
func (j *job) step(ctx context.Context) (time.Duration, error) {
	if err := j.watchLock(ctx); err != nil {
		return 0, err
	}
	asked := time.Now()
	fired, now, err := j.schedule.readOrCreate(ctx)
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
	if due.IsZero() { // the job has no further tick
		return maxPause, nil
	}
	if !due.After(now) {
		return 0, j.runDueTicks(ctx, dbclock.Reading{Server: now, Local: asked})
	}
	return due.Sub(now), nil
}

// stall logs, once, that a tick in the future has been claimed. It returns how long to wait before reading the schedule
// again.
func (j *job) stall(fired, now time.Time) time.Duration {
	if !j.stalled {
		j.stalled = true
		j.r.p.log.Warn("coordination: a job is stalled in this process: its last tick lies in the future, so a clock is or was wrong",
			"job", j.schedule.name, "ahead", fired.Sub(now))
	}
	wait := j.ticks.Next(now).Sub(now) // another process may have rewound the schedule by then
	if left, watching := j.schedule.watch.remaining(now); watching {
		wait = min(wait, left)
	}
	return wait
}

// runDueTicks claims and starts the ticks that are due at now, and reports those that were missed.
func (j *job) runDueTicks(ctx context.Context, now dbclock.Reading) error {
	run := recentTicks(j.ticks, j.last, now.Server, max(j.CatchUp, 1))
	missed := Missed{Job: j.schedule.name, After: j.last, Reason: MissedLate, Count: cron.Count(j.ticks, j.last, run[0])}
	tooLate := j.CatchUp == 0 && now.Server.Sub(run[0]) > j.Grace
	if tooLate {
		missed.Count, missed.Last = missed.Count+1, run[0]
	} else if missed.Count > 0 {
		missed.Last = recentTicks(j.ticks, j.last, run[0].Add(-1), 1)[0]
	}
	var held *Held // the job's lock, until a run takes it over
	defer func() {
		if held != nil {
			j.unlock(ctx, held)
		}
	}()
	// No other process can run a tick that this one has claimed, so a stop must not interrupt a claim.
	claiming, cancel := outliving(ctx, j.r.p.limit)
	defer cancel()
	for _, due := range run {
		var err error
		// Ticks that wait for each other are claimed under the lock, which keeps them in order.
		if !j.Overlap && j.CatchUp > 1 && held == nil {
			if held, err = j.awaitLock(ctx); err != nil {
				return err
			}
		}
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		won, err := j.schedule.claim(claiming, due, j.waitLimit(due, now))
		if err != nil && engine.OutcomeOf(err) == engine.NotApplied {
			return err
		}
		if won && missed.Count > 0 {
			j.r.opts.OnMissed(missed)
		}
		missed.Count = 0
		if err != nil {
			j.miss(due, MissedUnclear, err)
		} else if won && !tooLate {
			j.start(ctx, claiming, due, now, held)
			held = nil
		}
		j.last = due
	}
	return nil
}

// outliving returns a context that ends the given time after ctx, with the same cause.
func outliving(ctx context.Context, by time.Duration) (context.Context, context.CancelFunc) {
	later, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() {
		retry.Sleep(later, by)
		cancel(context.Cause(ctx))
	})
	return later, func() {
		stop()
		cancel(nil)
	}
}

// waitLimit returns how long the tick due may wait for the database.
func (j *job) waitLimit(due time.Time, now dbclock.Reading) time.Duration {
	if j.CatchUp > 0 {
		return maxLease
	}
	return max(j.Grace-now.TimeOfDay().Sub(due), 2*j.r.p.limit)
}

func (j *job) miss(due time.Time, why MissedReason, err error) {
	j.r.opts.OnMissed(Missed{Job: j.schedule.name, After: j.last, Last: due, Count: 1, Reason: why, Err: err})
}

// busy reports whether the job's latest run in this process is still going.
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

// start runs a tick that this process has claimed, or reports the tick as missed. held is the job's lock if the caller
// already has it, and otherwise nil. The context claiming limits the acquisition of the lock, and ctx is the parent of
// the run's context.
func (j *job) start(ctx, claiming context.Context, due time.Time, now dbclock.Reading, held *Held) {
	if !j.Overlap && (held == nil || !held.Valid()) {
		var err error
		switch held, err = j.lockIfIdle(claiming, j.waitLimit(due, now)); {
		case errors.Is(err, ErrWouldBlock):
			j.miss(due, MissedBusy, nil)
			return
		case err != nil:
			j.miss(due, MissedLate, err)
			return
		}
	}
	running, cancel := context.WithCancelCause(ctx)
	unlock := func() {}
	if held != nil {
		nextTick := now.Local.Add(j.ticks.Next(due).Sub(now.Server))
		unlock = j.keepLock(ctx, held, nextTick, func() { cancel(ErrLost) })
	}
	idle := make(chan struct{})
	j.idle = idle
	j.runningCalls.Go(func() {
		defer close(idle)
		defer cancel(nil)
		defer unlock()
		begun := time.Now()
		t := Tick{j.schedule.name, due}
		err := j.callRecovering(running, t)
		j.r.opts.OnRun(Run{t, err, time.Since(begun)})
	})
}

func (j *job) callRecovering(ctx context.Context, t Tick) (err error) {
	defer func() {
		if v := recover(); v != nil {
			err = &PanicError{v, debug.Stack()}
		}
	}()
	return j.fn(ctx, t)
}

// recentTicks returns the last n ticks in (after, now], oldest first. The caller must ensure that there is at least
// one. It searches growing windows that end at now, so it need not enumerate a long period.
func recentTicks(ticks cron.Schedule, after, now time.Time, n int) []time.Time {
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
