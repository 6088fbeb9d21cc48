package actor

import (
	"context"
	"errors"
	"slices"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/overload"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
)

// A transaction never works on an expired record. The run that meets one is discarded, the owner deletes the record, and
// the next run finds it absent. A new record under that id thus inherits no timer, label or processed event.
// expiry.go in package store has the rest.

// hasExpired reports whether a state, which may be nil, has expired at the one instant at which the run takes place.
func (tx *Tx) hasExpired(e *store.Execution) (bool, error) {
	if e == nil || e.ExpiresAt.IsZero() {
		return false, nil
	}
	if tx.now.IsZero() {
		up := tx.owner.updater
		up.sweeper.hurry()
		var err error
		if tx.now, err = hidden.Of(up.core.st).Expiry().Now(up.ctx); err != nil {
			tx.owner.group.isClosed = true // Its further updates would each wait for the clock in turn.
			return false, tx.fail(err)
		}
	}
	return !tx.now.Before(e.ExpiresAt), nil
}

// deleteExpired deletes the expired records among those that are loaded, for the queued update u. It fails u if one of
// its records stays.
func (o *owner) deleteExpired(u *transaction) {
	c, st := o.updater.core, hidden.Of(o.updater.core.st)
	deletions := make(map[string]*DoneFuture)
	for id, r := range o.records {
		if r.stored == nil || !st.Expiry().HasEnded(r.stored) {
			continue
		}
		w, err := st.PrepareDelete(o.updater.ctx, r.stored, false /* sparesFailedJobs */)
		if err != nil {
			deletions[id] = Failed[struct{}](err)
			continue
		}
		f := c.newDoneFuture(o.updater.ctx, "delete", w)
		f.write.queue = c.deletes
		o.submitFor([]*overload.Lifetime{&u.lifetime}, &f.write)
		deletions[id] = &f.DoneFuture
	}
	for id, deletion := range deletions {
		_, err := deletion.Await(context.Background())
		isSettled := err == nil || errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrConflict)
		if !isSettled && slices.Contains(u.ids, id) && u.dequeue() {
			u.finish(store.Committed{}, notApplied(u.name, failure.Why(err)))
		}
	}
	o.endRequest(false /* isProgress */)
	o.forget()
}

// hasExpired reports whether a loaded record has expired since.
func (rs *recordSet) hasExpired(loaded *store.Execution) bool {
	return hidden.Of(rs.s.st).Expiry().HasEnded(loaded)
}

// deleteExpiredViolator deletes an expired record that has made the declaration of a key fail with declareErr. It reports
// whether to declare the key again, because a record that declareErr names is now gone or has changed.
func (rs *recordSet) deleteExpiredViolator(ctx context.Context, declareErr error) bool {
	for _, id := range keys.Violators(declareErr) {
		e, err := rs.s.st.Load(ctx, id)
		if err == nil && rs.hasExpired(e) {
			// Delete the other expired records too, because each violator among them would cost another pass over all
			// records. The sweep only saves time, so its error is ignored.
			_ = hidden.Of(rs.s.st).Expiry().Sweep(ctx)
			if err = rs.s.delete(ctx, e); err == nil {
				return true
			}
		}
		if errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrConflict) {
			return true
		}
	}
	return false
}
