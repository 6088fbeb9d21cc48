//go:build extra && !upto_b878574

package metamorphic

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/actor/fleet"
)

// This file is the operation account. Beside the run, a tenant sends each entry of an account twice, and entries of two kinds
// share a key. An entry has one attempt, so any mishap parks it until it is mended. Each has to be booked once, and in its place.

const account kind = "account"

func init() {
	features[account] = feature{
		add: func(g *generator) {
			if g.seed%7 == 1 {
				g.insert(operation{kind: account, name: g.name(string(account)), final: true})
			}
		},
		define:  (*process).defineAccount,
		operate: func(*function, operation) error { return nil },
		use:     (*tenant).sendEntries,
	}
	featureSigns = append(featureSigns, "row entry 4 is refunded 1")
}

var entryKinds = []string{"paid", "refunded"}

type bookings struct{ Count int }

type entry struct{ Payment int }

func (p *process) defineAccount(operation) {
	accounts := fleet.Define[bookings](p.fleet, "account", fleet.WithMaxAttempts(1))
	for _, kind := range entryKinds {
		fleet.On(accounts, kind, func(ctx context.Context, s *fleet.Step[bookings], e entry) error {
			s.State.Count++
			s.Exec(insertEffect, tenantOf(ctx), fmt.Sprintf("entry %d is %s %d", s.State.Count, kind, e.Payment))
			// Later entries may overtake one that has failed for good, so mending could not repair that.
			return p.pass(ctx, point{Name: fmt.Sprintf("%s %d is booked", kind, e.Payment), Mendable: false})
		})
	}
}

func (t *tenant) sendEntries(context.Context, operation) {
	ctx := fleet.Carry(t.ctx, "client", recordClient)
	for payment := range 2 {
		for _, kind := range append(entryKinds, entryKinds...) {
			_, err := t.client.Send(ctx, "account", t.name+"/account", kind, entry{payment}, fleet.Once(fmt.Sprint(payment))).Await(ctx)
			t.check(err)
		}
	}
}
