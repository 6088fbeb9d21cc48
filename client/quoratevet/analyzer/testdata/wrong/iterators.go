package wrong

import (
	"iter"
	"maps"

	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/client/quoratevet/analyzer/testdata/helpers"
)

type team map[string]bool

func (t team) members() iter.Seq[string] {
	return func(yield func(string) bool) {
		for who := range t {
			if !yield(who) {
				return
			}
		}
	}
}

func (t team) each(yield func(string) bool) {
	for who := range maps.Keys(t) {
		if !yield(who) {
			return
		}
	}
}

func (t team) delegated(yield func(string) bool) { maps.Keys(t)(yield) }

func iterators(r *flow.Run, t team, set helpers.Set) {
	for who := range t.members() {
		flow.Do(r, "pay", pay(who)) // want `comes in`
	}
	for who := range t.each {
		flow.Do(r, "pay", pay(who)) // want `comes in`
	}
	for who := range t.delegated {
		flow.Do(r, "pay", pay(who)) // want `comes in`
	}
	keys := maps.Keys(t)
	for who := range keys {
		flow.Do(r, "pay", pay(who)) // want `comes in`
	}
	for who := range iter.Seq[string](t.each) {
		flow.Do(r, "pay", pay(who)) // want `comes in`
	}
	for who := range set.All() {
		flow.Do(r, "pay", pay(who)) // want `comes in`
	}
	for who := range set.Each {
		flow.Do(r, "pay", pay(who)) // want `comes in`
	}
	for who := range helpers.NonEmpty(keys) {
		flow.Do(r, "pay", pay(who)) // want `comes in`
	}
	for who := range set.InOrder() {
		flow.Do(r, "pay", pay(who))
	}
	for who := range helpers.Alphabetical(keys) {
		flow.Do(r, "pay", pay(who))
	}
	for who := range t.members() {
		flow.Do(r, "pay "+who, pay(who)) // want `comes in`
	}
}
