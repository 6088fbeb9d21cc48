package actor

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/polling"
	"github.com/quorate/quorate/store"
)

// RunTimers applies fn once for each due timer of these records that has the given name (see [store.Schedule]). Any number
// of processes may run it. It waits out an outage, and returns only the context's error when ctx ends, [store.ErrClosed]
// when the store closes, or [store.ErrInvalid] for an invalid argument.
//
// fn is the function of a [Records.Update] whose commit also removes the timer, which is c.Fires[0]. So it may run several
// times, in several processes, and only one run takes effect. To repeat the timer, schedule it again. If fn returns
// [store.ErrSkip], the timer is removed and the record keeps its value. Scheduling a timer and then skipping fails with
// ErrInvalid, because that timer would be lost.
//
// After an error or a panic, the timer stays, and is tried again after pauses that grow to a minute. It holds up no other
// timer. Failures are logged once a minute, and shown by "quorate status" and the web UI. Each is passed to the callback
// of [WithOnFailure].
//
// RunTimers polls four times a second, and judges by this process's clock what is due. A poll writes nothing, and reads at
// most 2,000 due timers of all definitions. So each 1,000 that remain overdue can delay a retry, or a timer that is scheduled
// in the past, by one poll.
func (r *Records[T]) RunTimers(ctx context.Context, name string, fn func(*T, *store.Commit) error) error {
	if fn == nil {
		return &store.InvalidError{Field: "fn", Reason: "is nil"}
	}
	return r.set.runTimers(ctx, name, func() any { return new(T) }, func(value any, c *store.Commit) error { return fn(value.(*T), c) })
}

const (
	// fireOp names the update that fires a timer.
	fireOp = "fire timer"
	// firingWait is how long the next poll waits for a slow update, such as one of a locked record.
	firingWait = time.Second
	// maxFirings is the number of unfinished updates at which the polls pause.
	maxFirings = 4 * polling.Window
)

// timerLoop is one call of RunTimers. Processes do not agree on who fires a timer: the commit decides that.
type timerLoop struct {
	*loop
	set      recordSet
	timers   polling.Timers
	newValue func() any
	fn       func(value any, c *store.Commit) error

	firings map[polling.Timer]*UpdateFuture
	failed  map[polling.Timer]failedTimer
	sweeps  int // how many have ended
}

type failedTimer struct {
	failures int
	retryAt  time.Time
	seenIn   int // the latest sweep during which it was found
}

func (rs *recordSet) runTimers(ctx context.Context, name string, newValue func() any, fn func(any, *store.Commit) error) error {
	if err := errors.Join(names.Check("definition", rs.definition, names.Longest), checkOptionalName("name", name)); err != nil {
		return err
	}
	t := &timerLoop{
		set: *rs, timers: polling.Timers{Store: rs.s.st, Definition: rs.definition, Name: name}, newValue: newValue, fn: fn,
		firings: make(map[polling.Timer]*UpdateFuture), failed: make(map[polling.Timer]failedTimer),
	}
	t.set.s = &Store{core: rs.s.core} // A loop waits for room, even on the view of Try.
	return rs.s.runLoop(ctx, rs.s.commits.failures.log.With("definition", rs.definition, "timer", name), t.run)
}

func checkOptionalName(field, name string) error {
	if name == "" {
		return nil
	}
	return names.Check(field, name, names.Longest)
}

func (t *timerLoop) run(ctx context.Context, l *loop) error {
	t.loop = l
	stopReporter := t.reporter.start(ctx, polling.Queue{Table: polling.TimersTable, Definition: t.timers.Definition, Name: t.timers.Name})
	defer stopReporter()
	for ctx.Err() == nil {
		if hasMore := t.step(ctx); !hasMore {
			retry.Sleep(ctx, loopInterval)
		}
	}
	for _, firing := range t.firings {
		firing.Cancel()
	}
	t.collect(ctx, slices.Collect(maps.Values(t.firings)))
	return nil
}

