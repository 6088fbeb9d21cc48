package appsql

import (
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// Package client compares the results with SQLite's. These are the texts that its generator does not make.
var replicatedTexts = map[string]string{
	`UPDATE t SET a="pro", b='random()' WHERE plan="pro" OR "pro"=plan -- date()`:          ``,
	`DELETE FROM t WHERE "abc" LIKE k||'%' AND date(1)`:                                    ``,
	`CREATE TABLE t(token DEFAULT (hex(randomblob(16))))`:                                  ``,
	`CREATE TRIGGER g AFTER INSERT ON t BEGIN UPDATE t SET token=hex(randomblob(16)); END`: ``,
	`SELECT date('now'), random()`:                                                         ``,
	`WITH c AS (SELECT randomblob(4) FROM t) SELECT * FROM c`:                              ``,
	`INSERT INTO date(current_time) VALUES(CAST(? AS datetime(3)))`:                        ``,
	`DELETE FROM current_date WHERE current_date.a=1 RETURNING random()`:                   ``,
	`UPDATE t SET a=date(,) WHERE b=random(1) AND c=date(`:                                 ``,
	`CREATE VIEW v AS SELECT date('now'),random()`:                                         ``,

	`UPDATE t SET a=:a,b=date(b||?)||?`:               `UPDATE t SET a=:a,b=date( CASE WHEN lower(b||?) IN ('now','subsec','subsecond') THEN NOW ELSE b||?2 END)||?`,
	`UPDATE t SET a=date(?); UPDATE t SET a=date(?);`: `UPDATE t SET a=date(?); UPDATE t SET a=date(coalesce(NOW,?));`,
	`UPDATE t SET a=date(); -- done`:                  `UPDATE t SET a=date(NOW);`,
	`CREATE TABLE c AS SELECT date()`:                 `CREATE TABLE c AS SELECT date(NOW)`,
	`UPDATE t SET a=b IS DISTINCT FROM CURRENT_DATE`:  `UPDATE t SET a=b IS DISTINCT FROM ('2026-03-01')`,

	`UPDATE t SET a=randomblob(n)`:                                                `refused`,
	`UPDATE t SET a=randomblob(4); DELETE FROM t`:                                 `refused`,
	`DELETE FROM t WHERE randomblob(1)=x'00'`:                                     `refused`,
	`DELETE FROM t WHERE a IN (SELECT a FROM u,v WHERE random()>0)`:               `refused`,
	`CREATE TABLE c AS SELECT randomblob(4) FROM t`:                               `refused`,
	`DELETE FROM t WHERE date` + strings.Repeat(`(`, 2*maxDepth):                  `refused`,
	`UPDATE t SET a=` + strings.Repeat(`date(1||`, 40) + strings.Repeat(`1)`, 40): `refused`,
}

var (
	someNodes = Nodes{Now: time.Date(2026, 3, 2, 0, 30, 0, 5e6, time.FixedZone("", 3600))}
	someArgs  = []engine.Value{engine.Text("2020-01-01"), engine.Text("Now"), engine.Int(3)}
)

func TestReplicate(t *testing.T) {
	for sql, want := range replicatedTexts {
		if want == "" {
			want = sql
		}
		r, err := Replicate(sql, someArgs, someNodes)
		got := strings.ReplaceAll(r.SQL, `'2026-03-01 23:30:00.005Z'`, "NOW")
		if err != nil {
			got = "refused"
		}
		if got != want {
			t.Errorf("%.100s:\n got %.200s, %v\nwant %.200s", sql, got, err, want)
		}
	}
}

func TestReplicateCostsOtherStatementsNoMemory(t *testing.T) {
	allocs := testing.AllocsPerRun(10, func() {
		Replicate(`UPDATE t SET updated=?,timeout=? WHERE changes()=1`, someArgs, someNodes)
	})
	if allocs > 0 {
		t.Errorf("%v allocations", allocs)
	}
}

// Whatever the text is, its statements and their parameters stay, and its tokens make it up.
func FuzzReplicate(f *testing.F) {
	for sql := range replicatedTexts {
		if len(sql) < 200 {
			f.Add(sql)
		}
	}
	f.Add(`INSERT INTO t SELECT random(),randomblob(?3) FROM u ORDER BY random() ON CONFLICT(date(a)) DO UPDATE SET b=random()`)
	f.Add(`CREATE TRIGGER g AFTER INSERT ON t BEGIN UPDATE t SET a=random(),b=strftime('%s'); END; DELETE FROM t WHERE a<timediff(b,'now')`)
	f.Fuzz(func(t *testing.T, sql string) {
		before, rest := split(sql)
		var whole strings.Builder
		for _, ts := range before {
			ts.write(&whole, false)
		}
		if whole.String()+rest != sql {
			t.Fatalf("the tokens make %q", whole.String()+rest)
		}
		r, err := Replicate(sql, someArgs, someNodes)
		if err != nil {
			return
		}
		after, _ := split(r.SQL)
		if len(after) != len(before) {
			t.Fatalf("%d statements have become %q", len(before), r.SQL)
		}
		for i := range before {
			if before[i].numberParameters() != after[i].numberParameters() {
				t.Fatalf("the parameters have changed in %q", r.SQL)
			}
		}
	})
}
