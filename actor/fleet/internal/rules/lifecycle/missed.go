package lifecycle

import (
	"cmp"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/store"
)

// MissedByRun returns the events that were parked as strays of the failed run x, and that its retry or restart
// receives, in the order of their arrival. journal is x's journal.
func MissedByRun(x *store.Execution, journal []*runlog.Entry, events []*store.InboxEntry) (missed []*store.InboxEntry) {
	isInJournal := make(map[string]bool)
	for _, entry := range journal {
		if entry.Kind == runlog.Message {
			isInJournal[entry.Event] = true
		}
	}
	for _, e := range events {
		isMessage := e.Event.Kind != record.StartKind && !record.IsCall(&e.Event)
		isOfEarlierRun := !isInJournal[e.Event.ID] && wasParkedBefore(e, x.CreatedAt)
		if IsParkedStray(e) && isMessage && !isOfEarlierRun {
			missed = append(missed, e)
		}
	}
	slices.SortStableFunc(missed, func(a, b *store.InboxEntry) int {
		// Times may be equal. The run has had the messages of its journal before those that came after its end.
		return cmp.Or(arrivalOf(a).Compare(arrivalOf(b)), trueFirst(isInJournal[a.Event.ID], isInJournal[b.Event.ID]))
	})
	return missed
}

// arrivalOf returns when an event was sent or fell due, whichever is later.
func arrivalOf(e *store.InboxEntry) time.Time {
	if e.At.After(e.Event.CreatedTime) {
		return e.At
	}
	return e.Event.CreatedTime
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}
