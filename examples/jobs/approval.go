package main

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

type decision struct{ Verdict string }

// defineApproval waits for a decision until a timeout. Whichever comes first ends the execution.
func defineApproval(f *fleet.Fleet, timeout time.Duration) *fleet.Definition[struct{}] {
	approvals := fleet.Define[struct{}](f, "approval", fleet.WithCreatedBy("request"))
	fleet.On(approvals, "request", func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
		s.After("timeout", timeout)
		return nil
	})
	fleet.On(approvals, "decide", func(_ context.Context, s *fleet.Step[struct{}], d decision) error {
		s.Stop("timeout")
		s.Finish(d.Verdict)
		return nil
	})
	fleet.OnTimer(approvals, "timeout", func(_ context.Context, s *fleet.Step[struct{}]) error { s.Finish("expired"); return nil })
	return approvals
}

func init() {
	demos["approval"] = func(ctx context.Context, f *fleet.Fleet, start func()) error {
		approvals, ids := defineApproval(f, time.Second), []string{"expense/1", "expense/2"}
		for _, id := range ids {
			if _, err := f.Send(ctx, "approval", id, "request", nil).Await(ctx); err != nil {
				return err
			}
		}
		if _, err := f.Send(ctx, "approval", ids[0], "decide", decision{"approved"}).Await(ctx); err != nil {
			return err
		}
		start()
		for _, id := range ids {
			_, x, err := approvals.Wait(ctx, id, func(_ struct{}, x *store.Execution) bool { return x.Status.Finished() })
			if err != nil {
				return err
			}
			fmt.Println(id, x.Outcome)
		}
		return nil
	}
}
