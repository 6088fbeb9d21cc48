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

// load reads executions and keys from one snapshot. After an error, the updates up to the given number have failed,
// unless another load may succeed.
func (o *owner) load(ids []string, upTo int) error {
	asOf := o.lastAdmitted()
	o.awaitEarlierWrites(ids)
	o.forget()
	wanted := o.nextKeys(upTo)
	o.isTentative = len(ids)+len(wanted) > 0 && o.mayLoadTentatively()
	o.hasLoadedBefore = true
	if !o.isTentative {
		o.asOf = asOf
	}
	began := time.Now()
	err := o.readRecords(ids, wanted)
	o.loadTook = time.Since(began)
	if err != nil {
		o.handleFailedLoad(err, len(ids)+len(wanted), upTo)
	}
	return err
}

// handleFailedLoad fails the queued updates up to the number upTo, unless another load may succeed. reads is how many
// executions and keys the load has asked for.
func (o *owner) handleFailedLoad(err error, reads, upTo int) {
	if o.isTentative && isAnswer(err) {
		return // The error may come from a stale state. The next load is not tentative.
	}
	if isDivisible := reads > 1 && o.groupLimit > 1; isDivisible && errors.Is(err, store.ErrTooLarge) {
		o.groupLimit /= 2
		return
	}
	for u := o.next(upTo); u != nil; u = o.next(upTo) {
		u.finish(store.Committed{}, err)
	}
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

// isUnchecked reports whether an event may have been recorded without the owner's knowledge.
func (o *owner) isUnchecked(e event) bool {
	_, isKnown := o.isRecorded[e]
	return !isKnown && o.records[e.id].stored != nil
}

func (o *owner) hasUncheckedEvents() bool {
	for e := range o.group.events {
		if o.isUnchecked(e) {
			return true
		}
	}
	return false
}

// checkEvents finds out which of the group's events are already recorded, in one read.
func (o *owner) checkEvents() {
	g := o.group
	var events []event
	var ids, names []string
	for e := range g.events {
		if o.isUnchecked(e) {
			events, ids, names = append(events, e), append(ids, e.id), append(names, e.name)
		}
	}
	set := newReadSet(len(events))
	for i, e := range events {
		set.reads[i], _ = o.updater.core.st.PrepareIsProcessed(e.id, e.name) // The events have been checked.
	}
	key := readKey{isProcessed, strings.Join(ids, "\x00"), strings.Join(names, "\x00")}
	g.requests.checkErr = o.read(key, set, false /* isTentative */)
	if g.requests.checkErr != nil {
		return
	}
	if o.isRecorded == nil {
		o.isRecorded = make(map[event]bool, len(events))
	}
	for i, e := range events {
		o.isRecorded[e] = set.reads[i].Loaded().Processed
		g.requests.hasRepeat = g.requests.hasRepeat || o.isRecorded[e]
	}
	o.expectsRepeats = g.requests.hasRepeat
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
