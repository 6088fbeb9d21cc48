//go:build extra

package jobstest

import (
	"context"
	"errors"
	"fmt"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// A service that does the same each day has no more rows in its third month than in its second.
func TestNinetyDays(t *testing.T) {
	testkit.LongOnly(t)
	on := testkit.Size(inMemory, everywhere)
	on(t, func(t *testing.T, eng engine.Engine) {
		const day = 24 * time.Hour
		tables := tablesOf(t, eng)
		mean := [3]map[string]float64{{}, {}, {}} // rows, by month and table
		ticks := 0
		for n := range 90 {
			f := open(t, eng)
			soakDay(t, f, n, &ticks)
			for _, table := range tables {
				mean[n/30][table] += float64(count(t, f, table)) / 30
			}
			must(t, f.Close(t.Context()))
			time.Sleep(time.Until(time.Now().Truncate(day).Add(day)))
		}
		for _, table := range tables {
			// A failing cluster may put a sweep off by days, which raises a month's peak but hardly its mean.
			// What leaves one row a day raises the mean by 30.
			if second, third := mean[1][table], mean[2][table]; third > second+second/10+15 {
				t.Errorf("%s grows: %.0f, %.0f and %.0f rows on average in the three months", table, mean[0][table], second, third)
			}
		}
		for _, table := range strings.Fields("executions trace quorate_inbox quorate_sent quorate_replies quorate_journal quorate_labels quorate_children quorate_permits") {
			if mean[2][table] == 0 {
				t.Errorf("%s was not used", table)
			}
		}
		if ticks < 89 {
			t.Errorf("%d ticks", ticks)
		}
	})
}

// soakDay runs a process for a day's work.
func soakDay(t *testing.T, f *fleet.Fleet, n int, ticks *int) {
	ctx, keep := t.Context(), fleet.WithRetention(60*time.Hour, 7*24*time.Hour)
	mails := fleet.Job(f, "mail", func(ctx context.Context, n int) (int, error) {
		return fleet.Memo(ctx, "text", func(context.Context, string) (int, error) { return n, nil })
	}, keep, fleet.WithLimit(fleet.Limit{Running: 2, Rate: 100, By: path.Dir}))
	parts := fleet.Job(f, "part", func(context.Context, int) (string, error) { return strings.Repeat("x", 40_000), nil }, keep)
	orders := flow.Define(f, "order", func(r *flow.Run, fails bool) (int, error) {
		if _, err := flow.All(flow.Spawn(r, "part", parts, 1), flow.Spawn(r, "part", parts, 2)); err != nil {
			return 0, err
		}
		if err := flow.Sleep(r, "wait", 36*time.Hour); err != nil || !fails {
			return 1, err
		}
		return 0, errors.New("declined")
	}, keep)
	carts := fleet.Define[struct{}](f, "cart", keep, fleet.WithTrace())
	fleet.On(carts, "open", func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
		s.Label("day", fmt.Sprint(n))
		s.After("expire", 30*time.Hour)
		for range 3 {
			s.Spawn("item", nil)
		}
		return nil
	})
	fleet.OnChild(carts, "item", func(context.Context, *fleet.Step[struct{}], fleet.Child) error { return nil })
	fleet.OnTimer(carts, "expire", func(_ context.Context, s *fleet.Step[struct{}]) error { s.Finish("expired"); return nil })
	fleet.On(fleet.Define[struct{}](f, "item", keep), fleet.Start, func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
		s.Result(map[string]string{"list": strings.Repeat("x", 20_000)}) // too much for its parent's row
		s.Finish("packed")
		return nil
	})
	fleet.Periodic(f, "report", "@every 12h", func(context.Context, time.Time) error { *ticks++; return nil })
	defer run(t, f)()

	for i := range 5 {
		surely(t, func() error {
			_, err := mails.Call(ctx, fmt.Sprintf("tenant-%d-%d/1", n, i), i, fleet.Once("k")).Await(ctx)
			return err
		})
	}
	for _, fails := range []bool{false, true} {
		surely(t, func() error {
			_, err := orders.Send(ctx, fmt.Sprint("order/", n, fails), fails, fleet.Once("k")).Await(ctx)
			return err
		})
	}
	surely(t, func() error {
		_, err := f.Send(ctx, "cart", fmt.Sprint("cart/", n), "open", nil).Await(ctx)
		return err
	})
	time.Sleep(25 * time.Second)
}

func tablesOf(t *testing.T, eng engine.Engine) (names []string) {
	must(t, store.Migrate(t.Context(), eng))
	sql := `SELECT name FROM sqlite_master WHERE type='table'`
	if eng.Traits().Dialect == engine.PostgreSQL {
		sql = `SELECT tablename::text FROM pg_tables WHERE schemaname=current_schema()`
	}
	results, err := eng.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: sql}})
	must(t, err)
	for i := range results[0].Len() {
		name, _ := results[0].Row(i)[0].Text()
		names = append(names, name)
	}
	return names
}
