package main

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// payer pays an amount once for each key, and returns a receipt.
type payer func(ctx context.Context, key string, cents int) (string, error)

type decision struct {
	Cents    int // the amount that the manager has seen
	Approved bool
}

func defineExpense(f *fleet.Fleet, pay payer) (*fleet.Method[int, string], *fleet.Method[decision, string]) {
	decide := flow.Question[decision, string](f, "expense", "decide")
	expenses := flow.Define(f, "expense", func(r *flow.Run, cents int) (string, error) {
		d, err := flow.Answer(r, decide, 48*time.Hour, func(d decision) (string, error) {
			if d.Cents != cents {
				return "", fleet.Reject("outdated", "this decision is about another amount")
			}
			return "thank you", nil
		})
		switch {
		case errors.Is(err, flow.ErrTimeout):
			return "expired", nil
		case err != nil:
			return "", err
		case !d.Approved:
			return "declined", nil
		}
		return flow.Do(r, "pay", func(ctx context.Context, key string) (string, error) { return pay(ctx, key, cents) })
	}, flow.WithVersion(1))
	return expenses, decide
}
