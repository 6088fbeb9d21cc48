//go:build !race

// The race detector makes SQLite many times slower.

package sqlite_test

import (
	"errors"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// TestDocumentsOfTheLargestSizeWorkEverywhere has states and commits at the store's
// default limits, 16 and 32 MiB, in everything that the store does with them, and in what
// others may ask of SQLite's JSON functions.
func TestDocumentsOfTheLargestSizeWorkEverywhere(t *testing.T) {
	testkit.LongOnly(t)
	ctx := t.Context()
	s, err := store.Open(ctx, sqlite.File(filepath.Join(t.TempDir(), "q.db"), sqlite.WithDurability(sqlite.Normal)))
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	must(err)
	defer func() { must(s.Close()) }()

	ids := []string{"a", "b"}
	large := `"` + strings.Repeat("x", 16<<20-4096) + `"`
	payload, err := store.NewEvent("report", map[string]string{"text": strings.Repeat("x", 15<<20)})
	must(err)
	for _, id := range ids {
		e := store.NewExecution("import")
		e.ID = id
		e.Context, err = store.ParseObject(`{"rows":` + large + `}`)
		must(err)
		_, err = s.Commit(ctx, &store.Commit{Execution: e, Emits: []store.Emit{{Event: payload}}})
		must(err)
	}
	_, err = s.Update(ctx, "a", func(c *store.Commit) error { c.Execution.Status = store.StatusDone; return nil })
	must(err)
	// Another program writes a row, so a trigger looks into its JSON.
	_, err = s.Engine().Exec(ctx, []engine.Statement{{SQL: "UPDATE executions SET version=version+1, data=json_set(data,'$.status','FAILED') WHERE id='b'"}})
	must(err)

	var wg sync.WaitGroup
	for _, q := range []store.ListQuery{
		{}, {RootsOnly: true}, {Status: []store.Status{store.StatusPending, store.StatusDone, store.StatusFailed}, RootsOnly: true},
	} {
		wg.Go(func() {
			page, err := s.List(ctx, q)
			if err != nil || len(page.Items) != len(ids) {
				t.Errorf("list %+v: %d rows, %v", q, len(page.Items), err)
			}
		})
	}
	wg.Wait()
	field := func(name string) string {
		return "CASE WHEN json_valid(data) THEN json_extract(data,'$." + name + "') END"
	}
	branch := "SELECT * FROM (SELECT id,data FROM executions WHERE (" + field("parent_id") + ") IS NULL ORDER BY id LIMIT 100) b"
	for _, sql := range []string{
		// Sorting carries the whole documents.
		"SELECT id," + field("outcome") + "," + field("active_path") + "," + field("parent_id") + " FROM (" + branch + " UNION ALL " + branch + ") p ORDER BY id LIMIT 100",
		"SELECT id,json_valid(data),json_extract(data,'$.status'),json_type(data,'$.context') FROM executions ORDER BY json_extract(data,'$.status'),id DESC",
	} {
		_, err := s.Engine().Query(ctx, engine.Linearizable, []engine.Statement{{SQL: sql}})
		must(err)
	}
	if _, err = s.LoadMany(ctx, ids...); err != nil && !errors.Is(err, engine.ErrTooLarge) {
		t.Error(err)
	}
	e, err := s.Load(ctx, "b")
	must(err)
	if e.Status != store.StatusFailed {
		t.Errorf("status %s", e.Status)
	}
}
