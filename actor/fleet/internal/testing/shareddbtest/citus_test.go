//go:build extra

package shareddbtest

import (
	"errors"
	"log/slog"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// openWithCitusCatalog returns a service where a plain table stands in for the catalog of Citus, and its address.
// It has a database of its own, since the real catalog would hide that table, and get the test's rows.
func openWithCitusCatalog(t *testing.T) (s *service, address string) {
	address = postgrestest.Database(t)
	s = openService(t, address)
	if s.text("to_regclass('pg_dist_partition')") != "" {
		t.Skip("new databases of this server have the real Citus")
	}
	s.exec(`CREATE TABLE pg_dist_partition(logicalrelid regclass,partmethod "char",colocationid integer,repmodel "char")`)
	return s, address
}

func TestOpenRefusesTablesThatCitusHasSpread(t *testing.T) {
	s, address := openWithCitusCatalog(t)
	for _, c := range []struct {
		name, row, refused string
	}{
		{"distributed", `'executions','h',1,'s'`, "executions"},
		{"reference", `'quorate_sent','n',2,'t'`, "quorate_sent"},
		{"single shard", `'quorate_inbox','n',3,'s'`, "quorate_inbox"},
		{"on the coordinator", `'quorate_inbox','n',0,'s'`, ""},
		{"the application's", `'notes','h',1,'s'`, ""},
	} {
		s.exec("DELETE FROM pg_dist_partition; INSERT INTO pg_dist_partition VALUES(" + c.row + ")")
		f, err := fleet.Open(s.ctx, postgres.Server(address))
		if err == nil {
			must(t, f.Close(s.ctx))
		}
		isRefused := errors.Is(err, store.ErrSchema) && strings.Contains(err.Error(), "replicated "+c.refused+",")
		if c.refused == "" && err != nil || c.refused != "" && !isRefused {
			t.Errorf("%s: %v", c.name, err)
		}
	}
}

// The beginnings of the two warnings.
const (
	commitsApart  = "Citus commits"
	managesTables = "Citus manages"
)

func opensWithWarning(t *testing.T, address, warning string) bool {
	t.Helper()
	var log strings.Builder
	s, err := store.Open(t.Context(), postgres.Server(address), store.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
	must(t, err)
	must(t, s.Close())
	return strings.Contains(log.String(), warning)
}

func TestOpenWarnsOnlyOfTablesThatCitusCommitsApart(t *testing.T) {
	s, address := openWithCitusCatalog(t)
	for _, c := range []struct {
		name, row string
		warns     bool
	}{
		{"distributed", `'notes','h',1,'s'`, true},
		{"single shard", `'notes','n',3,'s'`, true},
		{"reference", `'notes','n',2,'t'`, false},
		{"on the coordinator", `'notes','n',0,'s'`, false},
	} {
		s.exec("DELETE FROM pg_dist_partition; INSERT INTO pg_dist_partition VALUES(" + c.row + ")")
		if warns := opensWithWarning(t, address, commitsApart); warns != c.warns {
			t.Errorf("%s: the warning is %t", c.name, warns)
		}
	}
}

func TestOpenWarnsUnlessAllOfTheManualsSetupIsAtWork(t *testing.T) {
	s, address := openWithCitusCatalog(t)
	s.exec("INSERT INTO pg_dist_partition VALUES('notes','h',1,'s')")
	s.exec(`CREATE FUNCTION citus_add_local_table_to_metadata(t regclass) RETURNS void LANGUAGE sql AS
		$$INSERT INTO pg_dist_partition VALUES(t,'n',0,'s')$$`)
	for _, damage := range []string{
		"DROP TRIGGER quorate_commit_in_two_phases ON executions",
		"ALTER TABLE quorate_inbox DISABLE TRIGGER quorate_commit_in_two_phases",
		"DELETE FROM pg_dist_partition WHERE logicalrelid='quorate_two_phase'::regclass",
	} {
		s.commitInTwoPhases()
		if opensWithWarning(t, address, "Citus") {
			t.Error("Open warns in spite of the setup")
		}
		s.exec(damage)
		if !opensWithWarning(t, address, commitsApart) {
			t.Errorf("Open is silent after %s", damage)
		}
		s.exec("DROP TABLE quorate_two_phase; DROP FUNCTION quorate_two_phase CASCADE")
	}
}
