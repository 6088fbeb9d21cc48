package feed

import (
	"slices"
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// sweep reads rows by due time, from the earliest one on, again and again. The sweep ahead leaps over those that fell
// due earlier if they cost much to read: in a cluttered inbox, or if they fill pages, as scheduled jobs in backoff do.
type sweep struct {
	after  *store.InboxEntry // the last row of the page before; nil between passes
	until  time.Time         // of this pass
	ended  time.Time         // the last pass
	served int64             // its last read

	firstRead int64 // of this pass
	delegated int   // rows of this pass

	early int // rows of this pass that were not due yet
	// skipped is when the first row is due that this pass, or the last one, left for the next.
	skipped time.Time

	// When this pass and the last complete one began. What was due before that one began has been
	// delivered by it, or is found by the live scan.
	began, settled time.Time
	// leaps tells that this pass is still among the delegated rows, and will go on from settled.
	leaps bool
	// leapsLeft is how many passes will leap: one for each full page that a pass has read again.
	leapsLeft int
}

func (w *sweep) due(now time.Time, interval time.Duration) time.Time {
	if w.after != nil {
		return now
	}
	next := w.ended.Add(interval)
	if !w.skipped.IsZero() && w.skipped.Before(next) {
		return w.skipped
	}
	return next
}

func (w *sweep) end(now time.Time) { w.after, w.ended, w.settled = nil, now, w.began }

// sweepRead prepares the next page of a sweep.
func (f *Feed) sweepRead(now time.Time, w *sweep) *Read {
	w.served = f.reads
	if w.after == nil {
		w.firstRead, w.delegated = f.reads, 0
	}
	r := &Read{sweep: w, query: store.InboxQuery{Delayed: true, Behind: w.after, Limit: f.Page}}
	if w == &f.ahead {
		if w.after == nil {
			w.until, w.early, w.skipped = now.Add(f.Horizon), 0, time.Time{}
			w.began, w.leaps = now, w.leapsLeft > 0 || f.cluttered && !w.settled.IsZero()
			w.leapsLeft = max(0, w.leapsLeft-1)
			if w.leaps {
				w.after = &store.InboxEntry{Passed: true}
			}
		}
		r.query.Slots, r.query.Behind, r.query.Until = slotsOf(&f.live), w.after, w.until
		if w.leaps {
			r.query.Until = inboxrow.DelegatedAt
		}
		if w.settled.IsZero() {
			r.siblingsUntil = now // an earlier owner may have tried a timer that is on a later page
		}
		return r
	}
	r.query.Slots, r.query.Until = slotsOf(f.backlogs...), inboxrow.DelegatedAt
	if len(f.backlogs) > 0 {
		r.siblingsUntil = inboxrow.DelegatedAt // an owner must know that an execution is delegated
		r.withTried = true
	}
	return r
}

// swept takes a page of a sweep.
func (f *Feed) swept(now time.Time, r *Read, res *Result) {
	w := r.sweep
	switch {
	case res.more:
		last := res.rows[len(res.rows)-1]
		w.after = &last
	case w.leaps:
		w.after, w.leaps = &store.InboxEntry{Send: store.Send{At: w.settled}}, false
	default:
		w.end(now)
	}
	f.countDelegated(w, res.rows)
	if w == &f.ahead {
		f.sweptAhead(now, res.rows)
		f.deliver(res.siblings, nil, func(s *slot, e *store.InboxEntry) bool { return f.isLive(s) && RowOf(e).Class < inboxrow.Delayed })
		return
	}
	f.sweptDelegated(res.rows, r.query.Behind == nil, w.after == nil)
	var full []string // decided beforehand, so that an execution gets all of its rows or none
	for _, b := range f.backlogs {
		if f.sink.Room(b.definition) == Full {
			full = append(full, b.definition)
		}
	}
	f.deliver(res.rows, nil, func(s *slot, e *store.InboxEntry) bool { return f.isLive(s) && e.Passed })
	f.deliver(res.siblings, nil, func(s *slot, e *store.InboxEntry) bool {
		mailbox, isKnown := f.sink.Has(Ref{e.Seq, e.DefinitionID, e.ExecutionID})
		isWanted := s.added < f.reads && (mailbox || !slices.Contains(full, s.definition)) && !f.mustAwaitScan(e, res.missingTried)
		if isWanted && !isKnown && !f.isLive(s) {
			f.followCancel(e)
		}
		return isWanted
	})
}

// sweptAhead delivers a page of delayed events. Beyond Config.MaxEarlyEvents it skips executions that have no
// mailbox. Nothing is covered then, so a scan brings their timers along with any other event.
func (f *Feed) sweptAhead(now time.Time, rows []store.InboxEntry) {
	w := &f.ahead
	f.deliver(rows, nil, func(s *slot, e *store.InboxEntry) bool {
		if !f.isLive(s) {
			return false
		}
		if e.At.After(now) {
			w.early++
		}
		if w.early <= f.MaxEarlyEvents {
			return true
		}
		mailbox, _ := f.sink.Has(Ref{e.Seq, e.DefinitionID, e.ExecutionID})
		if !mailbox && w.skipped.IsZero() {
			w.skipped, f.covered = e.At, time.Time{}
		}
		return mailbox
	})
	if w.after != nil && !w.leaps && w.after.At.Before(w.settled) {
		w.leapsLeft++
	}
	switch {
	case w.skipped.IsZero() && w.after == nil:
		f.covered = w.until
	case !w.skipped.IsZero() && !w.skipped.After(now):
		w.end(now) // the next pass is due
	}
}
