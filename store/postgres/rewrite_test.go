package postgres

import (
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/sql/sqllex"
	"github.com/quorate/quorate/store/engine"
)

func TestParametersAreFoundOutsideOfLiteralsNamesAndComments(t *testing.T) {
	for sql, want := range map[string]string{
		"SELECT ?,?":                                  "SELECT $1,$2",
		"SELECT ?2,?1,?2":                             "SELECT $2,$1,$2",
		"SELECT '?',?":                                "SELECT '?',$1",
		"SELECT 'it''s ?',?":                          "SELECT 'it''s ?',$1",
		`SELECT "a?""b?",?`:                           `SELECT "a?""b?",$1`,
		"SELECT ? -- ?\n,?":                           "SELECT $1 -- ?\n,$2",
		"SELECT ? /* ? /* ? */ ? */,?":                "SELECT $1 /* ? /* ? */ ? */,$2",
		"SELECT $$?$$,$a$ ? $$ ? $a$,?":               "SELECT $$?$$,$a$ ? $$ ? $a$,$1",
		`SELECT E'\'?',?`:                             `SELECT E'\'?',$1`,
		`SELECT e'?',ee,?`:                            `SELECT e'?',ee,$1`,
		`SELECT '\',?`:                                `SELECT '\',$1`,
		"SELECT a$1,?":                                "SELECT a$1,$1",
		"SELECT json_extract(a,'$.b')=?":              "SELECT json_extract(a,'$.b')=$1",
		"SELECT 'open ?":                              "SELECT 'open ?",
		"SELECT \"open ?":                             "SELECT \"open ?",
		"SELECT ? /* open ?":                          "SELECT $1 /* open ?",
		"SELECT $$ open ?":                            "SELECT $$ open ?",
		"SELECT ?0,?99999999999999999999":             "SELECT ?0,?99999999999999999999",
		"SELECT w.at=e.version||':'||e.token,?::text": "SELECT w.at=e.version||':'||e.token,$1::text",
		"SELECT ? -- ?\r,?":                           "SELECT $1 -- ?\r,$2",
		"SELECT?AND true LIMIT?":                      "SELECT $1 AND true LIMIT $2",
		"":                                            "",
	} {
		p := parse(sql)
		args := make([]engine.Value, p.count)
		if got := p.render(args); got != want {
			t.Errorf("%s\nbecame %s\nwant   %s", sql, got, want)
		}
	}
}

func TestTheNumberOfArgumentsIsThatOfTheHighestParameter(t *testing.T) {
	for sql, want := range map[string]int{"SELECT 1": 0, "SELECT ?,?": 2, "SELECT ?3": 3, "SELECT ?1,?1": 1} {
		if got := parse(sql).count; got != want {
			t.Errorf("%s: %d arguments, want %d", sql, got, want)
		}
	}
}

func TestThePresentIsAnExpressionOnTheServersClock(t *testing.T) {
	p := parse("SELECT ?1,?2,?1")
	got := p.render([]engine.Value{engine.Now(time.Second), engine.Int(1)})
	if strings.Count(got, "transaction_timestamp()") != 2 || !strings.Contains(got, "+$1),$2,") {
		t.Errorf("got %s", got)
	}
}

func TestStatementsThatDependOnOthersAreNotPrepared(t *testing.T) {
	for sql, want := range map[string][2]bool{
		"SELECT 1":                    {true, true},
		" -- x\n/* y */ select 1":     {true, true},
		"(SELECT 1) UNION (SELECT 2)": {true, true},
		"SELECT 1 INTO t":             {true, false},
		"SELECT 1 FROM t FOR UPDATE":  {true, false},
		"SELECT 'INTO',\"FOR\"":       {true, true},
		"WITH w AS (SELECT 1) DELETE": {true, false},
		"INSERT INTO a VALUES(1)":     {true, false},
		"CREATE TABLE a(b TEXT)":      {false, false},
		"DROP TABLE a":                {false, false},
		"EXPLAIN SELECT 1":            {false, false},
		"":                            {false, false},
	} {
		if p := parse(sql); p.isPreparable != want[0] || p.isPlainSelect != want[1] {
			t.Errorf("%q: plain %t, reads %t", sql, p.isPreparable, p.isPlainSelect)
		}
	}
}

// FuzzParse checks that nothing but parameters is changed, and that nothing makes the
// parser fail.
func FuzzParse(f *testing.F) {
	for _, s := range []string{"SELECT ?,'?'", "CREATE TABLE a(b TEXT,c INTEGER PRIMARY KEY AUTOINCREMENT)", "ALTER TABLE a ADD b", "$a$?$a", "/*/**/?", `E'\`, `"?`, "?1?", "(", "CREATE TABLE(,(", "--"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, sql string) {
		p := parse(sql)
		rendered := p.render(make([]engine.Value, p.count))
		if len(p.parts) != len(p.params)+1 {
			t.Fatalf("%d parts around %d parameters", len(p.parts), len(p.params))
		}
		for _, n := range p.params {
			if n < 0 || n >= p.count {
				t.Fatalf("parameter %d of %d", n, p.count)
			}
		}
		if len(p.params) == 0 && rendered != sql {
			t.Fatalf("%q became %q", sql, rendered)
		}
		if strings.Join(p.parts, "") != without(sql, len(p.params)) {
			t.Fatalf("%q lost something: %q", sql, p.parts)
		}
	})
}

// without returns sql without its parameters, by the lexer alone.
func without(sql string, n int) string {
	var b strings.Builder
	from := 0
	for l := (sqllex.Lexer{SQL: sql}); l.Next(); {
		if l.Kind == sqllex.Param && n > 0 && isNumber(sql[l.Start+1:l.End]) {
			b.WriteString(sql[from:l.Start])
			from = l.End
		}
	}
	return b.String() + sql[from:]
}

func isNumber(digits string) bool {
	if digits == "" {
		return true
	}
	n := 0
	for _, c := range digits {
		if n = n*10 + int(c-'0'); n > maxParams {
			return false
		}
	}
	return n > 0
}

func BenchmarkRender(b *testing.B) {
	p := parse("INSERT INTO outbox(target_id,event) SELECT ?4,?5 WHERE EXISTS(SELECT 1 FROM executions e WHERE e.id=?2 AND e.commit_token=?3) ORDER BY ?1")
	args := make([]engine.Value, 5)
	b.ReportAllocs()
	for b.Loop() {
		p.render(args)
	}
}
