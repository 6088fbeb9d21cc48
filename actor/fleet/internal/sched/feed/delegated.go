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

func (d *delegation) pause() time.Duration { return time.Duration(d.offers) * pausePerOffer }

// sweptDelegated takes a page of the urgent sweep.
func (d *delegation) sweptDelegated(rows []store.InboxEntry, first bool) {
	if first {
		d.wanted, d.offers = time.Time{}, 0
	}
	for i := range rows {
		if IsOffer(&rows[i]) {
			d.offers++
		}
	}
}
