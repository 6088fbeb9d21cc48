package worker

import (
	"cmp"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/store"
)

// Limit is one of the two bounds of a fleet.Limit. Its Definition and Name together name its ledgers, so they must
// not change.
type Limit struct {
	permit.Limit
	By        func(id string) string
	OfHandler bool // and not of the whole definition
}

// rank orders the limits of an event. Starts expire, so they are taken last; and what is shared most
// widely is held for the shortest time.
func (l *Limit) acquisitionOrder() (n int) {
	for _, later := range [...]bool{l.IsRate(), l.By == nil, l.Named || !l.OfHandler, l.Named} {
		n *= 2
		if later {
			n++
		}
	}
	return n
}

// applied is a limit of a handler, with the one [permit.Limit] that stands for its ledgers in this process.
type appliedLimit struct {
	*Limit
	canonical *permit.Limit
}

// compareLimits gives named limits the same order in all definitions, so that none of them waits for another in a circle.
// The name that the application gave such a limit is in its Definition. Its Name only tells which bound it is.
func compareLimits(a, b appliedLimit) int {
	if a.acquisitionOrder() != b.acquisitionOrder() || !a.Named {
		return a.acquisitionOrder() - b.acquisitionOrder()
	}
	return cmp.Compare(a.Definition, b.Definition)
}

// applyLimits tells the scheduler which limits apply to the events of a definition. known has the limits of the
// definitions before, and gets those of this one.
func (w *worker) applyLimits(d *Definition, scheduled *sched.Definition, known map[permit.Limit]*permit.Limit) {
	byKind := make(map[string][]appliedLimit)
	hasLimits := false
	for kind, limits := range d.Kinds {
		var ofKind []appliedLimit
		for _, l := range limits {
			if !l.Named {
				l.Definition = d.Name
			}
			if !l.Named && l.OfHandler {
				l.Name += " of " + kind
			}
			known[l.Limit] = cmp.Or(known[l.Limit], &l.Limit)
			if !slices.Contains(w.limitUses[l.Limit], d.Name) {
				w.limitUses[l.Limit] = append(w.limitUses[l.Limit], d.Name)
			}
			ofKind = append(ofKind, appliedLimit{Limit: &l, canonical: known[l.Limit]})
			scheduled.Grouped = scheduled.Grouped || l.By != nil
			hasLimits = true
		}
		slices.SortStableFunc(ofKind, compareLimits)
		byKind[kind] = ofKind
	}
	if !hasLimits {
		return
	}
	last := &sched.Needs{} // most events have the needs of the one before
	scheduled.Needs = func(e *store.InboxEntry) *sched.Needs {
		keys := make([]permit.Key, 0, sched.MaxLimits)
		limits, _ := lifecycle.ForKind(byKind, e.Event.Kind)
		for _, l := range limits {
			if e.Event.Kind != record.CancelKind || l.OfHandler {
				keys = append(keys, permit.Key{Limit: l.canonical, Group: w.groupOf(l.Limit, d.Name, e.ExecutionID)})
			}
		}
		if len(keys) == 0 {
			return nil
		}
		if !slices.Equal(keys, last.Keys) {
			last = &sched.Needs{Keys: append([]permit.Key(nil), keys...)}
		}
		return last
	}
}

func (w *worker) groupOf(l *Limit, definition, id string) (group string) {
	if l.By == nil {
		return ""
	}
	// The scheduler's lock is held, so the log is written beside it.
	const noTenant = "fleet: Limit.By gets a generated id, which names no group; enqueue such work, or its parent, with fleet.Under"
	if ids.IsUnder(id, "") && w.process.IsNewMistake(definition, noTenant) {
		go w.process.Log.Warn(noTenant, "definition", definition, "execution", id)
	}
	if err := fault.Safely(func() error { group = l.By(id); return nil }); err != nil && w.env.News.IsNews("group/"+l.Definition) {
		go w.process.Log.Error("fleet: Limit.By panics, so such executions share one group", "definition", l.Definition, "execution", id, "error", err)
	}
	return group
}
