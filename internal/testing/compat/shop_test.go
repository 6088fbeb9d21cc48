//go:build extra

package compat_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// The fixture "shop" has streams, unique jobs, carried values, open calls and answers, an erasure that
// was interrupted, and work under each option for speed.

const parcelsOfErased = 12

// storefront is a fleet whose orders are named after where they stand in the fixture.
type storefront struct {
	*service

	orders, reports, reindex, pings, charges, parcels *fleet.Method[int, string]
	amend                                             *fleet.Method[int, string]
	add                                               *fleet.Method[int, int]
}

func startShop(t *testing.T, db compat.Database, outage bool) *storefront {
	s := &storefront{service: &service{Fleet: db.Fleet(t), t: t, outage: outage}}
	s.reports = fleet.Job(s.Fleet, "report", s.report)
	s.reindex = fleet.Job(s.Fleet, "reindex", func(ctx context.Context, n int) (string, error) {
		s.note(fmt.Sprint("reindex ", n, " for ", fleet.Carried(ctx, "tenant")))
		return "", nil
	})
	s.pings = fleet.Job(s.Fleet, "ping", func(context.Context, int) (string, error) {
		s.stall("ping")
		return "pong", nil
	}, fleet.WithoutRecord())
	s.charges = fleet.Job(s.Fleet, "charge", func(ctx context.Context, cents int) (string, error) {
		s.stall("charge")
		return fmt.Sprint(cents, " cents from ", fleet.Carried(ctx, "tenant")), nil
	})
	s.parcels = fleet.Job(s.Fleet, "parcel", func(context.Context, int) (string, error) { return "sent", nil })
	type counter struct{ Sum int }
	counters := fleet.Define[counter](s.Fleet, "counter")
	s.add = fleet.OnCall(counters, "add", func(_ context.Context, step *fleet.Step[counter], n int) (int, error) {
		step.State.Sum += n
		return step.State.Sum, nil
	}, fleet.WithDirectCalls())
	s.amend = flow.Question[int, string](s.Fleet, "order", "amend")
	s.orders = flow.Define(s.Fleet, "order", s.order)
	compat.Run(t, s.Fleet)
	return s
}

// report emits a line for each page. During the outage it hangs at the third.
func (s *storefront) report(ctx context.Context, pages int) (string, error) {
	for page := 1; page <= pages; page++ {
		if page == 3 {
			s.stall("report page 3")
		}
		if err := fleet.Emit(ctx, page); err != nil {
			return "", err
		}
	}
	return "printed", nil
}

func (s *storefront) order(r *flow.Run, round int) (string, error) {
	r.Show(round)
	got, err := s.standAtID(r, round)
	if err != nil {
		return "", err
	}
	return flow.Do(r, "end", func(ctx context.Context, _ string) (string, error) {
		return got + " for " + fleet.Carried(ctx, "tenant"), nil
	})
}

// standAtID takes an order to the place that its id names, and past it after the outage.
func (s *storefront) standAtID(r *flow.Run, round int) (string, error) {
	answer := func() (string, error) {
		items, err := flow.Answer(r, s.amend, 100*year, func(items int) (string, error) {
			return fmt.Sprint(items, " items, outage=", s.outage), nil
		})
		return fmt.Sprint(items, " items"), err
	}
	switch r.ID() {
	case "calling":
		return flow.Call(r, "charge", s.charges, "charge/1", 500).Await()
	case "asking":
		return answer()
	case "answered":
		got, err := answer()
		if err == nil {
			_, err = flow.Receive(r, goOn, 100*year)
		}
		return got, err
	case "busy":
		_, err := flow.Do(r, "pack", func(context.Context, string) (string, error) {
			s.stall("pack")
			return "", nil
		})
		if err != nil {
			return "", err
		}
		return answer()
	case "continued":
		if round == 1 {
			return "", r.ContinueAsNew(2)
		}
		return flow.Receive(r, goOn, 100*year)
	case "shared":
		var seen []string
		for range 3 {
			outage, err := flow.Do(r, "look", func(context.Context, string) (bool, error) { return s.outage, nil }, flow.WithSharedCommit())
			if err != nil {
				return "", err
			}
			seen = append(seen, fmt.Sprint(outage))
		}
		_, err := flow.Receive(r, goOn, 100*year)
		return strings.Join(seen, " "), err
	}
	var parcels []*flow.Future[string]
	for n := range parcelsOfErased {
		parcels = append(parcels, flow.SpawnAs(r, "parcel", s.parcels, fmt.Sprint("parcel/", n), n))
	}
	_, err := flow.All(parcels...)
	return "shipped", err
}

