//go:build extra

package tables_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestARunWhoseOwnSQLIsRefusedReadsAsRetrying(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		w := newWorld(t, eng)
		booking := flow.Define(w.f, "booking", func(r *flow.Run, _ string) (string, error) {
			if _, err := flow.Do(r, "first", func(context.Context, string) (int, error) { return 0, nil }); err != nil {
				return "", err
			}
			r.Exec("book", `INSERT INTO ledger(what) VALUES('row')`)
			return "", flow.Sleep(r, "rest", time.Hour)
		}, fleet.WithMaxAttempts(200), fleet.WithRetryPause(10*time.Second))
		w.run()
		_, err := booking.Send(w.ctx, "x", "").Await(w.ctx)
		w.ok(err)
		inView := func(condition string) func() bool {
			return func() bool {
				return slices.Equal(w.column(`SELECT id AS id FROM quorate_jobs WHERE `+condition), []string{"x"})
			}
		}
		standing := func() selection.Standing {
			q := selection.Executions{ListQuery: store.ListQuery{DefinitionID: "booking"}}
			page, err := q.List(w.ctx, w.op)
			w.ok(err)
			all, err := selection.Standings(w.ctx, w.op, page.Items)
			w.ok(err)
			return all["x"]
		}
		harness.Until(t, "the refusal", func() bool { return harness.Count(t, w.op, `quorate_inbox WHERE attempts>0`) == 1 })
		if !inView(`state='retrying' AND error LIKE '%ledger%'`)() {
			t.Errorf("the view has %q", w.column(`SELECT state||' '||coalesce(error,'') AS x FROM quorate_jobs`))
		}
		if s := standing(); s.String() != "retrying" || !strings.Contains(s.At.Error, "ledger") {
			t.Errorf("a list has %+v", s)
		}
		for _, definition := range []string{"", "booking"} {
			if n := w.change(fleet.ActionTerminate, selection.Executions{ListQuery: store.ListQuery{DefinitionID: definition}}.At("", "retrying")); n != 0 {
				t.Errorf("a filter has terminated %d", n)
			}
		}

		w.ok(eng.Define(w.ctx, []string{`CREATE TABLE ledger(what TEXT)`}))
		harness.Until(t, "the next attempt", inView(`state='running' AND error IS NULL`))
		harness.Until(t, "the rest", func() bool { return standing().At.Step == "rest" })
		if s := standing(); s.String() != "running" || s.At.Error != "" {
			t.Errorf("afterwards a list has %+v", s)
		}
	})
}
