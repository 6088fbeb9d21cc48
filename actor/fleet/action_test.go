package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// An action changes all that a filter selects and that it fits, and nothing of the fleet's own.
func TestActionOnMany(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		orders := fleet.Define[order](f, "order")
		fleet.On(orders, "item", add)
		fleet.On(orders, "end", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.Finish("ended"); return nil })
		must(t, f.Pause(t.Context(), "other"))
		if _, _, err := f.Find(t.Context(), store.ListQuery{}, -1); !errors.Is(err, store.ErrInvalid) {
			t.Errorf("a negative limit: %v", err)
		}
		before, err := tables.Inbox{Store: f.Store().Sync()}.Accepted(t.Context())
		must(t, err)
		for i := range 10 {
			kind := "item"
			if i%2 == 0 {
				kind = "end"
			}
			send(t, f, fmt.Sprint("o-", i), kind, item{1})
		}
		after, err := tables.Inbox{Store: f.Store().Sync()}.Accepted(t.Context())
		must(t, err)
		if after-before != 10 {
			t.Errorf("%d events were accepted, then %d", before, after)
		}
		stop := run(t, f)
		until(t, "all are handled", func() bool {
			running, err := f.Count(t.Context(), store.ListQuery{Status: []store.Status{store.StatusRunning}})
			must(t, err)
			all, err := f.Count(t.Context(), store.ListQuery{})
			must(t, err)
			return running.N == 5 && all.N == 10
		})
		stop()

		for _, c := range []struct {
			do         fleet.Action
			fits, left int
		}{
			{fleet.ActionSuspend, 5, 10}, {fleet.ActionResume, 5, 10}, {fleet.ActionTerminate, 5, 10}, {fleet.ActionCancel, 0, 10}, {fleet.ActionDelete, 10, 0},
		} {
			found, more, err := f.Find(t.Context(), c.do.Narrow(store.ListQuery{}), 100)
			must(t, err)
			n, err := f.DoAll(t.Context(), c.do, found)
			must(t, err)
			left, err := f.Count(t.Context(), store.ListQuery{})
			must(t, err)
			if more || n != c.fits || left.N != c.left {
				t.Errorf("%s: %d changed, %d left", c.do, n, left.N)
			}
		}
		if paused, err := f.Paused(t.Context()); err != nil || len(paused) != 1 {
			t.Errorf("%v, %v", paused, err)
		}
	})
}

// Whoever deletes or replays hears that it has worked, also if answers were lost.
func TestActionsWhoseAnswersAreLost(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		link := new(wire.Wire)
		f := open(t, func(context.Context) (engine.Engine, error) {
			inner, err := sqlite.Open(":memory:")
			link.Engine = inner
			return link, err
		})
		orders := fleet.Define[order](f, "order")
		fleet.On(orders, "item", func(context.Context, *fleet.Step[order], item) error { return fleet.Permanent(errors.New("no")) })
		fleet.On(orders, "end", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.Finish("ended"); return nil })
		send(t, f, "a", "end", nil)
		send(t, f, "b", "item", item{1})
		stop := run(t, f)
		var parked []store.InboxEntry
		until(t, "both are handled", func() (done bool) {
			var err error
			parked, err = f.Parked(t.Context(), 0, 0)
			must(t, err)
			n, err := f.Count(t.Context(), store.ListQuery{Status: []store.Status{store.StatusDone}})
			must(t, err)
			return len(parked) == 1 && n.N == 1
		})
		stop()

		var lose atomic.Int32
		link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			results, err := send()
			name := stmts[0].Name
			if (name == "delete" || name == "replay") && lose.Add(-1) >= 0 {
				return nil, wire.ErrLost
			}
			return results, err
		})
		lose.Store(2)
		must(t, f.Replay(t.Context(), parked[0].Seq))
		left, err := f.Store().Inbox(t.Context(), store.InboxQuery{}).Await(t.Context())
		if err != nil || len(left) != 1 {
			t.Errorf("%d events wait: %v", len(left), err)
		}
		lose.Store(2)
		found, _, err := f.Find(t.Context(), store.ListQuery{DefinitionID: "order"}, 10)
		must(t, err)
		if n, err := f.DoAll(t.Context(), fleet.ActionDelete, found); n != 1 || err != nil {
			t.Errorf("%d deleted: %v", n, err)
		}
	})
}
