package coordination

import (
	"context"
	"errors"
	"time"
)

// A job without Overlap holds a lock while it runs.

// jobLock returns that lock. No caller's name begins like its name, so the job itself may take any lock.
func (p *Provider) jobLock(job string) (*Lock, error) {
	l := &Lock{p: p, name: "!job/" + job}
	return l, l.opts.complete("LockOptions")
}

// watchLock lets the job's lock see a dead holder before the next tick needs it. Only watching ends a lease where no
// clock is shared.
func (j *job) watchLock(ctx context.Context) error {
	if j.Overlap || !j.r.p.noSharedClock || j.busy() {
		return nil
	}
	_, err := j.lock.poll(ctx)
	return err
}

// lockIfIdle takes the job's lock, and fails with [ErrWouldBlock] if an earlier run has not ended. It waits out an outage
// for as long as patience.
func (j *job) lockIfIdle(ctx context.Context, waitLimit time.Duration) (*Held, error) {
	if j.busy() {
		return nil, ErrWouldBlock
	}
	ctx, cancel := context.WithTimeout(ctx, waitLimit)
	defer cancel()
	return j.lock.acquire(ctx, untilAnswered)
}

// awaitLock takes the job's lock when earlier runs have ended.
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

// keepLock holds the job's lock until the function that it returns is called.
//
// An outage can end the lease. No other run can begin before the next tick, so until then the run continues, and the lock
// is taken again. If that fails, keepLock calls lost.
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
