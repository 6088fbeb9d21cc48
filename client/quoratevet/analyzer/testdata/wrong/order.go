// Package wrong has a case of each report.
package wrong

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sort"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/client/quoratevet/analyzer/testdata/helpers"
)

func pay(who string) func(context.Context, string) (int, error) {
	return func(context.Context, string) (int, error) { return len(who), nil }
}

func eachKindOfStep(r *flow.Run, payees map[string]int, job *fleet.Method[int, int]) {
	for who, n := range payees {
		flow.Do(r, "pay", pay(who))                                       // want `the step "pay" comes in the order of a map.*slices.Sorted`
		flow.Go(r, "pay", pay(who))                                       // want `"pay" comes in`
		flow.Spawn(r, "price", job, n)                                    // want `"price" comes in`
		flow.Sleep(r, "pause", time.Duration(n))                          // want `"pause" comes in`
		flow.Receive(r, flow.Message[int]("paid"), 0)                     // want `comes in`
		r.Undo("pay", func(context.Context, string) error { return nil }) // want `"pay" comes in`
	}
}

type payees map[string]int

func eachKindOfMap[M ~map[string]int](r *flow.Run, named payees, generic M) {
	for who := range named {
		flow.Do(r, "pay", pay(who)) // want `comes in`
	}
	for who := range generic {
		flow.Do(r, "pay", pay(who)) // want `comes in`
	}
	for who := range maps.Keys(named) {
		flow.Do(r, "pay", pay(who)) // want `comes in`
	}
	for who, _ := range maps.All(named) {
		flow.Do(r, "pay", pay(who)) // want `comes in`
	}
	for _, who := range slices.Collect(maps.Keys(named)) {
		flow.Do(r, "pay", pay(who)) // want `comes in`
	}
	for _, who := range helpers.Keys(named) {
		flow.Do(r, "pay", pay(who)) // want `comes in`
	}
}

func keysThatAreNotSorted(r *flow.Run, m payees, job *fleet.Method[[]string, int]) {
	var keys []string
	for who := range m {
		keys = append(keys, who)
	}
	_ = slices.Sorted(slices.Values(keys)) // sorts a copy
	for _, who := range keys[1:] {
		flow.Do(r, "pay", pay(who)) // want `comes in`
	}
	for i := 0; i < len(keys); i++ {
		flow.Do(r, "pay", pay(keys[i])) // want `comes in`
	}
	for batch := range slices.Chunk(keys, 10) {
		flow.Do(r, "pay", pay(batch[0])) // want `comes in`
	}
	flow.Spawn(r, "all", job, keys) // want `the input of the child "all" is in the order of a map.*sort it`
	payAll(r, keys)
	sort.Strings(keys) // too late

	filled, i := make([]string, len(m)), 0
	for who := range m {
		filled[i] = who
		i++
	}
	for _, who := range filled {
		flow.Do(r, "pay", pay(who)) // want `comes in`
	}
}

func payAll(r *flow.Run, all []string) {
	for _, who := range all {
		flow.Do(r, "pay", pay(who)) // want `comes in`
	}
}

func namesThatOnlySeemDistinct(r *flow.Run, m payees, nested map[string]payees) {
	n := 0
	for who, cents := range m {
		n++
		flow.Do(r, fmt.Sprint("pay", n), pay(who))      // want `comes in`
		flow.Do(r, fmt.Sprint("pay", n, who), pay(who)) // want `comes in`
		if cents == 0 {
			flow.Do(r, "skip", pay(who)) // want `comes in`
		}
	}
	for i, who := range helpers.Keys(m) {
		flow.Do(r, fmt.Sprint("pay", i), pay(who)) // want `comes in`
	}
	for region, payees := range nested {
		for who := range payees {
			flow.Do(r, "pay "+region, pay(who)) // want `comes in`
		}
	}
}

func namesFromTheKey(r *flow.Run, m payees) {
	for who := range m {
		flow.Do(r, "pay "+who, pay(who)) // want `comes in`
		helpers.PayByName(r, who)        // want `comes in`
	}
}

func payOne(r *flow.Run, who string) { flow.Do(r, "pay", pay(who)) }

type payroll struct{ *flow.Run }

func (p payroll) one(who string) { payOne(p.Run, who) }

func (p payroll) all(m payees) {
	for who := range m {
		p.one(who) // want `"pay" comes in`
	}
}

func stepsInHelpers(r *flow.Run, m payees, unknown func(*flow.Run) error, try func(func())) {
	closure := func(who string) { flow.Do(r, "pay", pay(who)) }
	for who := range m {
		payOne(r, who)                              // want `"pay" comes in`
		closure(who)                                // want `"pay" comes in`
		helpers.Pay(r, who)                         // want `comes in`
		unknown(r)                                  // want `the step in unknown comes in`
		func() { flow.Do(r, "pay", pay(who)) }()    // want `"pay" comes in`
		try(func() { flow.Do(r, "pay", pay(who)) }) // want `"pay" comes in`
	}
}
