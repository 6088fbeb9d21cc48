//go:build extra

package metamorphic

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/flow"
)

// This file is the operation gate. Both versions have a marker. The new one adds a first step, of which only one result leads there.

const gate kind = "gate"

func init() {
	features[gate] = feature{
		sensitive: true,
		add: func(g *generator) {
			if g.seed%5 == 4 {
				g.workflow = slices.Insert(g.workflow, 0, operation{kind: gate, name: g.name(string(gate))})
			}
		},
		operate: (*function).gate,
	}
}

func (f *function) gate(o operation) error {
	if f.version == current {
		screen := o.name + " screens"
		verdict, err := flow.Do(f.r, screen, f.body(screen))
		if err != nil {
			return err
		}
		if verdict != screen {
			return errDeclined
		}
	}
	// A step that is added directly before a marker needs a marker of its own.
	if _, err := flow.Do(f.r, o.name+" reserves", f.writing(o.name+" reserves")); err != nil {
		return err
	}
	name := o.name + " by card"
	if f.r.Changed(o.name) {
		name = o.name + " by invoice"
	}
	return f.learn(flow.Do(f.r, name, f.writing(name)))
}
