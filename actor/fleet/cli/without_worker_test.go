//go:build extra

package cli

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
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
		s.browse("?", "1 running", "!waiting")
		stop() // The stored position stays running, as after a kill.
		time.Sleep(time.Minute)

		s.cli("list", `running \(waiting for a worker\) +charge`)
		s.cli("steps", `charge +waiting +1`)
		s.cli("show order/0", `charge +step +waiting +- `, "No process runs order")
		s.browse("?id=order/0", "charge step waiting", "!charge step running")
		page := s.browse("?view=steps", "charge waiting 1")
		s.matches("the page", page, []string{`state=running&amp;step=charge`})
		s.browse("?view=executions&state=running&step=charge", "order/0")
	})
}

func TestTheRunOfAGoneWorkerIsNotCountedAsRunning(t *testing.T) {
	inShop(t, func(s *shop) {
		stop := s.deploy(func(f *fleet.Fleet) {
			order := flow.Define(f, "order", func(r *flow.Run, _ struct{}) (int, error) {
				return flow.Do(r, "charge", func(ctx context.Context, _ string) (int, error) { return untilCancelled(ctx, struct{}{}) })
			})
			flow.Define(f, "batch", func(r *flow.Run, _ struct{}) (int, error) {
				return flow.Spawn(r, "order", order, struct{}{}).Await()
			})
		})
		s.start("batch", "batch/", 1)
		s.start("order", "order/", 1)
		stop()
		time.Sleep(time.Minute)

		// The batch has no step to execute: it waits for its child.
		s.cli("status", `(?m)^order .* 0 +0 +nobody`, `(?m)^batch .* 1 +0 +nobody`, "2 runs waiting for a worker")
		s.cli("jobs -definition order", `order/0 +order +running \(waiting for a worker\)`)
		s.cli("jobs -definition batch", "!waiting for a worker")
		s.cli("show order/0", `order/0: running \(waiting for a worker\)`)
		s.browse("?", "1 running 2 waiting", "2 runs waiting for a worker")
		s.browse("?view=list&state=running", `running \(waiting for a worker\)`)
		s.browse("?id=order/0", `Status running \(waiting for a worker\)`)
		s.browse("?id=batch/0", `order running \(waiting for a worker\)`)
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
			// This is the request that Cancel of release 0.12 stores.
			e, err := store.NewEvent(record.CancelKind, nil)
			s.must(err)
			request := store.Send{DefinitionID: "invoice", ExecutionID: id, Event: e, At: inboxrow.UrgentAt}
			_, err = s.fleet.Store().Send(s.Context(), request).Await(s.Context())
			s.must(err)
			time.Sleep(time.Minute)
		}
		cancel("i/0")
		s.browse("?id=i/0", "Discard")
		s.browse("?", "1 stuck", "!Jobs and workflows")
		waiting, err := s.fleet.Store().Sync().Waiting(s.Context(), "i/0", "invoice")
		s.must(err)
		s.must(s.fleet.Discard(s.Context(), waiting[0].Seq))
		time.Sleep(time.Minute)
		s.browse("?", "!1 stuck", "!Jobs and workflows")
		s.browse("?search=customer%3Dc7", "i/1 ", "!Nothing matches")

		cancel("i/1")
		x, err := s.fleet.Store().Sync().Load(s.Context(), "i/1")
		s.must(err)
		s.must(s.fleet.Store().Sync().Delete(s.Context(), x))
		time.Sleep(time.Minute)
		s.browse("?", "!1 stuck")
	})
}
