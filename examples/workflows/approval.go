package main

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

const approved = flow.Message[bool]("approved")

func defineExpense(f *fleet.Fleet, pay func(ctx context.Context, key string, cents int) (string, error)) *fleet.Method[int, string] {
	return flow.Define(f, "expense", func(r *flow.Run, cents int) (string, error) {
		yes, err := flow.Receive(r, approved, 48*time.Hour)
		if errors.Is(err, flow.ErrTimeout) {
			return "expired", nil
		}
		if err != nil || !yes {
			return "declined", err
		}
		return flow.Do(r, "pay", func(ctx context.Context, key string) (string, error) { return pay(ctx, key, cents) })
	})
}
