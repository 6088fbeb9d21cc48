package postgres

import (
	"context"
	"crypto/rand"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// besideApplication returns the URL of an application's schema with the table t, and the name of an empty one.
func besideApplication(t *testing.T) (url, name string) {
	url, name = schema(t), `Own "place", `+rand.Text()
	e, quoted := open(t, url), pgx.Identifier{name}.Sanitize()
	must(t, e.Define(t.Context(), []string{"CREATE SCHEMA " + quoted}))
	t.Cleanup(func() { must(t, e.Define(context.Background(), []string{"DROP SCHEMA " + quoted + " CASCADE"})) })
	return url, name
}

func TestWithSchemaPutsTablesThereAndKeepsThePath(t *testing.T) {
	like := func(t *testing.T, url, name string, setsPath bool) engine.Engine {
		config, err := pgxpool.ParseConfig(url)
		must(t, err)
		if setsPath {
			path, _ := exec(t, open(t, url), engine.Statement{SQL: "SELECT current_setting('search_path')", Returning: true})[0].Row(0)[0].Text()
			config.AfterConnect = func(ctx context.Context, c *pgx.Conn) error {
				_, err := c.Exec(ctx, "SET search_path="+path)
				return err
			}
		}
		e, _ := openLikeConfig(t, config, WithSchema(name))
		return e
	}
	for way, connect := range map[string]func(t *testing.T, url, name string) engine.Engine{
		"URL":          func(t *testing.T, url, name string) engine.Engine { return open(t, url, WithSchema(name)) },
		"Like":         func(t *testing.T, url, name string) engine.Engine { return like(t, url, name, false) },
		"AfterConnect": func(t *testing.T, url, name string) engine.Engine { return like(t, url, name, true) },
		"PgBouncer": func(t *testing.T, url, name string) engine.Engine {
			return open(t, pgcluster.NewBouncer(t, url).URL, WithSchema(name))
		},
	} {
		t.Run(way, func(t *testing.T) {
			url, name := besideApplication(t)
			must(t, connect(t, url, name).Define(t.Context(), []string{"CREATE TABLE quorate_inbox(seq BIGINT)"}))
			e := connect(t, url, name)
			exec(t, e, put("of the application", 1))
			found, err := e.Query(t.Context(), engine.Linearizable, []engine.Statement{st("SELECT 1 FROM pg_tables WHERE schemaname::text=? AND tablename='quorate_inbox'", name)})
			must(t, err)
			if found[0].Len() != 1 {
				t.Error("the table is elsewhere")
			}
		})
	}
}

func TestWithSchemaNeverLeadsToOtherTables(t *testing.T) {
	url, name := besideApplication(t)
	refuses := func(name, text string, kind error) {
		t.Helper()
		_, err := Open(t.Context(), url, WithSchema(name))
		testkit.WantErr(t, err, kind)
		if !strings.Contains(err.Error(), text) {
			t.Error(err)
		}
	}
	refuses(strings.Repeat("a", 64), "63 bytes", engine.ErrInvalid)
	refuses(name+"?", "does not exist", engine.ErrSchema)
	must(t, open(t, url).Define(t.Context(), []string{"CREATE TABLE quorate_inbox(seq BIGINT)"}))
	refuses(name, "leads to those in", engine.ErrSchema)
}
