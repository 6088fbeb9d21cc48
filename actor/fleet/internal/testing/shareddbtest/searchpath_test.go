//go:build extra

package shareddbtest

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// Whoever has migrated in one schema and opens the fleet on another must not
// only be told to migrate, since that would make a second set of tables.
func TestMissingTablesPointToTheSearchPath(t *testing.T) {
	f, err := fleet.Open(t.Context(), postgres.Server(postgrestest.Schema(t)), fleet.WithoutMigration())
	if err == nil {
		must(t, f.Close(t.Context()))
		t.Fatal("the fleet has opened without its tables")
	}
	if !errors.Is(err, store.ErrSchema) {
		t.Errorf("the error is %v, want ErrSchema", err)
	}
	for _, want := range []string{"search_path", "USAGE", "quorate migrate"} {
		if !strings.Contains(err.Error(), want) {
			t.Errorf("the error %q does not name %s", err, want)
		}
	}
}

func TestTheViewsNeedNoSearchPath(t *testing.T) {
	db := compat.NewDatabase(t, compat.Postgres)
	s := openService(t, db.Address)
	s.text(`quorate_send('echo','a','17')`)
	s.text(`quorate_send('other','b','18')`)
	s.start()
	s.await("a done, b queued", jobStates)

	reader := withPath(t, db, "pg_catalog").Open(t)
	schema := pathOf(t, db)
	got := compat.Texts(t, reader,
		"SELECT concat_ws(' ',j->>'id',j->>'input',j->>'result') FROM "+schema+".quorate_jobs v,to_jsonb(v) j ORDER BY 1",
		"SELECT definition FROM "+schema+".quorate_demand WHERE executions=1")
	if want := []string{"a 17 17", "b 18", "other"}; !slices.Equal(got, want) {
		t.Errorf("the views have %q, want %q", got, want)
	}
}
