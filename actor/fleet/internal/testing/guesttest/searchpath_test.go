package guesttest

import (
	"errors"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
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
