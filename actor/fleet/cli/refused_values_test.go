//go:build extra

package cli

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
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
		s.cli("jobs -definition charge -retry -accept-loss Currency")
		s.cli("mend c")
		time.Sleep(time.Minute)
		s.has(3, store.StatusDone)
	})
}

func TestParkedValueIsAcceptedOnlyByItsIDOrItsFields(t *testing.T) {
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
		for _, id := range []string{"a", "b", "c", "d"} {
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

		s.cli("jobs -state parked -retry", "-accept-loss Cents")
		time.Sleep(time.Minute)
		s.cli("jobs -state parked -retry -accept-loss Cents")
		time.Sleep(time.Minute)
		s.has(4, store.StatusDone)
	})
}

// libraryCharge is a step's result before and after the upgrade of a library.
type (
	libraryCharge struct {
		Cents         int
		Source, Notes string
	}
	upgradedCharge struct {
		Cents  int
		Method string
	}
)

// chargeWith defines a workflow whose step returns what result gives for the run's id, and that then sleeps.
func chargeWith[T any](result func(id string) T) func(*fleet.Fleet) {
	return func(f *fleet.Fleet) {
		flow.Define(f, "pay", func(r *flow.Run, _ struct{}) (int, error) {
			if _, err := flow.Do(r, "charge", func(context.Context, string) (T, error) { return result(r.ID()), nil }); err != nil {
				return 0, err
			}
			return 0, flow.Sleep(r, "wait", 5*time.Minute)
		})
	}
}

// strandCharges leaves three runs that would drop Source, and one that would also drop Notes.
func (s *shop) strandCharges() {
	stop := s.deploy(chargeWith(func(id string) libraryCharge {
		if id == "noted" {
			return libraryCharge{500, "card", "gift"}
		}
		return libraryCharge{500, "card", ""}
	}))
	for _, id := range []string{"a", "b", "c", "noted"} {
		_, err := s.fleet.Send(s.Context(), "pay", id, fleet.Start, nil).Await(s.Context())
		s.must(err)
	}
	time.Sleep(time.Minute)
	stop()
	s.deploy(chargeWith(func(string) upgradedCharge { return upgradedCharge{} }))
	time.Sleep(10 * time.Minute)
}

func TestRetryByFiltersAcceptsTheLossOfNamedFields(t *testing.T) {
	inShop(t, func(s *shop) {
		s.strandCharges()
		s.cli("jobs -definition pay -retry", "3 jobs like .: it has Source but no Method", "-accept-loss .?Notes,Source")
		s.cli("jobs -definition pay -retry -accept-loss Method")
		time.Sleep(time.Minute)
		s.has(0, store.StatusDone)

		s.cli("jobs -definition pay -retry -accept-loss Source", "3 jobs that will run without", "noted: it has Notes, Source but no Method")
		time.Sleep(time.Minute)
		s.has(3, store.StatusDone)
		s.cli("audit", `accept-loss "Source"`)

		s.cli("jobs -definition pay -retry -accept-loss Notes,Source")
		time.Sleep(time.Minute)
		s.has(4, store.StatusDone)
	})
}

func TestWebUIOffersToAcceptTheLoss(t *testing.T) {
	inShop(t, func(s *shop) {
		s.strandCharges()
		s.browse("?view=list&definition=pay", "Retry all")
		question := s.submit("", "do=retry-list&definition=pay", "it has Source but no Method", "Accept the loss of Notes,Source")
		_, offer, _ := strings.Cut(question, "Some jobs would drop")
		question = s.submit(offer, "", "Retry 4 jobs", "Accepts the loss of", "4 jobs that will run without")
		s.has(0, store.StatusDone)
		s.submit(question, "")
		time.Sleep(time.Minute)
		s.has(4, store.StatusDone)
	})
}
