package cli

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
)

func TestTheStepOfAGoneWorkerWaits(t *testing.T) {
	inShop(t, func(s *shop) {
		stop := s.deploy(func(f *fleet.Fleet) {
			flow.Define(f, "order", func(r *flow.Run, _ struct{}) (int, error) {
				return flow.Do(r, "charge", func(ctx context.Context, _ string) (int, error) { return untilCancelled(ctx, struct{}{}) })
			})
		})
		s.start("order", "order/", 1)
		s.cli("list", `charge \(running\)`)
		s.cli("steps", `charge +running`)
		stop() // The stored position stays running, as after a kill.
		time.Sleep(time.Minute)

		s.cli("list", `charge \(waiting for a worker\)`)
		s.cli("steps", `charge +waiting +1`)
		s.cli("show order/0", `charge +step +waiting +- `, "No process runs order")
		s.browse("?id=order/0", "charge step waiting", "!charge step running")
		page := s.browse("?view=steps", "charge waiting 1")
		s.matches("the page", page, []string{`state=running&amp;step=charge`})
		s.browse("?view=executions&state=running&step=charge", "order/0")
	})
}

func TestARequestToCancelARecordCanBeRemoved(t *testing.T) {
	inShop(t, func(s *shop) {
		invoices := actor.RecordsOf[struct{ Cents int }](s.fleet.Store(), "invoice")
		for _, id := range []string{"i/0", "i/1", "i/2"} {
			c, err := invoices.NewCommit(actor.Record[struct{ Cents int }]{ID: id})
			s.must(err)
			c.Labels = []store.Label{{Name: "customer", Value: "c7"}}
			_, err = s.fleet.Store().Commit(s.Context(), c).Await(s.Context())
			s.must(err)
		}
		cancel := func(id string) {
			_, err := s.fleet.Cancel(s.Context(), "invoice", id).Await(s.Context())
			s.must(err)
			time.Sleep(time.Minute)
		}
		cancel("i/0")
		s.browse("?id=i/0", "Discard")
		s.browse("?", "1 stuck", "!Jobs and workflows")
		s.must(s.fleet.Terminate(s.Context(), "i/0"))
		time.Sleep(time.Minute)
		s.browse("?", "!1 stuck", "!Jobs and workflows")
		s.browse("?search=customer%3Dc7", "i/1 ", "!Nothing matches")

		cancel("i/0") // which has ended
		s.browse("?id=i/0", "Discard")
		waiting, err := s.fleet.Store().Sync().Waiting(s.Context(), "i/0", "invoice")
		s.must(err)
		s.must(s.fleet.Discard(s.Context(), waiting[0].Seq))
		cancel("i/1")
		x, err := s.fleet.Store().Sync().Load(s.Context(), "i/1")
		s.must(err)
		s.must(s.fleet.Store().Sync().Delete(s.Context(), x))
		time.Sleep(time.Minute)
		s.browse("?", "!1 stuck")
	})
}
