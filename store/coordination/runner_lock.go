package coordination

import (
	"context"
	"errors"
	"time"
)

// A job without Overlap holds a lock while it runs.

// jobLock returns the lock that prevents overlapping runs of a job. Its name is not a valid name for callers, so it
// cannot collide with a lock that the job itself takes.
func (p *Provider) jobLock(job string) (*Lock, error) {
	l := &Lock{p: p, name: "!job/" + job}
	return l, l.opts.complete("LockOptions")
}

// watchLock polls the job's lock, so that a dead holder is detected before the next tick needs the lock. This is
// necessary only without a shared clock, where a lease expires only after a contender has seen it unchanged.
func (j *job) watchLock(ctx context.Context) error {
	if j.Overlap || !j.r.p.noSharedClock || j.busy() {
		return nil
	}
	_, err := j.lock.poll(ctx)
	return err
}

// lockIfIdle acquires the job's lock, and fails with [ErrWouldBlock] if an earlier run has not ended. During an outage,
// it retries for up to waitLimit.
func (j *job) lockIfIdle(ctx context.Context, waitLimit time.Duration) (*Held, error) {
	if j.busy() {
		return nil, ErrWouldBlock
	}
	ctx, cancel := context.WithTimeout(ctx, waitLimit)
	defer cancel()
	return j.lock.acquire(ctx, untilAnswered)
}

// awaitLock waits until earlier runs have ended, and acquires the job's lock.
func (j *job) awaitLock(ctx context.Context) (*Held, error) {
	if j.idle != nil {
		select {
		case <-j.idle:
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
	return j.lock.Acquire(ctx)
}

// keepLock holds the job's lock until the caller calls unlock.
//
// The lease can expire during an outage. No other run can begin before nextTick, so the run continues, and keepLock
// tries to acquire the lock again until then. If that fails, it calls lost.
func (j *job) keepLock(ctx context.Context, held *Held, nextTick time.Time, lost func()) (unlock func()) {
	keeping, stop := context.WithCancel(context.WithoutCancel(ctx))
	done := make(chan struct{})
	go func() {
		defer close(done)
		regaining, cancel := context.WithDeadline(keeping, nextTick)
		defer cancel()
		for {
			select {
			case <-keeping.Done():
				j.unlock(ctx, held)
				return
			case <-held.Context().Done():
			}
			var err error
			if held, err = j.lock.Acquire(regaining); err != nil {
				lost()
				return
			}
		}
	}()
	return func() {
		stop()
		<-done
	}
}

func (j *job) unlock(ctx context.Context, held *Held) {
	if err := held.Release(context.WithoutCancel(ctx)); err != nil && !errors.Is(err, ErrNotHeld) {
		j.r.p.log.Warn("coordination: failed to release the lock of a job; it cannot run again until that succeeds or the lease expires", "job", j.schedule.name, "error", err)
	}
}
