package conformance

import (
	"crypto/rand"
	"fmt"
	"net/url"
	"strings"
	"testing"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// A role that may read the tables, and nothing else, can open the store and count errors.
func TestPostgresRoleThatOnlyReads(t *testing.T) {
	address := postgrestest.Schema(t)
	eng := openPostgres(t, address)
	defer eng.Close()
	if _, err := store.New(t.Context(), eng); err != nil {
		t.Fatal(err)
	}
	schema, err := eng.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: "SELECT current_schema()::text AS s"}})
	if err != nil {
		t.Fatal(err)
	}
	name, _ := schema[0].Row(0)[0].Text()
	role := "quorate_reader_" + strings.ToLower(rand.Text()[:12])
	run := func(statements ...string) {
		t.Helper()
		var stmts []engine.Statement
		for _, sql := range statements {
			stmts = append(stmts, engine.Statement{SQL: sql})
		}
		if _, err := eng.Exec(t.Context(), stmts); err != nil {
			t.Fatal(err)
		}
	}
	run(fmt.Sprintf("CREATE ROLE %s LOGIN PASSWORD 'reader'", role),
		fmt.Sprintf("GRANT USAGE ON SCHEMA %s TO %s", name, role), fmt.Sprintf("GRANT SELECT ON ALL TABLES IN SCHEMA %s TO %s", name, role))
	defer run("DROP OWNED BY "+role, "DROP ROLE "+role)

	u, err := url.Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	u.User = url.UserPassword(role, "reader")
	reader := openPostgres(t, u.String())
	defer reader.Close()
	s, err := store.New(t.Context(), reader, store.WithMustExist())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.Errors(t.Context(), store.ListQuery{}); err != nil {
		t.Error(err)
	}
}
