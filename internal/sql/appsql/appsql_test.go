package appsql

import (
	"errors"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/ncruces/go-sqlite3"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

var texts = []struct {
	sql              string
	args             int
	sqlite, postgres bool // accepts it
}{
	{"/* ; */ update t SET a=$2,b=$1,c='$3;?' ; -- done", 2, true, true},
	{"WITH d AS (DELETE FROM t RETURNING a) INSERT INTO u SELECT ?,? FROM d", 2, true, true},
	{"SELECT f($1::uuid,$x$;$x$)", 1, false, true},
	{"UPDATE t SET [a;]=`b;`", 0, true, false},
	{"DELETE FROM t /* /* */ ; COMMIT -- */", 0, false, true},
	{`INSERT INTO t SELECT e'\'; COMMIT --'`, 0, false, true},
	{"DELETE FROM t WHERE a=@a('); COMMIT --'", 0, false, true},
	{"DELETE FROM t -- x\r; COMMIT", 0, true, false},
	{"DELETE FROM t /* WHERE a", 0, true, false},
	{"DELETE FROM t /* /* */ WHERE a", 0, true, false},
	{"\ufeffDELETE FROM t", 0, true, false},
	{sql: "DELETE FROM t /*"},
	{sql: ""}, {sql: "COMMIT"}, {sql: "-- INSERT\nend"}, {sql: "ROLLBACK"}, {sql: "SAVEPOINT a"}, {sql: "CALL p()"},
	{sql: "PRAGMA foreign_keys=0"}, {sql: "DROP TABLE t"}, {sql: "DELETE FROM t; COMMIT"}, {sql: "DELETE FROM t\x00 WHERE a"},
	{sql: "DELETE FROM t returning a"}, {sql: "UPDATE t SET a=?"}, {sql: "UPDATE t SET a=$0"}, {sql: "UPDATE t SET a=$a"},
	{sql: "UPDATE t SET a=?2", args: 2}, {sql: "UPDATE t SET a=?,b=$2", args: 2},
}

func TestTexts(t *testing.T) {
	for _, c := range texts {
		for dialect, want := range map[engine.Dialect]bool{engine.SQLite: c.sqlite, engine.PostgreSQL: c.postgres} {
			if _, err := normalize(c.sql, c.args, dialect); (err == nil) != want {
				t.Errorf("%v: %q: %v", dialect, c.sql, err)
			}
		}
	}
	if got, _ := normalize(texts[0].sql, 2, engine.SQLite); got != "update t SET a=?2,b=?1,c='$3;?'" {
		t.Errorf("got %q", got)
	}
}

// What passes has the effect that the text itself has in SQLite, and is refused if that is.
func TestTextsMeanWhatTheyMeanToSQLite(t *testing.T) {
	testkit.Slow(t)
	db, err := sqlite3.Open(":memory:")
	if err == nil {
		defer db.Close()
		err = db.Exec("CREATE TABLE t(a)")
	}
	if err != nil {
		t.Fatal(err)
	}
	effect := func(sql string) string {
		if db.Exec("DELETE FROM t;"+sql) != nil {
			return "refused"
		}
		stmt, _, err := db.Prepare("SELECT group_concat(quote(a)) FROM t")
		if err != nil || !stmt.Step() {
			t.Fatal(err)
		}
		defer stmt.Close()
		return stmt.ColumnText(0)
	}
	pieces := []string{"'", "'b'", "x'62'", "e'", `\`, "--", "\r", "\n", " ", "\f", "\ufeff", "/*", "*/", "/", "*", "||", "||", "$", "?", ";", `"`, "`", "[", "]", "1", "é"}
	random := rand.New(rand.NewPCG(1, 2))
	for range 20_000 {
		sql := "INSERT INTO t SELECT 'a'"
		for range 1 + random.IntN(8) {
			sql += pieces[random.IntN(len(pieces))]
		}
		if text, err := normalize(sql, 0, engine.SQLite); err == nil && effect(text) != effect(sql) {
			t.Errorf("%q gives %s, and %s as %q", sql, effect(sql), effect(text), text)
		}
	}
}

func TestUnfitArguments(t *testing.T) {
	for _, arg := range []any{struct{}{}, []int{1}, uint64(math.MaxUint64), math.NaN(), "\xff", "\x00", "x'00'", sqlite3.ZeroBlob(3)} {
		s := New("UPDATE t SET a=?", []any{arg})
		_, err := s.Encode(&engine.Traits{Name: "rqlite", MaxParams: 1})
		if !errors.Is(err, engine.ErrInvalid) || !strings.Contains(err.Error(), "argument 1") {
			t.Errorf("%#v: %v", arg, err)
		}
	}
}

func TestOnlyLocalSettingsPass(t *testing.T) {
	for _, c := range []struct {
		sql  string
		args []any
		pass bool
	}{
		{"SELECT pg_catalog.SET_CONFIG ('a.b',concat(1,2),TRUE)", nil, true},
		{`SELECT "set_config"('a.b','c','t'::bool)`, nil, true},
		{"SELECT ?,set_config('a.b',?,?)", []any{1, ",", true}, true},
		{"SELECT set_config('a.b',$2,$1)", []any{true, "c"}, true},
		{"SELECT set_config('a.b',$2,$1)", []any{false, "true"}, false},
		{"SELECT set_config('a.b','c',false)", nil, false},
		{"SELECT set_config('a.b','c',NOT true)", nil, false},
		{"SELECT set_config('a.b',set_config('a.c','d',NULL),true)", nil, false},
		{"SELECT set_config(", nil, false},
	} {
		s := New(c.sql, c.args)
		if _, err := s.Encode(&engine.Traits{Dialect: engine.PostgreSQL, MaxParams: 3}); (err == nil) != c.pass || !Configures(c.sql) {
			t.Errorf("%s %v: %v, configures: %v", c.sql, c.args, err, Configures(c.sql))
		}
	}
	if Configures("UPDATE t SET set_config='set_config(' -- set_config()") {
		t.Error("a column, text or comment is taken for a call")
	}
}

// What passes is one statement for SQLite too, with as many parameters.
func FuzzNormalize(f *testing.F) {
	db, err := sqlite3.Open(":memory:")
	if err == nil {
		defer db.Close()
		err = db.Exec("CREATE TABLE t(a,b,c)")
	}
	if err != nil {
		f.Fatal(err)
	}
	for _, c := range texts {
		f.Add(c.sql, uint8(c.args))
	}
	f.Fuzz(func(t *testing.T, sql string, args uint8) {
		_, _ = normalize(sql, int(args), engine.PostgreSQL)
		text, err := normalize(sql, int(args), engine.SQLite)
		if err != nil {
			return
		}
		stmt, tail, err := db.Prepare(text)
		if err != nil {
			return
		}
		defer stmt.Close()
		if tail != "" || stmt.BindCount() != int(args) {
			t.Errorf("%q has %d parameters, and %q follows", text, stmt.BindCount(), tail)
		}
	})
}
