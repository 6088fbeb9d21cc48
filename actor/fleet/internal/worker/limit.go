package worker

import (
	"cmp"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/store"
)

// Limit is one of the two bounds of a fleet.Limit. Its name is that of its ledgers, so it must not change.
type Limit struct {
	permit.Limit
	By        func(id string) string
	OfHandler bool // and not of the whole definition
}

// rank orders the limits of an event. Starts expire, so they are taken last; and what is shared most
// widely is held for the shortest time.
func (l *Limit) rank() (n int) {
	for _, later := range [...]bool{l.Running == 0, l.By == nil, !l.OfHandler} {
		n *= 2
		if later {
			n++
		}
	}
	return n
}

// applyLimits tells the scheduler which limits apply to the events of a definition.
func (w *worker) applyLimits(d *Definition, to *sched.Definition) {
	byName, byKind := make(map[string]*Limit), make(map[string][]*Limit)
	for kind, limits := range d.Kinds {
		var own []*Limit
		for _, l := range limits {
			l.Definition = d.Name
			if l.OfHandler {
				l.Name += " of " + kind
			}
			byName[l.Name] = cmp.Or(byName[l.Name], &l)
			own, to.Grouped = append(own, byName[l.Name]), to.Grouped || l.By != nil
		}
		slices.SortStableFunc(own, func(a, b *Limit) int { return a.rank() - b.rank() })
		byKind[kind] = own
	}
	if len(byName) == 0 {
		return
	}
	last := &sched.Needs{} // most events have the needs of the one before
	to.Needs = func(e *store.InboxEntry) *sched.Needs {
		keys := make([]permit.Key, 0, sched.MaxLimits)
		limits, _ := lifecycle.ForKind(byKind, e.Event.Kind)
		for _, l := range limits {
			if e.Event.Kind != record.CancelKind || l.OfHandler {
				keys = append(keys, permit.Key{Limit: &l.Limit, Group: w.groupOf(l, e.ExecutionID)})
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

func (w *worker) groupOf(l *Limit, id string) (group string) {
	if l.By == nil {
		return ""
	}
	if err := fault.Safely(func() error { group = l.By(id); return nil }); err != nil && w.env.News.IsNews("group/"+l.Definition) {
		go w.process.Log.Error("fleet: Limit.By panics, so such executions share one group", "definition", l.Definition, "execution", id, "error", err)
	}
	return group
}
