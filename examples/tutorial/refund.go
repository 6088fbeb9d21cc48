package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// Refund is the input of the workflow.
type Refund struct {
	Tenant, Number, Customer string
	Cents                    int
}

// Decision is the manager's answer.
type Decision struct {
	ID       string // of the refund
	Cents    int    // the amount that the manager has seen
	Approved bool
}

// Bank pays money back. It ignores a second request with the same key.
type Bank func(ctx context.Context, key string, r Refund) error

func defineRefund(f *fleet.Fleet, mail *MailJob, send Mailer, pay Bank) (*fleet.Method[Refund, string], *fleet.Method[Decision, string]) {
	decide := flow.Question[Decision, string](f, "refund", "decide")
	refunds := flow.Define(f, "refund", func(r *flow.Run, refund Refund) (string, error) {
		_, err := flow.Do(r, "ask", func(ctx context.Context, key string) (struct{}, error) {
			text := fmt.Sprintf("please decide on %d cents for refund %s", refund.Cents, fleet.Current(ctx).ID)
			return struct{}{}, send(ctx, key, Mail{"manager@example.com", text})
		})
		if err != nil {
			return "", err
		}

		decision, err := flow.Answer(r, decide, 48*time.Hour, func(d Decision) (string, error) {
			if d.Cents != refund.Cents {
				return "", fleet.Reject("wrong_amount", "this refund has another amount")
			}
			return "noted", nil
		})
		switch {
		case errors.Is(err, flow.ErrTimeout):
			return "expired", nil
		case err != nil:
			return "", err
		case !decision.Approved:
			return "declined", nil
		}

		_, err = flow.Do(r, "pay", func(ctx context.Context, key string) (struct{}, error) {
			return struct{}{}, pay(ctx, key, refund)
		})
		if err != nil {
			return "", err
		}

		_, err = flow.Spawn(r, "tell", mail, Mail{refund.Customer, "your money is on its way"}).Await()
		if err != nil {
			return "paid, but not told", nil
		}
		return "paid", nil
	}, flow.WithVersion(1))
	return refunds, decide
}
