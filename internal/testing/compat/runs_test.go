//go:build extra

package compat_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// The fixture "runs" has workflows and jobs in mid-flight, with replies, Once keys, checkpoints,
// schedules and permits.

const goOn = flow.Message[string]("go on")

// service is a fleet whose runs are named after where they stand in the fixture. During the outage
// some of its code hangs or panics.
type service struct {
	*fleet.Fleet
	t      *testing.T
	outage bool

	trips                  *fleet.Method[int, string]
	exports, mails, prices *fleet.Method[int, string]

	mu      sync.Mutex
	effects []string
}

func startService(t *testing.T, db compat.Database, outage bool) *service {
	s := &service{Fleet: db.Fleet(t), t: t, outage: outage}
	s.prices = fleet.Job(s.Fleet, "price", func(_ context.Context, n int) (string, error) {
		s.note("price")
		return fmt.Sprint(n, " euros"), nil
	})
	s.exports = fleet.Job(s.Fleet, "export", s.export)
	s.mails = fleet.Job(s.Fleet, "mail", func(context.Context, int) (string, error) {
		s.stall("mail")
		return "sent", nil
	}, fleet.WithLimit(fleet.Limit{Running: 1, Rate: 100, By: path.Dir}))
	s.trips = flow.Define(s.Fleet, "trip", s.trip)
	fleet.Periodic(s.Fleet, "report", "@every 1m", func(context.Context, time.Time) error {
		s.note("report")
		return nil
	})
	compat.Run(t, s.Fleet)
	return s
}

func (s *service) note(effect string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.effects = append(s.effects, effect)
}

// stall is an effect that does not end during the outage.
func (s *service) stall(effect string) {
	if s.note(effect); s.outage {
		<-s.t.Context().Done()
	}
}

// awaitEffects waits until just these have happened, ticks aside.
func (s *service) awaitEffects(want ...string) {
	s.t.Helper()
	compat.Await(s.t, strings.Join(want, ", "), func() string {
		s.mu.Lock()
		defer s.mu.Unlock()
		return strings.Join(slices.DeleteFunc(slices.Sorted(slices.Values(s.effects)), func(e string) bool { return e == "report" }), ", ")
	})
}

func (s *service) export(ctx context.Context, _ int) (string, error) {
	file, err := fleet.Memo(ctx, "file", func(context.Context, string) (string, error) { return fmt.Sprint("outage=", s.outage), nil })
	if err != nil {
		return "", err
	}
	if s.outage {
		check(s.t, fleet.Progress(ctx, "page", 7))
	}
	page, _, err := fleet.Recall[int](ctx, "page")
	s.stall("export")
	return fmt.Sprint(file, " page=", page), err
}

// trip stores the keys of its first steps, and in the end compares them with that of a new step.
func (s *service) trip(r *flow.Run, steps int) (string, error) {
	var first string
	for range steps {
		key, err := flow.Do(r, "book", func(_ context.Context, key string) (string, error) {
			if !s.outage {
				s.note("booked again")
			}
			return key, nil
		})
		if err != nil {
			return "", err
		}
		first = path.Dir(key)
	}
	var got string
	var err error
	switch r.ID() {
	case "sleeping":
		err = flow.Sleep(r, "rest", time.Minute)
	case "waiting", "long":
		got, err = flow.Receive(r, goOn, 100*year)
	case "parent":
		got, err = flow.Spawn(r, "mail", s.mails, 1).Await()
	case "stepping":
		got, err = flow.Do(r, "pay", func(_ context.Context, key string) (string, error) { s.stall("pay"); return path.Base(key), nil })
	case "compensating":
		r.Undo("flight", func(_ context.Context, key string) error {
			s.note(fmt.Sprint("undo flight ", path.Dir(key) == first))
			return nil
		})
		r.Undo("hotel", func(context.Context, string) error { s.stall("undo hotel"); return nil })
		r.Undo("car", func(context.Context, string) error { s.note("undo car"); return nil })
		_, err = flow.Do(r, "pay", func(context.Context, string) (string, error) { return "", fleet.Permanent(errors.New("declined")) })
	case "parked":
		if s.outage {
			panic("a bug")
		}
	}
	if err != nil {
		return "", err
	}
	return flow.Do(r, "end", func(_ context.Context, key string) (string, error) {
		return strings.TrimSpace(fmt.Sprint("same keys: ", path.Dir(key) == first, " ", got)), nil
	})
}

func (s *service) awaitRows(want, query string) {
	s.t.Helper()
	compat.Await(s.t, want, func() string {
		return strings.Join(compat.Texts(s.t, s.Store().Sync().Engine(), query), " ")
	})
}

