//go:build extra

package cli

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

func TestWorkThatWaitsForAFieldIsListedAndAccepted(t *testing.T) {
	type (
		sent struct {
			Cents    int
			Currency string
		}
		received struct {
			Cents  int
			Coupon bool
		}
	)
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "charge", func(context.Context, received) (int, error) { return 0, nil })
			fleet.On(fleet.Define[struct{}](f, "cart"), "pay", func(_ context.Context, step *fleet.Step[struct{}], _ received) error {
				step.Finish("paid")
				return nil
			})
		})
		for _, to := range [][3]string{{"charge", "a", fleet.Start}, {"charge", "b", fleet.Start}, {"cart", "c", "pay"}} {
			_, err := s.fleet.Send(s.Context(), to[0], to[1], to[2], sent{500, "NOK"}).Await(s.Context())
			s.must(err)
		}
		time.Sleep(time.Minute)
		const reason = "it has Currency but no Coupon"
		s.cli("jobs -definition charge", "a +charge +queued .*waits for other code: "+reason)
		s.browse("?view=list&definition=charge", reason, "tag each new field")
		s.cli("list -definition cart", `c +cart +queued \(waits for other code\)`)
		s.cli("status", reason, `quorate:"new"`, "retry the work by its id")

		s.cli("mend -definition cart")
		s.cli("jobs -definition charge -state queued -retry")
		time.Sleep(time.Minute)
		s.has(0, store.StatusDone)

		s.cli("jobs -id a -retry")
		s.cli("jobs -id b -retry")
		s.cli("mend c")
		time.Sleep(time.Minute)
		s.has(3, store.StatusDone)
	})
}

func TestParkedValueIsAcceptedOnlyByItsID(t *testing.T) {
	type (
		sent     struct{ Cents int }
		received struct{ Amount int }
	)
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "charge", func(ctx context.Context, _ struct{}) (int, error) {
				if err := fleet.Progress(ctx, "price", sent{500}); err != nil {
					return 0, err
				}
				price, _, err := fleet.Recall[received](ctx, "price")
				return price.Amount, err
			})
		})
		for _, id := range []string{"a", "b", "c"} {
			_, err := s.fleet.Send(s.Context(), "charge", id, fleet.Start, nil).Await(s.Context())
			s.must(err)
		}
		for _, command := range []string{"replay -all", "mend -definition charge", "jobs -state parked -retry"} {
			time.Sleep(time.Minute)
			s.cli(command)
		}
		time.Sleep(time.Minute)
		s.has(0, store.StatusDone)

		s.cli("replay -execution a")
		s.cli("mend b")
		s.cli("jobs -id c -retry")
		time.Sleep(time.Minute)
		s.has(3, store.StatusDone)
	})
}