// step polls once, and fires what it finds. It reports whether more timers may be due.
func (t *timerLoop) step(ctx context.Context) (hasMore bool) {
	if len(t.firings) > 0 {
		t.reporter.noteWork()
	}
	if len(t.firings) >= maxFirings {
		return t.collect(ctx, nil) > 0
	}
	found, err := t.timers.Poll(ctx)
	if err != nil {
		t.requestFailed(ctx, err)
	}
	var started []*UpdateFuture
	for _, timer := range found.Rows {
		if ctx.Err() == nil && t.isReady(timer) {
			t.reporter.noteWork()
			t.firings[timer] = t.fire(ctx, timer)
			started = append(started, t.firings[timer])
		}
	}
	fired := t.collect(ctx, started)
	if found.EndsSweep {
		maps.DeleteFunc(t.failed, func(timer polling.Timer, f failedTimer) bool { return f.seenIn < t.sweeps && t.firings[timer] == nil })
		t.sweeps++
	}
	if len(t.failed) == 0 {
		t.reporter.clearFailure()
	}
	return found.IsBehind || fired > 0 && !found.EndsSweep
}

// isReady notes that a timer still exists, and reports whether to fire it now.
func (t *timerLoop) isReady(timer polling.Timer) bool {
	f, hasFailed := t.failed[timer]
	if hasFailed {
		f.seenIn = t.sweeps
		t.failed[timer] = f
	}
	return t.firings[timer] == nil && !time.Now().Before(f.retryAt)
}

func (t *timerLoop) fire(ctx context.Context, due polling.Timer) *UpdateFuture {
	timer := store.Timer{ExecutionID: due.ID, Path: t.timers.Name, FireAt: due.FireAt}
	fire := func(tx *Tx) error {
		value := t.newValue()
		return t.set.changeIn(tx, due.ID, false /* creates */, value, nil, func(c *store.Commit) error { return t.call(timer, value, c) })
	}
	return t.set.s.submitUpdate(ctx, fireOp, fire, []string{due.ID}, nil)
}

// call calls the application's function, and makes sure that the commit removes the timer.
func (t *timerLoop) call(timer store.Timer, value any, c *store.Commit) error {
	c.Fires = []store.Timer{timer}
	err := t.fn(value, c)
	if !slices.Contains(c.Fires, timer) { // The function has replaced the list.
		c.Fires = append(c.Fires, timer)
	}
	if errors.Is(err, store.ErrSkip) && slices.ContainsFunc(c.Timers, func(op store.TimerOp) bool { return !op.Cancel }) {
		return &store.InvalidError{Field: "Timers", Reason: "schedules a timer, which ErrSkip would discard; return nil instead"}
	}
	return err
}

// collect waits a little for some updates, and then handles all that have finished. It returns how many have succeeded.
func (t *timerLoop) collect(ctx context.Context, awaited []*UpdateFuture) (fired int) {
	waiting, cancel := context.WithTimeout(context.Background(), firingWait)
	defer cancel()
	for _, firing := range awaited {
		select {
		case <-firing.Done():
		case <-waiting.Done():
		}
	}
	for timer, firing := range t.firings {
		_, isDone, err := firing.Poll()
		if !isDone {
			continue
		}
		delete(t.firings, timer)
		if err == nil {
			delete(t.failed, timer)
			fired++
			continue
		}
		// A timer that seems gone gets a pause too, because its function may have caused that error.
		failures := t.failed[timer].failures + 1
		t.failed[timer] = failedTimer{failures: failures, retryAt: time.Now().Add(retryPause(failures)), seenIn: t.sweeps}
		if failures > 1 || !isTimerGone(err) {
			t.warn(ctx, "a timer failed, and will be retried", "id", timer.ID, "failures", failures, "error", err)
			t.reporter.noteFailure(err, polling.Failure{Since: timer.FireAt})
		}
	}
	return fired
}

// isTimerGone reports whether an update has lost to another that fired or cancelled its timer, or removed its record.
func isTimerGone(err error) bool {
	return errors.Is(err, store.ErrGone) || errors.Is(err, store.ErrNotFound)
}
