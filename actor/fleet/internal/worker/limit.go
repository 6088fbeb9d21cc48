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

// Limit is one of the two bounds that a fleet.Limit can set: its concurrency or its rate. Definition and Name identify
// its stored ledgers, so the way in which they are derived must not change.
type Limit struct {
	permit.Limit
	By        func(id string) string // returns an execution's group; nil if the limit has no groups
	OfHandler bool                   // the limit applies to one handler, not to the whole definition
}

// acquisitionOrder returns a key that sorts an event's limits into the order in which their permits are taken. Rates
// come last, because their tokens expire. Otherwise, a more widely shared limit comes later, so that its permit is held
// for the shortest time.
func (l *Limit) acquisitionOrder() (key int) {
	isSharedByAllExecutions := l.By == nil
	isSharedByHandlers := l.Named || !l.OfHandler
	isSharedByDefinitions := l.Named
	// Each condition is one bit of the key, the most significant first.
	bits := [...]bool{l.IsRate(), isSharedByAllExecutions, isSharedByHandlers, isSharedByDefinitions}
	for _, comesLater := range bits {
		key *= 2
		if comesLater {
			key++
		}
	}
	return key
}

// appliedLimit is a limit as it applies to one handler.
type appliedLimit struct {
	*Limit
	// canonical is shared by all equal limits in this process, because a [permit.Key] compares limits by pointer.
	canonical *permit.Limit
}

// compareLimits sorts limits by acquisitionOrder, and named limits of equal order by their names. All definitions then
// take named limits in the same order, which prevents them from waiting for each other in a cycle.
func compareLimits(a, b appliedLimit) int {
	order := a.acquisitionOrder() - b.acquisitionOrder()
	if order == 0 && a.Named { // with an equal key, b is named too
		// A named limit belongs to no single definition, so its Definition field holds the name instead.
		return cmp.Compare(a.Definition, b.Definition)
	}
	return order
}

// applyLimits registers the limits of d, and describes them to the scheduler. If d has any limit, it sets
// scheduled.Needs, and if a limit has groups, it sets scheduled.Grouped. The map canonical is shared by the calls for
// all definitions: see appliedLimit.canonical.
func (w *worker) applyLimits(d *Definition, scheduled *sched.Definition, canonical map[permit.Limit]*permit.Limit) {
	byKind := make(map[string][]appliedLimit)
	hasLimits := false
	for kind, limits := range d.Kinds {
		var ofKind []appliedLimit
		for _, l := range limits {
			ofKind = append(ofKind, w.registerLimit(l, d.Name, kind, canonical))
			hasLimits = true
			if l.By != nil {
				scheduled.Grouped = true
			}
		}
		slices.SortStableFunc(ofKind, compareLimits)
		byKind[kind] = ofKind
	}
	if hasLimits {
		scheduled.Needs = w.needsFunc(d, byKind)
	}
}

// registerLimit returns l as it applies to the handler for one kind of event of a definition. It adds the limit to the
// map canonical unless an equal limit is there, and records in w.limitUses that the definition uses the limit.
func (w *worker) registerLimit(l Limit, definition, kind string, canonical map[permit.Limit]*permit.Limit) appliedLimit {
	// A limit without a name of its own is identified by its definition, and by its handler if it applies to only one.
	if !l.Named {
		l.Definition = definition
		if l.OfHandler {
			l.Name += " of " + kind
		}
	}
	if canonical[l.Limit] == nil {
		canonical[l.Limit] = &l.Limit
	}
	if !slices.Contains(w.limitUses[l.Limit], definition) {
		w.limitUses[l.Limit] = append(w.limitUses[l.Limit], definition)
	}
	return appliedLimit{Limit: &l, canonical: canonical[l.Limit]}
}

// needsFunc returns the function that tells the scheduler which permits an event of d needs. That function returns nil
// for an event without limits. byKind holds the sorted limits of each kind of event.
func (w *worker) needsFunc(d *Definition, byKind map[string][]appliedLimit) func(*store.InboxEntry) *sched.Needs {
	// Consecutive events usually have the same limits, so they share one Needs to save memory.
	lastNeeds := &sched.Needs{}
	return func(e *store.InboxEntry) *sched.Needs {
		keys := make([]permit.Key, 0, sched.MaxLimits)
		limits, _ := lifecycle.ForKind(byKind, e.Event.Kind)
		for _, l := range limits {
			// A request to cancel is exempt from the limits of the whole definition.
			isExempt := e.Event.Kind == record.CancelKind && !l.OfHandler
			if !isExempt {
				keys = append(keys, permit.Key{Limit: l.canonical, Group: w.groupOf(l.Limit, d.Name, e.ExecutionID)})
			}
		}
		if len(keys) == 0 {
			return nil
		}
		if !slices.Equal(keys, lastNeeds.Keys) {
			lastNeeds = &sched.Needs{Keys: append([]permit.Key(nil), keys...)}
		}
		return lastNeeds
	}
}

// groupOf returns the group of the execution id under the limit l. The group is empty if l has no groups, or if the
// application's By function panics. groupOf logs such a panic. It also warns if the id is entirely generated, because
// By cannot derive a meaningful group from it.
func (w *worker) groupOf(l *Limit, definition, id string) (group string) {
	if l.By == nil {
		return ""
	}
	// The caller holds coreMu, and a logger may block, so both messages are logged in new goroutines.
	const noGroupWarning = "fleet: Limit.By gets a generated id, which names no group; enqueue such work, or its parent, with fleet.Under"
	isGeneratedID := ids.IsUnder(id, "") // nothing precedes the generated part
	if isGeneratedID && w.process.IsNewMistake(definition, noGroupWarning) {
		go w.process.Log.Warn(noGroupWarning, "definition", definition, "execution", id)
	}
	err := fault.Safely(func() error {
		group = l.By(id)
		return nil
	})
	if err != nil && w.env.News.IsNews("group/"+l.Definition) {
		go w.process.Log.Error("fleet: Limit.By panics, so such executions share one group", "definition", l.Definition, "execution", id, "error", err)
	}
	return group
}
