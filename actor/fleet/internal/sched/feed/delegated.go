package feed

import (
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// delegation paces the extra sweeps for delegated events. Delegating a row gives it no new number, so
// no scan finds it.
type delegation struct {
	expecting time.Time // more delegated events until then
	wanted    time.Time // one sweep then, unless it is zero
	offers    int       // that the last sweep read
	// Of the last pass of either sweep: its first read, and how many delegated rows it has found.
	listing   int64
	delegated int
}

const (
	delegatedInterval = 200 * time.Millisecond
	// pausePerOffer bounds the rows that a process reads, however many stolen events are running.
	pausePerOffer = 2 * time.Millisecond
)

// IsOffer reports whether an event is delegated although no process has failed to handle it. Its owner
// will see to it if nobody else does.
func IsOffer(e *store.InboxEntry) bool {
	if !e.Passed || e.Attempts > 0 || !e.RetryAt.IsZero() {
		return false
	}
	text, _ := inboxrow.SplitNote(e.Error)
	return text == ""
}

// ExpectDelegated polls often for delegated events for a while: where there was one, others follow.
func (f *Feed) ExpectDelegated(now time.Time) { f.expecting = now.Add(f.Horizon) }

// SweepDelegated polls for delegated events once, at least gap after the last time.
func (f *Feed) SweepDelegated(gap time.Duration) {
	if at := f.urgent.ended.Add(gap + f.pause()); f.wanted.IsZero() || at.Before(f.wanted) {
		f.wanted = at
	}
}

// SweepDelegatedAt polls for delegated events once, at a time. It reports false if that has to be later, since the last
// sweep was long and recent.
func (f *Feed) SweepDelegatedAt(at time.Time) bool {
	earliest := f.urgent.ended.Add(f.pause())
	isInTime := !earliest.After(at)
	if !isInTime {
		at = earliest
	}
	if f.wanted.IsZero() || at.Before(f.wanted) {
		f.wanted = at
	}
	return isInTime
}

// ReadCount returns the number of the latest read.
func (f *Feed) ReadCount() int64 { return f.reads }

// LastDelegatedListing returns the number of a read. All events that were delegated since before it, and still are, were delivered
// by it or by a later one.
func (f *Feed) LastDelegatedListing() int64 { return f.listing }

// DelegatedCount returns about how many events are delegated in the whole inbox.
func (f *Feed) DelegatedCount() int { return f.delegated }

// countDelegated takes a page of either sweep, after the sweep has moved on.
func (d *delegation) countDelegated(w *sweep, rows []store.InboxEntry) {
	for i := range rows {
		if rows[i].Passed {
			w.delegated++
		}
	}
	if w.after == nil {
		d.listing, d.delegated = max(d.listing, w.firstRead), w.delegated
	}
}

func (d *delegation) pause() time.Duration { return time.Duration(d.offers) * pausePerOffer }

// sweptDelegated takes a page of the urgent sweep.
func (d *delegation) sweptDelegated(rows []store.InboxEntry, first, last bool) {
	if first {
		d.offers = 0
	}
	if last {
		d.wanted = time.Time{}
	}
	for i := range rows {
		if IsOffer(&rows[i]) {
			d.offers++
		}
	}
}
