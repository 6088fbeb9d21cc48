//go:build extra

package erasure_test

import (
	"log/slog"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestAnErasureSaysOnceThatStatisticsKeepSamples(t *testing.T) {
	ctx := t.Context()
	eng, err := postgres.Open(ctx, postgrestest.Schema(t))
	must(t, err)
	t.Cleanup(func() { must(t, eng.Close()) })
	var log strings.Builder
	f := open(t, eng, fleet.WithLogger(slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelWarn}))))
	ids := []string{"ann", "bob", "cat", "dan", "eve", "fay"}
	for _, id := range ids {
		x := store.NewExecution("customer")
		x.ID = id
		_, err := f.Store().Commit(ctx, &store.Commit{Execution: x}).Await(ctx)
		must(t, err)
	}
	erase := func(id string, wantWarnings int) {
		t.Helper()
		erased, err := f.Erase(ctx, id)
		must(t, err)
		if n := strings.Count(log.String(), "pg_stats"); erased.Executions != 1 || n != wantWarnings {
			t.Fatalf("erased %+v of %s, with %d warnings, want %d:\n%s", erased, id, n, wantWarnings, &log)
		}
	}
	isSampled := func(id string) bool {
		return count(t, f, `pg_stats WHERE schemaname=current_schema() AND tablename='executions' AND histogram_bounds::text LIKE '%`+id+`%'`) > 0
	}
	erase("ann", 0)

	must(t, eng.Define(ctx, []string{"ANALYZE executions"}))
	erase("bob", 1)
	erase("cat", 1)
	if !isSampled("bob") {
		t.Fatal("the statistics have kept nothing")
	}
	_, advice, _ := strings.Cut(log.String(), `run="`)
	advice, _, _ = strings.Cut(advice, `"`)
	must(t, eng.Define(ctx, []string{advice}))
	if isSampled("bob") {
		t.Errorf("%s has left the samples", advice)
	}
}
