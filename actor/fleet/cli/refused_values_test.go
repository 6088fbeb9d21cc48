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
		s.cli("status", reason, `quorate:"new"`, "retry the work")

		s.cli("mend -definition cart")
		s.cli("jobs -definition charge -retry")
		time.Sleep(time.Minute)
		s.has(0, store.StatusDone)

		s.cli("jobs -definition charge -state queued -retry")
		s.cli("mend c")
		time.Sleep(time.Minute)
		s.has(3, store.StatusDone)
	})
}
