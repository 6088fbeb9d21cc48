package coordination

import (
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/cron"
)

// minorSkew is how far a clock may seem to be off because a request was slow.
const minorSkew = 5 * time.Second

// claimWatch decides whether a claim far in the future was made by a wrong clock, if processes may use different
// clocks. This process's clock may be the wrong one, and rewinding the schedule would then run ticks twice. In that
// case other processes continue to claim ticks, so claimWatch allows a rewind only after two ticks have gone unclaimed.
type claimWatch struct {
	mu    sync.Mutex
	ticks cron.Schedule // nil without a Runner
	due   time.Time     // the time that this process last tried to claim
	gap   time.Duration // between the last two values of due; used if ticks is nil

	// The engine's clock and the monotonic clock at the first observation without a claim far ahead.
	baseNow, baseMono time.Time

	suspect time.Time // the claim far ahead, or zero
	since   time.Time // when suspect was first seen, by the monotonic clock
}

// claiming records that this process is about to claim due.
func (w *claimWatch) claiming(due time.Time) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.due.IsZero() && due.After(w.due) {
		w.gap = due.Sub(w.due)
	}
	w.due = due
}

// observe records the latest claimed time and the current time by this process's engine. It reports whether to rewind
// the schedule.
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

// remaining returns how much longer the suspect claim must stay unchanged before a rewind. watching is false if there
// is no suspect claim, or if the interval between ticks is still unknown.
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
		slack = minorSkew // this clock once agreed with the schedule, and has not jumped since
	}
	return second.Add(slack - time.Since(w.since)).Sub(w.suspect), true
}

// interrupt restarts the wait, because no process can claim a tick while the database is unreachable.
func (w *claimWatch) interrupt() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.since = time.Now()
}
