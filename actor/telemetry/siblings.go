package telemetry

import (
	"reflect"
	"slices"
	"sync"
	"weak"
)

// Observers that share a meter provider write to the same gauges, and the last value wins. So where no attribute tells
// their fleets apart, each observer reports the combined value of all of them.

// observers lists the observers of this process. The pointers are weak, because an observer is never closed.
var observers struct {
	sync.Mutex
	all []weak.Pointer[Observer]
}

func register(t *Observer) {
	observers.Lock()
	defer observers.Unlock()
	observers.all = slices.DeleteFunc(observers.all, func(p weak.Pointer[Observer]) bool { return p.Value() == nil })
	observers.all = append(observers.all, weak.Make(t))
}

// siblings returns the observers that have the same meter provider as t, including t.
func (t *Observer) siblings() []*Observer {
	if !reflect.ValueOf(t.meters).Comparable() {
		return []*Observer{t}
	}
	observers.Lock()
	defer observers.Unlock()
	var siblings []*Observer
	for _, p := range observers.all {
		if other := p.Value(); other != nil && other.meters == t.meters {
			siblings = append(siblings, other)
		}
	}
	return siblings
}