func TestRecordRuns(t *testing.T) {
	if !compat.Recording() {
		t.Skip("for make baseline")
	}
	compat.EachEngine(t, func(t *testing.T, name string) {
		ctx, db := t.Context(), compat.NewDatabase(t, name)
		s := startService(t, db, true)
		expect(t, "reply", "3 euros", must(s.prices.Call(ctx, "price/1", 3, fleet.Once("k")).Await(ctx))(t))
		must(s.exports.Send(ctx, "export/1", 0).Await(ctx))(t)
		for _, id := range []string{"sleeping", "parent", "stepping", "compensating", "parked"} {
			must(s.trips.Send(ctx, id, 2).Await(ctx))(t)
		}
		must(s.trips.Send(ctx, "long", 40).Await(ctx))(t)
		s.trips.Call(ctx, "waiting", 2)
		for _, id := range []string{"acme/1", "acme/2"} {
			must(s.mails.Send(ctx, id, 0, fleet.Once("k")).Await(ctx))(t)
		}
		s.awaitEffects("export", "mail", "mail", "pay", "price", "undo car", "undo hotel")
		s.awaitRows("long periodic/report sleeping waiting", "SELECT execution_id FROM quorate_inbox WHERE due>1000 AND parked=0 ORDER BY 1")
		s.awaitRows("parked", "SELECT execution_id FROM quorate_inbox WHERE parked=1")
		s.awaitRows("long", "SELECT DISTINCT execution_id FROM quorate_journal WHERE execution_id IN ('long','waiting')")
		db.RecordFixture(t, "runs")
	})
}

// behind is a clock that is so far behind.
type behind time.Duration

func (d behind) TimeOfDay() time.Time { return time.Now().Add(-time.Duration(d)) }

func TestKeysAndRepliesOfAReleaseStayValid(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	compat.EachFixture(t, "runs", func(t *testing.T, f compat.Fixture) {
		ctx, db := t.Context(), restore(t, f)
		eng := db.Open(t)
		const stored = `SELECT CAST(seq AS TEXT) AS line FROM quorate_inbox UNION ALL SELECT data FROM quorate_replies ORDER BY 1`
		before := compat.Texts(t, eng, stored)
		if !strings.Contains(fmt.Sprint(before), "3 euros") {
			t.Fatalf("no reply among %v", before)
		}
		sender := must(fleet.Open(ctx, func(context.Context) (engine.Engine, error) {
			return clock.Engine{Engine: db.Open(t), Own: behind(f.Age(t) - 23*time.Hour)}, nil
		}, fleet.WithLogger(slog.New(slog.DiscardHandler))))(t)
		defer sender.Close(ctx)
		mails := fleet.NewMethod[int, string](sender, "mail", fleet.Start)
		must(mails.Send(ctx, "acme/1", 0, fleet.Once("k")).Await(ctx))(t)
		expect(t, "after a repeat", fmt.Sprint(before), compat.Texts(t, eng, stored))
		must(mails.Send(ctx, "acme/1", 0, fleet.Once("other")).Await(ctx))(t)
		expect(t, "rows after a new key", fmt.Sprint(len(before)+1), len(compat.Texts(t, eng, stored)))
	})
}

func TestRunsOfAReleaseGoOn(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	compat.EachFixture(t, "runs", func(t *testing.T, f compat.Fixture) {
		ctx := t.Context()
		s := startService(t, f.Restore(t), false)
		for _, e := range must(s.Parked(ctx, 0, 10))(t) {
			check(t, s.Replay(ctx, e.Seq))
		}
		for _, id := range []string{"waiting", "long"} {
			must(flow.Send(ctx, s.trips, id, goOn, "yes").Await(ctx))(t)
		}
		s.awaitRows("periodic/report", "SELECT execution_id FROM quorate_inbox")
		for id, got := range map[string]string{"sleeping": "", "parked": "", "waiting": " yes", "long": " yes", "parent": " sent", "stepping": " pay"} {
			expect(t, id, "same keys: true"+got, must(flow.Result(ctx, s.trips, id))(t))
		}
		if _, err := flow.Result(ctx, s.trips, "compensating"); !strings.Contains(fmt.Sprint(err), "declined") {
			t.Errorf("compensating: %v", err)
		}
		s.awaitEffects("export", "mail", "mail", "mail", "pay", "undo flight true", "undo hotel")
		s.awaitRows("export/1", "SELECT id FROM executions WHERE data LIKE '%outage=true page=7%'")
		s.awaitRows("", "SELECT name FROM quorate_checkpoints")
		compat.Await(t, "true", func() string {
			s.mu.Lock()
			defer s.mu.Unlock()
			return fmt.Sprint(slices.Contains(s.effects, "report"))
		})
	})
}
