//go:build extra

package sim

import (
	"errors"

	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/store"
)

// fallback is what the OnFailure handler does with an event.
type fallback uint8

const (
	undecided fallback = iota // until the event first fails
	noFallback
	compensates
	declines
	repeats // the event's own script, so it may fail or kill its process too
)

var errDeclined = errors.New("declined")

func (w *world) fallbackOf(e *store.InboxEntry) fallback {
	s := w.scripts[e.Event.ID]
	if s.fallback == undecided {
		s.fallback = pick(&w.loop, noFallback, compensates, declines, repeats, repeats)
	}
	return s.fallback
}

// checkParked holds when a failure was stored.
func (w *world) checkParked(e *store.InboxEntry, f attempt.Failure) {
	switch {
	case !e.Parked, !f.HasFallback:
	case f.Kind == attempt.FallbackRefused:
		w.seen["declined"]++
	case e.ExhaustedAfter == 0:
		w.fail("#%d is parked before its fallback has run", e.Seq)
	case f.Err == attempt.ErrCrashed:
		w.seen["crashing fallback parked"]++
	}
}
