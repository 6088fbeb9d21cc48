package client_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// These tests send the application's statements to rqlite and to embedded SQLite, and compare the results.

var filesSchema = []string{
	`CREATE TABLE files(id INTEGER PRIMARY KEY, name TEXT, size BIGINT, share REAL, price DECIMAL(10,2), shared BOOLEAN,
		body BLOB, digest BLOB(16), owner UUID, code BINARY(2), tag CHAR(4), meta JSON, loose, at DATETIME)`,
	`INSERT INTO files VALUES
		(1, 'a; -- b', 9223372036854775807, 1, 9.99, 1, x'00ff', x'deadbeef', x'80', x'6162', x'ff', '{"a":[1,2]}', x'ff00', '2026-01-31 09:00:00'),
		(2, '<é😀>'||char(65533,8232,10), -9007199254740993, 0.1, 10, 0, 'test', x'', 'abcd', NULL, 'AP8=', '"\ufffd"', 'text', 86400),
		(3, '', 'large', 1e300, NULL, NULL, 7, NULL, NULL, NULL, NULL, NULL, 2.5, 'soon')`,
	`CREATE VIEW digests AS SELECT id, digest FROM files`,
}

// layouts are the ways in which a statement may stand in a file.
var layouts = []string{
	"%s",
	"%s;",
	"\n\t%s\n;\n\n",
	"-- name: Files :many\n%s;\n",
	"%s; -- that's all; really",
	"%s -- no semicolon",
	"/* first; */ %s; /* last */\n",
	"\ufeff%s;\r\n-- SELECT 2;\r\n",
	"%s;;",
}

var validQueries = []engine.Statement{
	{SQL: "SELECT id, name, size, share, price, shared FROM files"},
	{SQL: "SELECT body, digest, owner, code, tag, meta FROM files"},
	{SQL: "SELECT * FROM digests"},
	{SQL: "SELECT (SELECT digest FROM files WHERE id=1) AS d"},
	{SQL: "SELECT hex(loose), hex(substr(body,1,2)), +at FROM files"},
	{SQL: "SELECT loose FROM files WHERE id>1"},
	{SQL: "SELECT * FROM files WHERE id=0"},
	{SQL: "select\n  count(*), -- rows;\n  avg(id), total(id), group_concat(id, ';')\nfrom files"},
	{SQL: "SELECT id AS \"a;b\", id AS [c;d], id AS `e;f`, id, id FROM files"},
	{SQL: "SELECT 'returning ', 'explain ', 'it''s;', 'a'||char(0)||'b', NULL, 1.0, -0.5, 1e21"},
	{SQL: "SELECT date('2026-01-31','+1 day'), typeof(random()), date('now') IS NOT NULL"},
	{SQL: "SELECT meta->>'$.a[1]', meta->'$.a' FROM files WHERE id=1"},
	{SQL: "SELECT id, sum(id) OVER (ORDER BY id) FROM files"},
	{SQL: "WITH RECURSIVE r(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM r WHERE i<3) SELECT i FROM r"},
	{SQL: "VALUES (1,'a'), (2.5,NULL)"},
	{SQL: "PRAGMA table_info(files)"},
	{SQL: "SELECT id FROM files WHERE body=?", Args: []engine.Value{engine.Blob("\x00\xff")}},
	{SQL: "SELECT id FROM files WHERE digest=?", Args: []engine.Value{engine.Blob("")}},
	{SQL: "SELECT ?, ?", Args: []engine.Value{engine.Float(2), engine.Null()}},
	testkit.Statement("SELECT ?2, ?1, ?2", 1, "b"),
	testkit.Statement("SELECT $1, $2, $1", 1, "b"),
	testkit.Statement("SELECT :id, @name, :id", 1, "b"),
	testkit.Statement("SELECT value FROM json_each(?)", `[1,"a",null]`),
}

// refusedQueries has a part of the error message for each query that both engines refuse.
var refusedQueries = map[string]string{
	"/* nothing */":               "empty statement",
	"SELECT 1 y x":                `near "x": syntax error`,
	"SELECT * FROM missing":       "no such table: missing",
	"SELECT ?":                    "not enough args",
	"SELECT 1; SELECT 2":          "more than one statement",
	"DELETE FROM files":           "attempt to change database",
	"DELETE FROM files; SELECT 1": "more than one statement",
	"begin":                       "transaction",
	"SAVEPOINT s":                 "transaction",
}

// corruptedQueries return bytes that rqlite replaces.
var corruptedQueries = []string{
	"SELECT loose FROM files",
	"SELECT max(digest) FROM files",
	"SELECT coalesce(body, x'') FROM files",
	`SELECT '\'||x'e9'`,
}

// convertedQueries are the documented differences, which an answer does not reveal.
var convertedQueries = map[string][]engine.Value{
	"SELECT at FROM files": testkit.Values("2026-01-31T09:00:00Z", "1970-01-02T00:00:00Z", "0001-01-01T00:00:00Z"),
	"SELECT x'6162'":       testkit.Values("ab"),
	"VALUES (1), (2.0)":    testkit.Values(1, 2),
}

