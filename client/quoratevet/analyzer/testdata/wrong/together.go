package wrong

import (
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

func requests(r *flow.Run, m *fleet.Method[[]string, int], stock map[string]int) {
	for item := range stock {
		r.Label("item", item)
		r.Show(item)
		r.Exec("take", "DELETE FROM stock WHERE item=?", item) // want `the step "take" comes in the order of a map`
		r.Publish("tell", "mail", item)                        // want `the step "tell"`
		flow.Call(r, "reserve", m, item, nil)                  // want `the step "reserve"`
		flow.SpawnAs(r, "ship", m, item, nil)                  // want `the step "ship"`
	}
	flow.Call(r, "all", m, "stock", slices.Collect(maps.Keys(stock)))    // want `the input of the call "all"`
	flow.SpawnAs(r, "all", m, "stock", slices.Collect(maps.Keys(stock))) // want `the input of the child "all"`
}

func answers(r *flow.Run, bid *fleet.Method[int, time.Time]) (highest int) {
	flow.Answer(r, bid, time.Hour, func(cents int) (time.Time, error) {
		highest = cents // want `a step sets highest`
		return time.Now(), nil
	})
	return highest
}
