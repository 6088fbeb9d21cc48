package actor

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/changes"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// tooLargePause is how long a cache that has exceeded MaxBytes fails without listing its records again.
const tooLargePause = 10 * time.Second

// refresher brings a cache's state up to date. It belongs to the goroutine that runs the rounds.
type refresher struct {
	cache    *cache
	follower *changes.Follower
	state    *cacheState // has all batches of the follower, and so may be ahead of the published one
	isShared bool        // Readers have state, so it must be forked before a change.

	hasStarted  bool
	hasWarned   bool
	tooLargeAt  time.Time
	tooLargeErr error
}

func newRefresher(c *cache, follower *changes.Follower) *refresher {
	return &refresher{cache: c, follower: follower, state: newCacheState(c.set, c.config.IDPrefix)}
}

// refresh applies pages of changes until the state has caught up, and then publishes it. After a failed read, the next
// call continues where this one has stopped.
func (r *refresher) refresh() (*cacheState, error) {
	if time.Since(r.tooLargeAt) < tooLargePause {
		return nil, r.tooLargeErr
	}
	c := r.cache
	began := time.Now()
	for {
		// A complete page has all writes that were acknowledged before its request.
		p := &publication{seenWrites: c.writes.Load(), asOf: time.Now()}
		isComplete, err := r.applyPage()
		switch {
		case err != nil:
			return nil, err
		case isComplete:
			p.state = r.state
			r.isShared, r.hasStarted = true, true
			c.publish(p)
			return p.state, nil
		// The first refresh lists all records. It is limited by the context of openCache instead.
		case r.hasStarted && time.Since(began) > c.set.s.st.TimeLimit():
			return nil, unavailable(errors.New("the cache has not caught up within the store's time limit"))
		}
	}
}

// applyPage reads the next page, and applies it to the state. It reports whether the state has then caught up.
func (r *refresher) applyPage() (isComplete bool, _ error) {
	st := r.cache.set.s.st
	ctx, cancel := context.WithTimeoutCause(r.cache.ctx, st.TimeLimit(), failure.ErrTimeout)
	defer cancel()
	batch, err := r.follower.Next(ctx)
	if errors.Is(err, store.ErrPositionLost) {
		r.startAgain()
		return false, nil
	}
	if err != nil {
		return false, readFailure(ctx, err)
	}
	if len(batch.Rows) > 0 && r.isShared {
		r.state, r.isShared = r.state.fork(), false
	}
	for _, row := range batch.Rows {
		r.state.apply(row)
	}
	if err := r.checkSize(); err != nil {
		return false, err
	}
	if r.state.expiring > 0 {
		// Read the database's clock now, so that readers can judge an expiry without waiting.
		if _, err := hidden.Of(st).Expiry().Now(ctx); err != nil {
			return false, readFailure(ctx, err)
		}
	}
	return batch.IsComplete, nil
}

// readFailure returns the error for the reads of a round whose request had the context ctx.
func readFailure(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return unavailable(failure.Why(err))
	}
	return err
}

func unavailable(why error) error {
	return &engine.Error{Op: "read", Outcome: engine.NotApplied, Reason: store.ErrUnavailable, Err: why}
}

// startAgain frees all records.
func (r *refresher) startAgain() {
	c := r.cache
	c.published.Store(nil)
	r.follower.Restart()
	r.state, r.isShared = newCacheState(c.set, c.config.IDPrefix), false
}

// checkSize logs one warning when the state passes three quarters of MaxBytes. Above MaxBytes, it discards the state and
// returns an error, which refresh then repeats for tooLargePause.
func (r *refresher) checkSize() error {
	set, limit := r.cache.set, r.cache.config.MaxBytes
	bytes, records := r.state.size(), r.state.records.Len()
	if bytes > limit/4*3 && !r.hasWarned {
		r.hasWarned = true
		set.s.commits.failures.log.Warn("quorate: a cache is close to its MaxBytes, above which its reads fail",
			"definition", set.definition, "bytes", bytes, "max_bytes", limit)
	}
	if bytes > limit {
		r.startAgain()
		r.tooLargeAt = time.Now()
		r.tooLargeErr = fmt.Errorf("%w: the cache of %q has passed its MaxBytes of %d with %d records", store.ErrTooLarge, set.definition, limit, records)
		return r.tooLargeErr
	}
	return nil
}
