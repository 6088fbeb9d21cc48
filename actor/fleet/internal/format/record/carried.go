package record

import (
	"encoding/json"
	"slices"

	"github.com/quorate/quorate/store"
)

const (
	valuesMeta     = "quorate_values"       // in Meta: the application's carried values, by name
	carriedKey     = "quorate_carried"      // in History: the Meta that applies to all turns of a run
	spawnValuesKey = "quorate_spawn_values" // in History: the values of a child's start, which its end also carries
)

// ValuesOf returns the application's values that an event carries.
func ValuesOf(e *store.Event) store.Object { return get[store.Object](e.Meta, valuesMeta) }

// SetValues replaces the application's values that an event carries.
func SetValues(e *store.Event, values store.Object) {
	switch none := (store.Object{}); {
	case values == none:
		e.Meta.Delete(valuesMeta)
	case e.Meta == none: // the common case, which saves two allocations
		e.Meta, _ = store.ParseObject(`{"` + valuesMeta + `":` + values.Raw() + `}`)
	default:
		_ = e.Meta.Set(valuesMeta, values)
	}
}

// AddValuesUnder adds the values in under to an event. Where both have the same name, the event's own value wins.
func AddValuesUnder(e *store.Event, under store.Object) {
	own := ValuesOf(e)
	if under == (store.Object{}) || under == own {
		return
	}
	for _, name := range own.Keys() {
		_ = under.Set(name, get[json.RawMessage](own, name))
	}
	SetValues(e, under)
}

// SpawnValues returns the values under which a child was spawned.
func SpawnValues(child *store.Execution) store.Object {
	return get[store.Object](child.History, spawnValuesKey)
}

// SetSpawnValues stores the values under which a child was spawned, unless there are none.
func SetSpawnValues(child *store.Execution, values store.Object) {
	if values != (store.Object{}) {
		_ = child.History.Set(spawnValuesKey, values)
	}
}

// Carried holds the carried values, trace span and priority with which the application's code runs. A workflow run
// stores them when it starts, so that all of its turns use the same ones.
type Carried struct {
	Values store.Object
	// Span is the span of a run's first turn, and the parent of its later turns. It is zero outside of runs.
	Span Span
	// Priority is the priority of a run's start.
	Priority Priority
}

// CarriedBy returns what [Carried.Keep] has stored in a run.
func CarriedBy(run *store.Execution) Carried {
	kept := store.Event{Meta: get[store.Object](run.History, carriedKey)}
	return Carried{Values: ValuesOf(&kept), Span: SpanOf(&kept), Priority: PriorityOf(&kept)}
}

// Keep stores c in the run's History, where [CarriedBy] finds it. If c is zero, Keep removes the stored value.
func (c Carried) Keep(run *store.Execution) {
	if c == (Carried{}) {
		run.History.Delete(carriedKey)
		return
	}
	var e store.Event
	SetValues(&e, c.Values)
	SetPriority(&e, c.Priority)
	if c.Span.Parent != "" {
		_ = SetSpan(&e, c.Span)
	}
	_ = run.History.Set(carriedKey, e.Meta)
}

// EndTrace lets the next turn of a run begin a new trace.
func EndTrace(run *store.Execution) {
	c := CarriedBy(run)
	c.Span = Span{}
	c.Keep(run)
}

// ValuesFor returns the carried values that apply to an execution. A run has its own. Any other execution uses the
// values of the first waiting event that has some. x may be nil.
func ValuesFor(x *store.Execution, waiting []store.InboxEntry) (texts map[string]string) {
	var values store.Object
	if x != nil && IsRun(x) {
		values = CarriedBy(x).Values
	} else if i := slices.IndexFunc(waiting, func(e store.InboxEntry) bool { return e.Event.Meta.Has(valuesMeta) }); i >= 0 {
		values = ValuesOf(&waiting[i].Event)
	}
	_ = values.Decode(&texts) // a value that is not a string stays empty, as it does for the application
	return texts
}