// eraseHalf erases an id in a process that loses its database as soon as that id is gone.
func eraseHalf(t *testing.T, db compat.Database, id string) {
	eng := db.Open(t)
	failing := intercepted{db.Open(t), func(write) error {
		if len(compat.Texts(t, eng, "SELECT id FROM executions WHERE id='"+id+"'")) > 0 {
			return nil
		}
		return &engine.Error{Op: "exec", Outcome: engine.NotApplied, Err: errors.New("the process has died")}
	}}
	source := func(context.Context) (engine.Engine, error) { return failing, nil }
	f := must(fleet.Open(t.Context(), source, fleet.WithLogger(slog.New(slog.DiscardHandler))))(t)
	defer f.Close(t.Context())
	if _, err := f.Erase(t.Context(), id); err == nil {
		t.Fatal("the erasure was not interrupted")
	}
}

const (
	someParcel = "SELECT DISTINCT definition_id FROM executions WHERE definition_id='parcel'"
	someNote   = "SELECT DISTINCT 'noted' AS line FROM quorate_erasing"
)

func TestRecordShop(t *testing.T) {
	if !compat.Recording() {
		t.Skip("for make baseline")
	}
	compat.EachEngine(t, func(t *testing.T, name string) {
		ctx := fleet.Carry(t.Context(), "tenant", "acme")
		db := compat.NewDatabase(t, name)
		s := startShop(t, db, true)
		check(t, s.Pause(ctx, "reindex"))

		expect(t, "erased", "shipped for acme", must(s.orders.Call(ctx, "erased", 1).Await(ctx))(t))
		eraseHalf(t, db, "erased")
		s.awaitRows("parcel", someParcel)
		s.awaitRows("noted", someNote)

		expect(t, "report", "printed", must(s.reports.Call(ctx, "report/done", 2).Await(ctx))(t))
		must(s.reports.Send(ctx, "report/open", 4).Await(ctx))(t)
		must(s.pings.Send(ctx, "ping/1", 0).Await(ctx))(t)
		for range 3 {
			must(s.add.Call(ctx, "counter/1", 1).Await(ctx))(t)
		}
		for _, id := range []string{"calling", "asking", "answered", "busy", "continued", "shared"} {
			must(s.orders.Send(ctx, id, 1).Await(ctx))(t)
		}
		s.awaitEffects("charge", "pack", "ping", "report page 3")
		expect(t, "answer", "2 items, outage=true", must(s.amend.Call(ctx, "answered", 2, fleet.Once("k")).Await(ctx))(t))
		s.amend.Call(ctx, "busy", 3, fleet.Once("k"))

		time.Sleep(5 * time.Second) // By then the pause has reached the worker.
		for n := 1; n <= 3; n++ {
			must(s.reindex.Send(ctx, "index", n, fleet.Unique()).Await(ctx))(t)
		}
		s.awaitRows("index index index", "SELECT execution_id FROM quorate_inbox WHERE execution_id='index'")
		s.awaitRows("busy", `SELECT execution_id FROM quorate_inbox WHERE event LIKE '%"amend"%'`)
		db.RecordFixture(t, "shop")
	})
}

func TestShopOfAReleaseGoesOn(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	compat.EachFixture(t, "shop", func(t *testing.T, f compat.Fixture) {
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
		defer cancel()
		s := startShop(t, f.Restore(t), false)
		check(t, s.Unpause(ctx, "reindex"))

		expect(t, "answer", "4 items, outage=false", must(s.amend.Call(ctx, "asking", 4).Await(ctx))(t))
		for _, id := range []string{"answered", "continued", "shared"} {
			must(flow.Send(ctx, s.orders, id, goOn, "yes").Await(ctx))(t)
		}
		for id, want := range map[string]string{
			"calling": "500 cents from acme", "asking": "4 items", "answered": "2 items", "busy": "3 items",
			"continued": "yes", "shared": "true true true",
		} {
			expect(t, id, want+" for acme", must(flow.Result(ctx, s.orders, id))(t))
		}
		expect(t, "counter", "4", must(s.add.Call(ctx, "counter/1", 1).Await(ctx))(t))
		s.awaitEffects("charge", "pack", "ping", "reindex 1 for acme", "report page 3")

		expect(t, "the finished stream", "[1 2]", lastAttempt(ctx, t, s.Fleet, "report/done"))
		expect(t, "the open stream", "[1 2 3 4]", lastAttempt(ctx, t, s.Fleet, "report/open"))

		s.awaitRows("parcel", someParcel)
		must(s.Erase(ctx, "erased"))(t)
		s.awaitRows("", someParcel)
		s.awaitRows("", someNote)
		s.awaitRows("", "SELECT execution_id FROM quorate_inbox")
	})
}

// lastAttempt follows a stream to its end, and drops what earlier attempts have emitted.
func lastAttempt(ctx context.Context, t *testing.T, f *fleet.Fleet, id string) (pages []int) {
	var kept []fleet.Entry[int]
	for entry, err := range fleet.Follow[int](ctx, f, id, "") {
		check(t, err)
		kept = slices.DeleteFunc(kept, func(e fleet.Entry[int]) bool { return e.Key == entry.Key && e.Attempt != entry.Attempt })
		kept = append(kept, entry)
	}
	for _, entry := range kept {
		pages = append(pages, entry.Data)
	}
	return pages
}
