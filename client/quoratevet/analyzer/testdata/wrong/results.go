package wrong

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/flow"
)

type account struct{ Owner string }

type directory interface {
	Get(ctx context.Context, name string, into any) error
}

func filledByAClient(r *flow.Run, d directory) string {
	var from account
	to := &account{}
	_, _ = flow.Do(r, "from", func(ctx context.Context, _ string) (bool, error) {
		return true, d.Get(ctx, "from", &from) // want `a step sets from`
	})
	_, _ = flow.Do(r, "to", func(ctx context.Context, _ string) (bool, error) {
		return true, d.Get(ctx, "to", to) // want `a step sets to`
	})
	return from.Owner + to.Owner
}

func resultsInTheOrderOfAMap(r *flow.Run, shops map[string]bool) {
	var asked []*flow.Future[string]
	for shop := range shops {
		asked = append(asked, flow.Go(r, "ask "+shop, func(context.Context, string) (string, error) { return shop, nil })) // want `comes in`
	}
	offers, _ := flow.All(asked...)
	for _, offer := range offers {
		_, _ = flow.Do(r, "buy", func(context.Context, string) (string, error) { return offer, nil }) // want `the step "buy" comes in`
	}
}

func named(r *flow.Run, name, text string) {
	_, _ = flow.Do(r, name, func(context.Context, string) (string, error) { return text, nil })
}

func throughAWrapper(r *flow.Run, shops map[string]bool) {
	for shop := range shops {
		named(r, "visit", shop) // want `the step "visit" comes in`
	}
}
