package postgres

import (
	"context"
	"crypto/rand"
	"errors"
	"net/url"
	"strings"
	"testing"

	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// Objects that another role creates in the schema are not taken for ours, nor for
// PostgreSQL's.
func TestWhatOthersPlantedInTheSchemaIsRefused(t *testing.T) {
	for what, planted := range map[string]string{
		"a function of ours":     "CREATE FUNCTION quorate_json(data varchar,field text) RETURNS text LANGUAGE sql AS 'SELECT data'",
		"a function of postgres": "CREATE FUNCTION replace(varchar,varchar,varchar) RETURNS text LANGUAGE sql AS 'SELECT $1::text'",
		"a table":                "CREATE TABLE executions(id TEXT)",
		"an index":               "CREATE TABLE other(id TEXT)\nCREATE INDEX quorate_ws_events_id ON other(id)",
		"an operator":            "CREATE OPERATOR =(LEFTARG=text,RIGHTARG=text,FUNCTION=pg_catalog.texteq)",
		"a trap for the search": "CREATE FUNCTION trap(name,name) RETURNS boolean LANGUAGE plpgsql AS 'BEGIN RAISE EXCEPTION $$it ran$$; END'\n" +
			"CREATE OPERATOR ~~(LEFTARG=name,RIGHTARG=name,FUNCTION=trap)",
	} {
		t.Run(what, func(t *testing.T) {
			target := postgrestest.Schema(t)
			e := open(t, target)
			role := "quorate_stranger_" + strings.ToLower(rand.Text()[:12])
			exec(t, e, st("CREATE ROLE "+role))
			t.Cleanup(func() {
				if _, err := e.Exec(context.Background(), []engine.Statement{st("DROP OWNED BY " + role), st("DROP ROLE " + role)}); err != nil {
					t.Error(err)
				}
			})
			res, err := e.Query(t.Context(), engine.Linearizable, []engine.Statement{st("SELECT current_schema()::text AS s")})
			if err != nil {
				t.Fatal(err)
			}
			name, _ := res[0].Row(0)[0].Text()
			stmts := []engine.Statement{st("GRANT USAGE,CREATE ON SCHEMA " + name + " TO PUBLIC"), st("SET LOCAL ROLE " + role)}
			for sql := range strings.Lines(planted) {
				stmts = append(stmts, st(sql))
			}
			exec(t, e, stmts...)

			_, err = Open(t.Context(), target)
			if !errors.Is(err, ErrForeignOwner) || !strings.Contains(err.Error(), role) {
				t.Errorf("got %v, want the name of the owner", err)
			}
			if err := e.Define(t.Context(), []string{"CREATE TABLE IF NOT EXISTS quorate_x(a TEXT)"}); !errors.Is(err, ErrForeignOwner) {
				t.Errorf("Define: got %v", err)
			}
			open(t, target+"&trusted_owners=nobody,"+role)
			trusting, err := Open(t.Context(), target, WithTrustedOwners("nobody", role))
			if err != nil {
				t.Errorf("trusted by name: %v", err)
			} else if err := trusting.Close(); err != nil {
				t.Error(err)
			}
		})
	}
}

// A schema with the name of a role comes first for it, whoever made it.
func TestASchemaThatOthersNamedLikeUsIsRefused(t *testing.T) {
	target, err := url.Parse(postgrestest.Schema(t))
	if err != nil {
		t.Fatal(err)
	}
	e := open(t, target.String())
	unique := strings.ToLower(rand.Text()[:12])
	role, stranger := "quorate_app_"+unique, "quorate_stranger_"+unique
	exec(t, e, st("CREATE ROLE "+role+" LOGIN PASSWORD 'a-long-word'"), st("CREATE ROLE "+stranger))
	t.Cleanup(func() {
		if _, err := e.Exec(context.Background(), []engine.Statement{st("DROP SCHEMA " + role + " CASCADE"), st("DROP ROLE " + role), st("DROP ROLE " + stranger)}); err != nil {
			t.Error(err)
		}
	})
	exec(t, e, st("CREATE SCHEMA "+role+" AUTHORIZATION "+stranger), st("GRANT USAGE ON SCHEMA "+role+" TO PUBLIC"))
	target.User, target.RawQuery = url.UserPassword(role, "a-long-word"), ""
	if _, err := Open(t.Context(), target.String()); !errors.Is(err, ErrForeignOwner) || !strings.Contains(err.Error(), stranger) {
		t.Errorf("got %v, want the name of the owner", err)
	}
	exec(t, e, st("ALTER SCHEMA "+role+" OWNER TO "+role))
	own, err := Open(t.Context(), target.String())
	if err != nil {
		t.Fatalf("its own schema: %v", err)
	}
	if err := own.Close(); err != nil {
		t.Error(err)
	}
}
