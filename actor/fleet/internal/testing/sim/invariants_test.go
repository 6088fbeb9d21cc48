//go:build extra

package sim

import (
	"slices"
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// excuse notes that a stated limit applies to an execution: from now on a handler may run in vain or
// beside another. Its events still take effect once and in order.
func (w *world) excuse(id, why string) {
	w.log("%s is excused: %s", id, why)
	w.excused[id] = true
}

// checkCall holds when a handler starts.
func (w *world) checkCall(t *task, e *store.InboxEntry) {
	if t.Guest {
		w.seen["guest"]++
	}
	if e.At.After(t.Now()) {
		w.fail("#%d runs before it is due", e.Seq)
	}
	if w.excused[t.Execution] || w.rolledBack {
		return
	}
	w.seen["checked call"]++
	for _, other := range w.running {
		// Only its delegated row tells a new owner of a handler that runs elsewhere.
		unseen := func(t *task) bool { return t.lock != nil && w.db.fates[t.first.Event.ID] == discarded }
		if other.Execution == t.Execution && other.entitled() && !other.p.dead && !unseen(other) && !unseen(t) {
			w.fail("%s and %s run handlers of %s at once", t.p.name, other.p.name, t.Execution)
		}
	}
	if w.db.fates[e.Event.ID] == stopped {
		w.fail("the stopped timer #%d fires", e.Seq)
	}
	if w.db.fates[e.Event.ID] == handled {
		w.fail("#%d runs again after it was stored", e.Seq)
	}
	if r := w.db.find(e); r != nil && (r.Parked || r.RetryAt.After(t.Now())) {
		w.fail("#%d is retried early", e.Seq)
	}
	if r := w.db.find(e); r != nil && r.ExhaustedAfter != e.ExhaustedAfter {
		w.fail("#%d gets the wrong one of its handler and its fallback", e.Seq)
	}
}

// checkOrder holds when an event takes effect. It does not use the order under test.
func (w *world) checkOrder(t *task, e *row) {
	w.log("%s commits #%d", t.p.name, e.Seq)
	w.seen["handled"]++
	if w.db.fates[e.Event.ID] != waits {
		w.fail("#%d takes effect twice", e.Seq)
	}
	if w.rolledBack || e.Event.Kind == inboxrow.CancelKind {
		return
	}
	fresh := e.Attempts == 0 && e.Crashes == 0 && !e.Passed && e.RetryAt.IsZero() && !e.Replayed
	margin := 2*w.skew + time.Millisecond
	for i := range w.db.rows {
		o := &w.db.rows[i]
		if o.ExecutionID != e.ExecutionID || o.Seq == e.Seq || o.Parked || slices.Contains(t.stops, o.Name) {
			continue
		}
		before := o.visible < e.sent || o.visible == e.visible && o.Seq < e.Seq
		switch {
		case before && !o.delayed && !e.delayed, before && o.Replayed && e.Replayed:
			w.fail("#%d overtakes #%d", e.Seq, o.Seq)
		case !fresh || w.excused[e.ExecutionID]:
		case o.Attempts > o.inherited && (e.delayed || e.visible <= o.visible || e.Seq > o.Seq): // one of a long transaction may
			w.fail("#%d comes between two attempts of #%d", e.Seq, o.Seq)
		case before && !e.delayed && o.At.After(epoch) && o.At.Add(margin).Before(e.Event.CreatedTime) && o.Event.CreatedTime.Before(e.Event.CreatedTime):
			w.fail("#%d overtakes #%d, which was due when it was sent", e.Seq, o.Seq)
		}
	}
}

// checkEnd holds when all executions were asked to end.
func (w *world) checkEnd() {
	for _, id := range everyone {
		if !w.db.executions[id].status.Finished() {
			w.fail("%s cannot be ended", id)
		}
	}
	if heard := w.db.executions[parent].heard; heard != len(children) {
		w.fail("the parent has heard of %d children", heard)
	}
	count := make(map[fate]int)
	for _, f := range w.db.fates {
		count[f]++
	}
	if parked := w.db.inbox(store.InboxQuery{Parked: true, Limit: len(w.db.rows)}); count[waits] != len(parked) || count[handled] == 0 {
		w.fail("%d events are parked, and the accepted ones have ended as %v", len(parked), count)
	}
	w.seen["stopped timer"] += count[stopped]
}
