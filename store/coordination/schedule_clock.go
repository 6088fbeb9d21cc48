package coordination

import (
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/cron"
)

// minorSkew is how far a clock may seem to be off because a request was slow.
const minorSkew = 5 * time.Second

// claimWatch decides whether a claim far in the future was made by a wrong clock, where each
// process has its own. Ours may be the wrong one, and then rewinding the schedule would run
// ticks twice. But then others keep claiming, so it waits until two ticks went unclaimed.
type claimWatch struct {
	mu    sync.Mutex
	ticks cron.Schedule // nil without a Runner
	due   time.Time     // of our latest claim
	gap   time.Duration // between our last two claims; stands in for ticks

	// Our clock and the monotonic one, when we first saw no claim far ahead.
	baseNow, baseMono time.Time

	suspect time.Time // the claim far ahead, or zero
	since   time.Time // when we first saw it, by the monotonic clock
}

// claiming notes a claim of this process.
func (w *claimWatch) claiming(due time.Time) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.due.IsZero() && due.After(w.due) {
		w.gap = due.Sub(w.due)
	}
	w.due = due
}

// observe takes the latest claim and our clock's time, and reports whether to rewind.
func (w *claimWatch) observe(fired, now time.Time) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	switch {
	case fired.Equal(w.suspect) && fired.After(now):
	case fired.Sub(now) > maxSkew:
		w.suspect, w.since = fired, time.Now()
	default:
		w.suspect = time.Time{}
		if w.baseMono.IsZero() {
			w.baseNow, w.baseMono = now, time.Now()
		}
	}
	left, watching := w.remainingLocked(now)
	return watching && left <= 0
}

// remaining returns how long the suspect claim must still stand unchanged, if there is one.
func (w *claimWatch) remaining(now time.Time) (left time.Duration, watching bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.remainingLocked(now)
}

func (w *claimWatch) remainingLocked(now time.Time) (left time.Duration, watching bool) {
	if w.suspect.IsZero() || w.ticks == nil && w.gap == 0 {
		return 0, false
	}
	second := w.suspect.Add(w.gap).Add(w.gap)
	if w.ticks != nil {
		second = w.ticks.Next(w.ticks.Next(w.suspect))
	}
	slack := maxSkew
	if !w.baseMono.IsZero() && (now.Sub(w.baseNow)-time.Since(w.baseMono)).Abs() <= minorSkew {
		slack = minorSkew // our clock agreed with the schedule, and has kept time since
	}
	return second.Add(slack - time.Since(w.since)).Sub(w.suspect), true
}

// interrupt starts the wait again: while the database is unreachable nobody can claim.
func (w *claimWatch) interrupt() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.since = time.Now()
}