var validWrites = []engine.Statement{
	{SQL: "UPDATE files SET size=size-1 WHERE id=1"},
	{SQL: "UPDATE files SET size=size-1 WHERE id<3 RETURNING size, hex(body), name, meta", Returning: true},
}

func inLayout(layout string, st engine.Statement) []engine.Statement {
	st.SQL = fmt.Sprintf(layout, st.SQL)
	return []engine.Statement{st}
}

func haveSameRows(a, b engine.Result) bool {
	return slices.Equal(a.Columns, b.Columns) && slices.Equal(a.Values, b.Values)
}

func compareQueries(t *testing.T, e *client.Engine) {
	ctx := t.Context()
	db, err := sqlite.Open(":memory:")
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if err := errors.Join(db.Define(ctx, filesSchema), e.Define(ctx, filesSchema)); err != nil {
		t.Fatal(err)
	}
	for _, layout := range layouts {
		for _, st := range validQueries {
			stmts := inLayout(layout, st)
			got, err := e.Query(ctx, engine.Linearizable, stmts)
			want, embeddedErr := db.Query(ctx, engine.Linearizable, stmts)
			if err != nil || embeddedErr != nil || !haveSameRows(got[0], want[0]) {
				t.Errorf("%q: %v, %v; on SQLite %v, %v", stmts[0].SQL, got, err, want, embeddedErr)
			}
		}
		for _, st := range validWrites {
			stmts := inLayout(layout, st)
			got, err := e.Exec(ctx, stmts)
			want, embeddedErr := db.Exec(ctx, stmts)
			if err != nil || embeddedErr != nil || !haveSameRows(got[0], want[0]) {
				t.Errorf("%q: %v, %v; on SQLite %v, %v", stmts[0].SQL, got, err, want, embeddedErr)
			} else if !st.Returning && got[0].RowsAffected != want[0].RowsAffected {
				t.Errorf("%q has changed %d rows, on SQLite %d", stmts[0].SQL, got[0].RowsAffected, want[0].RowsAffected)
			}
		}
		for sql, message := range refusedQueries {
			stmts := inLayout(layout, engine.Statement{SQL: sql})
			_, err := e.Query(ctx, engine.Linearizable, stmts)
			_, embeddedErr := db.Query(ctx, engine.Linearizable, stmts)
			refused, ok := errors.AsType[*engine.StatementError](err)
			if !ok || !strings.Contains(refused.Message, message) || embeddedErr == nil {
				t.Errorf("%q: %v, want %q; on SQLite %v", stmts[0].SQL, err, message, embeddedErr)
			}
		}
	}
	afterPragma, err := e.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: "PRAGMA cache_size=-4000; SELECT 2 AS n"}})
	if err != nil || !slices.Equal(afterPragma[0].Values, testkit.Values(2)) {
		t.Errorf("a query after a pragma: %v, %v", afterPragma, err)
	}
	for _, sql := range corruptedQueries {
		stmts := []engine.Statement{{SQL: sql}}
		got, err := e.Query(ctx, engine.Linearizable, stmts)
		if lost, ok := errors.AsType[*client.DecodeError](err); !ok || !strings.Contains(lost.Problem, "hex()") {
			t.Errorf("%q: %v, %v, want a DecodeError", sql, got, err)
		}
		if _, err := e.Query(enginectx.ByIndex.Mark(ctx), engine.Linearizable, stmts); err != nil {
			t.Errorf("%q as one of Quorate's own reads: %v", sql, err)
		}
	}
	for sql, want := range convertedQueries {
		got, err := e.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: sql}})
		if err != nil || !slices.Equal(got[0].Values, want) {
			t.Errorf("%q: %v, %v, want %v", sql, got, err, want)
		}
	}
}

func TestQueriesOnSimulatedCluster(t *testing.T) {
	testkit.Slow(t)
	inBubble(t, func(t *testing.T, _ *rqlitetest.Cluster, e *client.Engine) { compareQueries(t, e) })
}

func TestQueriesOnRealCluster(t *testing.T) {
	_, e := realCluster(t)
	compareQueries(t, e)
	t.Run("in the log", func(t *testing.T) {
		c, _ := realCluster(t)
		leader, err := c.Leader(t.Context())
		check(t, err)
		compareQueries(t, openBehindProxy(t, c, []int{leader})) // A follower cannot forward text that is not UTF-8.
	})
}

// SQLite stops reading at a NUL, so these texts are empty for it.
func TestQueriesThatAreEmptyUpToANulAreNotSent(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		for _, sql := range []string{"\x00", "\x00SELECT 1", "-- a\x00\nSELECT 1"} {
			_, err := e.Query(t.Context(), engine.Weak, []engine.Statement{{SQL: sql}})
			wantKinds(t, err, engine.ErrNotApplied)
		}
		if n := requests(c, rqlitetest.KindQuery); n != 0 {
			t.Errorf("%d queries were sent", n)
		}
	})
}
