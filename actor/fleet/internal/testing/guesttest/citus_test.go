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

// A plain table stands in for the catalog of Citus.
func TestOpenRefusesTablesThatCitusHasSpread(t *testing.T) {
	url := postgrestest.Schema(t)
	s := openService(t, url)
	_, err := s.pool.Exec(s.ctx, `CREATE TABLE pg_dist_partition(logicalrelid regclass,partmethod "char",colocationid integer,repmodel "char")`)
	must(t, err)
	for _, c := range []struct {
		name, row, refused string
	}{
		{"distributed", `'executions','h',1,'s'`, "executions"},
		{"reference", `'quorate_sent','n',2,'t'`, "quorate_sent"},
		{"single shard", `'quorate_inbox','n',3,'s'`, "quorate_inbox"},
		{"on the coordinator", `'quorate_inbox','n',0,'s'`, ""},
		{"the application's", `'notes','h',1,'s'`, ""},
	} {
		_, err := s.pool.Exec(s.ctx, "DELETE FROM pg_dist_partition; INSERT INTO pg_dist_partition VALUES("+c.row+")")
		must(t, err)
		f, err := fleet.Open(s.ctx, postgres.Server(url))
		if err == nil {
			must(t, f.Close(s.ctx))
		}
		isRefused := errors.Is(err, store.ErrSchema) && strings.Contains(err.Error(), "replicated "+c.refused+",")
		if c.refused == "" && err != nil || c.refused != "" && !isRefused {
			t.Errorf("%s: %v", c.name, err)
		}
	}
}
