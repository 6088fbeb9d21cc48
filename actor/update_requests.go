package actor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/overload"
	"github.com/quorate/quorate/store"
)

// load reads the execution into o.state, and reports whether it succeeded. An error fails only the updates that
// were admitted before the load began.
func (o *owner) load() bool {
	asOf := o.lastAdmitted()
	o.awaitEarlierWrites()
	value, err := o.updater.core.st.PrepareLoad(o.id)
	if err == nil {
		var loaded store.Loaded
		loaded, err = o.read(readKey{load, o.id, ""}, value)
		o.state = loaded.Execution
	}
	if errors.Is(err, store.ErrNotFound) {
		o.state, err = noExecution, nil // One of the updates may create it.
	}
	if err != nil {
		for u := o.next(asOf); u != nil; u = o.next(asOf) {
			u.finish(store.Committed{}, err)
		}
		return false
	}
	o.asOf = asOf
	return true
}

// read queues a read among the store's loads, and waits for the result.
func (o *owner) read(key readKey, value *store.Read) (store.Loaded, error) {
	loads := o.updater.core.loads
	r := newReadFuture(o.updater.ctx, loads.delayReason(), takeLoaded)
	o.beginRequest(loads.movedAt)
	defer o.endRequest(false /* hasCommitted */)
	loads.submit(o.updater.ctx, key, false /* try */, r, value)
	return r.Await(context.Background())
}

// unlessRepeat returns the error of an update's function, or [store.ErrGone] if its event has been processed, as
// [store.Store.Update] does.
func (o *owner) unlessRepeat(event string, refusal error) error {
	if event == "" {
		return refusal
	}
	value, err := o.updater.core.st.PrepareIsProcessed(o.id, event)
	if err != nil {
		return err
	}
	found, err := o.read(readKey{isProcessed, o.id, event}, value)
	if found.Processed {
		return fmt.Errorf("execution %q: %w: the event %q is %w", o.id, store.ErrConflict, event, store.ErrGone)
	}
	return cmp.Or(err, refusal)
}

// awaitEarlierWrites waits for the execution's pending writes, which a load would overtake.
func (o *owner) awaitEarlierWrites() {
	c, ctx := o.updater.core, o.updater.ctx
	c.awaitMailbox(ctx)
	for _, w := range c.commits.internals.Pending(o.id) {
		o.beginRequest(func() time.Time { return c.commits.internals.MovedAt(&w.ticket) })
		select {
		case <-w.future.Done():
		case <-ctx.Done():
		}
		o.endRequest(false /* hasCommitted */)
	}
}

// send commits a group's changes, and waits for the result.
func (o *owner) send(g *group) (store.Committed, error) {
	c, w := o.updater.core, g.write
	if g.changes > 1 {
		hidden.Of(&g.commit).SeriesBase = o.state
		var err error
		if w, err = o.prepare(&g.commit); err != nil {
			return store.Committed{}, err
		}
	}
	*hidden.Of(w) = o.updater.requester
	callers := make([]*overload.Lifetime, len(g.results))
	for i, r := range g.results {
		callers[i] = &r.u.lifetime
	}
	f := c.newCommit(o.updater.ctx, w)
	o.submitFor(callers, &f.write)
	done, err := f.Await(context.Background())
	o.endRequest(err == nil)
	return done, err
}

// deleteTimers removes the timers that the function of u has handled without a change.
func (o *owner) deleteTimers(u *update, timers []store.Timer) error {
	c := o.updater.core
	for _, t := range timers {
		w, err := c.st.PrepareDeleteTimer(t)
		if err != nil {
			return err
		}
		f := c.newDoneFuture(o.updater.ctx, "delete timer", w)
		o.submitFor([]*overload.Lifetime{&u.lifetime}, &f.write)
		_, err = f.Await(context.Background())
		o.endRequest(false /* hasCommitted */)
		if err != nil {
			return err
		}
	}
	return nil
}

// submitFor queues a write on behalf of some updates' callers. endRequest must follow.
func (o *owner) submitFor(callers []*overload.Lifetime, w *pendingWrite[*store.Write]) {
	w.ctx = nil
	w.future = &updatesProxy{w.future, callers}
	o.beginRequest(func() time.Time { return w.queue.internals.MovedAt(&w.ticket) })
	w.submit(o.updater.ctx, false /* try */)
}

// updatesProxy is the [proxy] for the updates that share a write. Each of them reports its own failure.
type updatesProxy struct {
	resolver
	callers []*overload.Lifetime
}

// caller combines the callers into one that waits for as long as any of them does.
func (p *updatesProxy) caller() overload.Caller {
	var longest overload.Caller
	for _, lifetime := range p.callers {
		longest = longest.Or(lifetime.Caller())
	}
	return longest
}
