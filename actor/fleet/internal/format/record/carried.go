package record

import (
	"encoding/json"
	"slices"

	"github.com/quorate/quorate/store"
)

const (
	valuesMeta  = "quorate_values"       // in Meta: the application's texts by their names
	runCarries  = "quorate_carried"      // in History: the Meta that all turns of a run go by
	spawnValues = "quorate_spawn_values" // in History: the values of a child's start, which go back with its end
)

// ValuesOf returns the application's values that an event carries.
func ValuesOf(e *store.Event) store.Object { return get[store.Object](e.Meta, valuesMeta) }

// SetValues replaces them.
func SetValues(e *store.Event, values store.Object) {
	switch none := (store.Object{}); {
	case values == none:
		e.Meta.Delete(valuesMeta)
	case e.Meta == none: // as most of the time; it spares two allocations
		e.Meta, _ = store.ParseObject(`{"` + valuesMeta + `":` + values.Raw() + `}`)
	default:
		_ = e.Meta.Set(valuesMeta, values)
	}
}

// AddValuesUnder gives an event those of some values whose names it does not have.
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
	return get[store.Object](child.History, spawnValues)
}

// SetSpawnValues lets a child keep them.
func SetSpawnValues(child *store.Execution, values store.Object) {
	if values != (store.Object{}) {
		_ = child.History.Set(spawnValues, values)
	}
}

// Carried is what code runs under.
type Carried struct {
	Values store.Object
	// Span is that of a run's first turn, within which the later ones are. It is zero for other code.
	Span Span
	// Priority is that of a run's start.
	Priority Priority
}

// CarriedBy returns what a run has kept from its start.
func CarriedBy(run *store.Execution) Carried {
	kept := store.Event{Meta: get[store.Object](run.History, runCarries)}
	return Carried{Values: ValuesOf(&kept), Span: SpanOf(&kept), Priority: PriorityOf(&kept)}
}

// Keep lets a run keep it.
func (c Carried) Keep(run *store.Execution) {
	if c == (Carried{}) {
		run.History.Delete(runCarries)
		return
	}
	var e store.Event
	SetValues(&e, c.Values)
	SetPriority(&e, c.Priority)
	if c.Span.Parent != "" {
		_ = SetSpan(&e, c.Span)
	}
	_ = run.History.Set(runCarries, e.Meta)
}

// EndTrace lets the next turn of a run begin a new trace.
func EndTrace(run *store.Execution) {
	c := CarriedBy(run)
	c.Span = Span{}
	c.Keep(run)
}

// ValuesFor returns the values that an execution works under: those of its run, or else of the first of its events that has any.
// x may be nil.
func ValuesFor(x *store.Execution, waiting []store.InboxEntry) (texts map[string]string) {
	var values store.Object
	if x != nil && IsRun(x) {
		values = CarriedBy(x).Values
	} else if i := slices.IndexFunc(waiting, func(e store.InboxEntry) bool { return e.Event.Meta.Has(valuesMeta) }); i >= 0 {
		values = ValuesOf(&waiting[i].Event)
	}
	_ = values.Decode(&texts) // what is no text stays empty, as for the application
	return texts
}
