package actor

import (
	"fmt"
	"testing"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// PostgreSQL plans the first five runs of a prepared statement in any case.
func TestPostgresKeepsThePlansOfLists(t *testing.T) {
	testkit.Slow(t)
	ctx := t.Context()
	eng, err := postgres.Server(postgrestest.Schema(t), postgres.WithMaxConns(1))(ctx)
	if err != nil {
		t.Fatal(err)
	}
	defer eng.Close()
	s := newStore(t, eng)
	defer mustClose(t, s)
	const sorted, runs = "email desc", 20
	members := RecordsOf[member](s, "member")
	if err := members.EnsureIndex(ctx, sorted); err != nil {
		t.Fatal(err)
	}
	insertMembers(t, eng, 2000)
	if err := eng.Define(ctx, []string{`ANALYZE executions,quorate_sorted_keys`}); err != nil {
		t.Fatal(err)
	}
	for i := range runs {
		byKey := members.Where(sorted)
		byKey.From, byKey.Before = fmt.Sprint(i), fmt.Sprint(i, "0")
		await(t, members.List(ctx, byKey))
		await(t, members.List(ctx, store.ListQuery{IDPrefix: fmt.Sprint("member/", 100+i)}))
	}
	rows, err := query.Rows(ctx, s.Sync(), "", `SELECT generic_plans AS reused FROM pg_prepared_statements WHERE statement LIKE ?`, engine.Text("% AS summary,%"))
	if err != nil || len(rows) != 2 {
		t.Fatalf("found %d statements of lists: %v", len(rows), err)
	}
	for _, row := range rows {
		if reused := row.Int(0); reused != runs-5 {
			t.Errorf("%d of %d lists have reused a plan", reused, runs)
		}
	}
}
