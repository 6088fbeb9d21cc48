package actor

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/overload"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
)

// load reads executions and keys from one snapshot, and reports whether it succeeded. An error fails the updates
// up to the given number, which need those executions.
func (o *owner) load(ids []string, upTo int) bool {
	asOf := o.lastAdmitted()
	o.awaitEarlierWrites(ids)
	o.forget()
	wanted := o.nextKeys(upTo)
	o.isTentative = len(ids)+len(wanted) > 0 && o.mayLoadTentatively()
	o.hasLoadedBefore = true
	began := time.Now()
	err := o.readRecords(ids, wanted)
	o.loadTook = time.Since(began)
	switch {
	case err == nil && o.isTentative:
		o.asOf = 0
		return true
	case err == nil:
		o.asOf = asOf
		return true
	case o.isTentative && isAnswer(err):
		return false
	}
	if isDivisible := len(ids)+len(wanted) > 1 && o.groupLimit > 1; isDivisible && errors.Is(err, store.ErrTooLarge) {
		o.groupLimit /= 2
		return false
	}
	for u := o.next(upTo); u != nil; u = o.next(upTo) {
		u.finish(store.Committed{}, err)
	}
	return false
}

func (o *owner) readRecords(ids []string, wanted []keys.Key) error {
	st, set := o.updater.core.st, newReadSet(len(ids)+len(wanted))
	for i, id := range ids {
		set.reads[i], _ = st.PrepareLoad(id) // The ids and keys have been checked.
	}
	var names []string
	for i, k := range wanted {
		set.reads[len(ids)+i], _ = hidden.Of(st).PrepareLoadBy(k)
		names = append(names, k.Field.String(), k.Value)
	}
	if len(set.reads) > 0 {
		if err := o.read(readKey{load, strings.Join(ids, "\x00"), strings.Join(names, "\x00")}, set, o.isTentative); err != nil {
			return err
		}
	}
	if o.isTentative && set.hasErrors() {
		return errors.Join(set.errs...) // A commit would not confirm those.
	}
	o.holders = o.holdersOf(wanted, set.reads[len(ids):], set.errs[len(ids):])
	o.records = make(map[string]*record, len(ids))
	for i, id := range ids {
		r := &record{id: id, stored: set.reads[i].Loaded().Execution, err: set.errs[i]}
		if errors.Is(r.err, store.ErrNotFound) {
			r.err = nil // One of the updates may create it.
		}
		o.records[id] = r
	}
	return nil
}

// read performs a set of reads, and waits for their results. A single read with a proof joins the store's loads.
func (o *owner) read(key readKey, set *readSet, isTentative bool) error {
	c, ctx := o.updater.core, o.updater.ctx
	defer o.endRequest(false /* isProgress */)
	if len(set.reads) > 1 || isTentative {
		queue := c.sets
		if isTentative {
			queue = c.tentative
		}
		f := newReadFuture(ctx, queue.delayReason(), func(done *readSet) *readSet { return done })
		o.beginRequest(queue.movedAt)
		queue.submit(ctx, key, false /* try */, f, set)
		_, err := f.Await(context.Background())
		return err
	}
	f := newReadFuture(ctx, c.loads.delayReason(), func(done *store.Read) *store.Read { return done })
	o.beginRequest(c.loads.movedAt)
	c.loads.submit(ctx, key, false /* try */, f, set.reads[0])
	set.reads[0], set.errs[0] = f.Await(context.Background()) // It may have shared another caller's read.
	return set.failure()
}

// checkEvents finds out which of the group's events are already recorded, in one read. It reports whether the group
// stands. If it does not, its updates have failed, or are queued to run again without newcomers that could bring further
// repeats.
func (o *owner) checkEvents() (stands bool) {
	g := o.group
	var events []event
	var ids, names []string
	for e := range g.events {
		if _, isKnown := o.isRecorded[e]; !isKnown && o.records[e.id].stored != nil {
			events, ids, names = append(events, e), append(ids, e.id), append(names, e.name)
		}
	}
	if len(events) == 0 {
		return true
	}
	set := newReadSet(len(events))
	for i, e := range events {
		set.reads[i], _ = o.updater.core.st.PrepareIsProcessed(e.id, e.name) // The events have been checked.
	}
	if err := o.read(readKey{isProcessed, strings.Join(ids, "\x00"), strings.Join(names, "\x00")}, set, false /* isTentative */); err != nil {
		for _, r := range g.results {
			r.u.finish(store.Committed{}, err)
		}
		return false
	}
	if o.isRecorded == nil {
		o.isRecorded = make(map[event]bool, len(events))
	}
	o.expectsRepeats = false
	for i, e := range events {
		o.isRecorded[e] = set.reads[i].Loaded().Processed
		o.expectsRepeats = o.expectsRepeats || o.isRecorded[e]
	}
	if o.expectsRepeats {
		o.lastMember = g.results[len(g.results)-1].u.number
		o.retryGroup(nil)
	}
	return !o.expectsRepeats
}

// awaitEarlierWrites waits for the pending writes of some executions, which a load or a joint write would overtake.
func (o *owner) awaitEarlierWrites(ids []string) {
	c, ctx := o.updater.core, o.updater.ctx
	c.awaitMailbox(ctx)
	for _, id := range ids {
		for _, w := range c.commits.internals.Pending(id) {
			o.beginRequest(func() time.Time { return c.commits.internals.MovedAt(&w.ticket) })
			select {
			case <-w.future.Done():
			case <-ctx.Done():
			}
			o.endRequest(false /* isProgress */)
		}
	}
}

// send commits a group's changes, and returns the result of each.
func (o *owner) send(g *group) ([]store.Committed, error) {
	c := o.updater.core
	read := make([]*store.Execution, len(g.records))
	var ids, removed []string
	for i, r := range g.records {
		read[i] = r.stored
		if r.stored == nil {
			read[i] = &store.Execution{ID: r.id}
		}
		if g.pending[r].isRemoved {
			removed = append(removed, r.id)
		}
		ids = append(ids, r.id)
	}
	w, err := hidden.Of(c.st).PrepareJoint(read, g.changes, removed, g.conditionsOnKeys()...)
	if err != nil {
		return nil, err
	}
	*hidden.Of(w) = o.updater.requester
	f := c.newCommit(o.updater.ctx, w)
	if len(removed) > 0 {
		f.write.queue = c.deletes
	}
	if isOrderedByQueue := len(ids) == 1 && len(removed) == 0; !isOrderedByQueue {
		o.awaitEarlierWrites(ids)
	}
	callers := make([]*overload.Lifetime, len(g.results))
	for i, r := range g.results {
		callers[i] = &r.u.lifetime
	}
	o.submitFor(callers, &f.write)
	_, err = f.Await(context.Background())
	o.endRequest(err == nil || !isConflict(err) && mayBeCausedByChange(err))
	if err != nil {
		return nil, err
	}
	return hidden.Of(c.st).Results(w), nil
}

// deleteTimers removes the timers that the function of u has handled without a change.
func (o *owner) deleteTimers(u *transaction, timers []store.Timer) error {
	c := o.updater.core
	for _, t := range timers {
		w, err := c.st.PrepareDeleteTimer(t)
		if err != nil {
			return err
		}
		f := c.newDoneFuture(o.updater.ctx, "delete timer", w)
		o.submitFor([]*overload.Lifetime{&u.lifetime}, &f.write)
		_, err = f.Await(context.Background())
		o.endRequest(false /* isProgress */)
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
