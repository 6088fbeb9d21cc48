package client_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// Generated writes run on a cluster, and then on SQLite in fake time, each at the instant that the cluster has stored for it.
// Both must end alike after each write, unless the cluster has refused one that is known not to be right there. Of random
// values, that compares how many there are of each type and how many differ. The nodes must be equal in every byte.

var generatedSchema = []string{
	`CREATE TABLE clock(at TEXT)`,
	`INSERT INTO clock VALUES('')`,
	`CREATE TABLE accounts(id INTEGER PRIMARY KEY,plan TEXT,ends TEXT,code,current_date TEXT)`,
	`INSERT INTO accounts(plan,ends) VALUES('pro','2020-01-31'),('free','2021-02-28 10:00:00'),('pro',NULL),('100%','NOW'),('free','2999-12-31')`,
	`CREATE TABLE time(at TEXT PRIMARY KEY,date)`,
	`CREATE TABLE draws(label INTEGER,n INTEGER,r)`,
	`CREATE TABLE keyed(label INTEGER,n INTEGER,r,PRIMARY KEY(label,n)) WITHOUT ROWID`,
	`CREATE TABLE tokens(label INTEGER,r UNIQUE)`,
}

var (
	exactTables = []string{`SELECT id,plan,ends,quote(code),accounts.current_date FROM accounts ORDER BY id`, `SELECT at,quote(date) FROM time ORDER BY at`}
	summaries   = append([]string{summaryOf("draws"), summaryOf("keyed"), summaryOf("tokens")}, exactTables...)
	everything  = append([]string{`SELECT * FROM clock`, `SELECT rowid,label,n,quote(r) FROM draws`, `SELECT label,n,quote(r) FROM keyed`, `SELECT label,quote(r) FROM tokens ORDER BY rowid`}, exactTables...)
)

func summaryOf(table string) string {
	return `SELECT label,typeof(r),count(*),count(DISTINCT r),sum(iif(typeof(r)='integer',0,length(r))) FROM ` + table + ` GROUP BY 1,2 ORDER BY 1,2`
}

// In a form, {x} stands for one of the choices of x, and {=v} for a parameter with the text v.
var choices = map[string][]string{
	"when": {`'now'`, `'NOW'`, `{=now}`, `{=2024-02-29 23:59:59}`, `'2025-01-31'`, `2460000.5`, `'n'||'ow'`, `coalesce(NULL,{=now})`, `'subsec'`, `NULL`, `'soon'`,
		`CURRENT_TIMESTAMP`, `datetime({when}{shift})`, `julianday({when})`, `(SELECT max(ends) FROM accounts)`},
	"shift": {``, ``, `,'+1 month'`, `,{=-36 hours}`, `,'start of day','weekday 0'`, `,'subsec'`, `,'+1 month','floor'`},
	"time": {`date({when}{shift})`, `TIME({when}{shift})`, `datetime ({when}{shift})`, `julianday({when}{shift})`, `unixepoch({when}{shift})`, `"date"({when})`,
		`strftime('%Y %j %H:%M:%f',{when}{shift})`, `timediff({when},{when})`, `date()`, `unixepoch()`, `datetime(/* ) */)`, `strftime('%s')`,
		`CURRENT_TIMESTAMP`, `current_date`, `CURRENT_TIME`, `'date(''now'') CURRENT_TIME'`},
	"ofRow":  {`{time}`, `date(ends{shift})`, `datetime(coalesce(accounts.ends,{when}){shift})`, `accounts.current_date`},
	"plan":   {`plan`, `plan`, `plan`, `"plan"`, `[plan]`, `paln`, `[paln]`},
	"where":  {`id={id}`, `{plan}<>'pro' AND ends<date({when})`, `{plan} LIKE {=100!%} ESCAPE '!' AND date({=2020-01-01}) IS NOT NULL`, `{plan} IN ('free') OR {ofRow}>{time}`},
	"id":     {`1`, `2`, `3`, `4`, `5`},
	"number": {`random()`, `RANDOM ()`, `random()/2`, `"random"()`},
	"blob":   {`randomblob(16)`, `lower(hex(randomblob(12)))`, `randomblob({#9})`},
	"random": {`{number}`, `{blob}`},
	"rows":   {`draws`, `keyed`},
}

var (
	rightForms = []string{
		`UPDATE accounts SET code={ofRow} WHERE {where}`,
		`UPDATE accounts SET code=CURRENT_TIMESTAMP, current_date={ofRow} WHERE {where}`,
		`UPDATE accounts SET (code,current_date)=({time},{time}) WHERE {where}`,
		`INSERT INTO accounts(plan,current_date,ends) VALUES({=trial},{time},date({when}{shift}))`,
		`DELETE FROM accounts WHERE id>5 AND ({where})`,
		`INSERT INTO time(at,date) VALUES(CURRENT_TIMESTAMP,{time}) ON CONFLICT(at) DO UPDATE SET date={time}`,
		`WITH date(d) AS (SELECT {time}) UPDATE accounts SET code=(SELECT d FROM date) WHERE id IN (SELECT id FROM accounts WHERE {where})`,
		`REPLACE INTO time SELECT 'last',datetime(max(ends){shift}) FROM accounts WHERE {where}`,
		`INSERT INTO tokens VALUES({label},{random}),({label},{random})`,
		`INSERT INTO tokens SELECT {label},{random} WHERE {time} IS NOT 0`,
		`INSERT INTO tokens SELECT {label},{number} FROM accounts`,
		`INSERT INTO tokens SELECT {label},{random} FROM accounts ORDER BY id DESC LIMIT 1`,
		`INSERT INTO tokens SELECT {label},{number} FROM accounts ORDER BY {number} LIMIT 3`,
		`UPDATE {rows} SET r={random} WHERE label={label} AND n=2`,
		`UPDATE {rows} SET r=(SELECT {random}) WHERE label={label}`,
		`UPDATE draws SET r={number} WHERE label={label}`,
		`UPDATE OR ABORT main.draws AS d SET r={number} WHERE label={label} AND {number}<>0`,
		`UPDATE {rows} SET r=1 WHERE label={label} AND n=(SELECT n FROM draws WHERE label={label} ORDER BY {number} LIMIT 1)`,
		`DELETE FROM {rows} WHERE label={label} AND n IN (SELECT n FROM draws WHERE label={label} ORDER BY {number} LIMIT 2)`,
		`INSERT INTO tokens SELECT {label},{label}*1000+rank() OVER (ORDER BY {number}) FROM accounts`,
		`UPDATE draws SET r=s.place FROM (SELECT n,rank() OVER (ORDER BY {number}) AS place FROM draws d WHERE label={label}) s WHERE label={label} AND draws.n=s.n`,
		`DELETE FROM {rows} WHERE label={label} AND n IN (SELECT n FROM main.draws AS d WHERE n<3 AND {number}<>0)`,
		`INSERT INTO keyed VALUES({label},1,0) ON CONFLICT DO UPDATE SET r={random}`,
	}
	refusedForms = []string{
		`UPDATE {rows} SET r={blob} WHERE label={label}`,
		`UPDATE keyed SET r={number} WHERE label={label}`,
		`INSERT OR IGNORE INTO tokens SELECT {label},{blob} FROM accounts`,
		`UPDATE draws SET r=(SELECT {number} FROM accounts WHERE id=n) WHERE label={label}`,
		`INSERT INTO tokens VALUES({label},total_changes())`,
	}
)

// generated is one write, and what became of it on the cluster.
type generated struct {
	stmts     []engine.Statement
	isRefused bool

	at     time.Time
	err    error
	tables string
}

func generate(rnd *rand.Rand, label int) generated {
	forms := append(rightForms[:len(rightForms):len(rightForms)], refusedForms...)
	form := forms[label%len(forms)]
	var sql strings.Builder
	var args []any
	for rest := form; rest != ""; {
		before, inside, found := strings.Cut(rest, "{")
		sql.WriteString(before)
		var name string
		name, rest, _ = strings.Cut(inside, "}")
		switch {
		case !found:
		case name == "label":
			fmt.Fprint(&sql, label)
		case name[0] == '=':
			sql.WriteString("?")
			args = append(args, name[1:])
		case name[0] == '#':
			sql.WriteString("?")
			args = append(args, int(name[1]-'0'))
		default:
			rest = choices[name][rnd.IntN(len(choices[name]))] + rest
		}
	}
	stmts := []engine.Statement{{SQL: `UPDATE clock SET at=strftime('%Y-%m-%d %H:%M:%f','now')`}}
	for _, table := range choices["rows"] {
		if strings.Contains(sql.String(), "draws") || strings.Contains(sql.String(), "keyed") {
			stmts = append(stmts, testkit.Statement(`INSERT INTO `+table+`(label,n) VALUES(?1,1),(?1,2),(?1,3),(?1,4)`, label))
		}
	}
	return generated{stmts: append(stmts, testkit.Statement(sql.String(), args...)), isRefused: label%len(forms) >= len(rightForms)}
}

func dump(t *testing.T, e engine.Engine, level engine.Consistency, queries []string) string {
	t.Helper()
	var stmts []engine.Statement
	for _, sql := range queries {
		stmts = append(stmts, engine.Statement{SQL: sql})
	}
	results, err := e.Query(t.Context(), level, stmts)
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	for _, r := range results {
		for i := range r.Len() {
			fmt.Fprintln(&b, r.Row(i))
		}
		fmt.Fprintln(&b)
	}
	return b.String()
}

// runGenerated sends writes to a cluster, and calls pause before each.
func runGenerated(t *testing.T, e *client.Engine, writes int, pause func()) []generated {
	rnd := rand.New(rand.NewPCG(1, 2))
	list := make([]generated, writes)
	for i := range list {
		pause()
		w := generate(rnd, i)
		before := time.Now().Truncate(time.Millisecond)
		var results []engine.Result
		if results, w.err = e.Exec(t.Context(), w.stmts); w.err == nil {
			stamp := dump(t, e, engine.Linearizable, []string{`SELECT * FROM clock`})
			at, err := time.Parse("[\"2006-01-02 15:04:05.000\"]\n\n", stamp)
			if err != nil || at.Before(before) || at.After(time.Now()) || len(results) != len(w.stmts) {
				t.Fatalf("a write at %v has %d results and the time %s: %v", before, len(results), stamp, err)
			}
			w.at = at
		}
		w.tables = dump(t, e, engine.Linearizable, summaries)
		list[i] = w
	}
	return list
}

// compareWithSQLite repeats the writes on SQLite.
func compareWithSQLite(t *testing.T, list []generated) {
	faketime.Test(t, func(t *testing.T) {
		db, err := sqlite.Open(":memory:")
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		if err := db.Define(t.Context(), generatedSchema); err != nil {
			t.Fatal(err)
		}
		misspelt := 0
		for _, w := range list {
			last := w.stmts[len(w.stmts)-1]
			refused, _ := errors.AsType[*engine.StatementError](w.err)
			if w.err != nil && (refused == nil || refused.Index != len(w.stmts)-1) {
				t.Fatalf("%s: %v", last.SQL, w.err)
			}
			var want error
			if !w.isRefused {
				time.Sleep(time.Until(w.at))
				_, want = db.Exec(t.Context(), w.stmts)
			}
			switch {
			case w.isRefused && (w.err == nil || !strings.HasPrefix(refused.Message, "on rqlite, ")):
				t.Fatalf("%s: %v, want a refusal", last.SQL, w.err)
			case w.isRefused:
			case want == nil && w.err == nil:
			case strings.Contains(fmt.Sprint(want), "no such column") && strings.Contains(fmt.Sprint(w.err), "no such column: paln"):
				misspelt++
			default:
				t.Fatalf("%s %v: %v, on SQLite %v", last.SQL, last.Args, w.err, want)
			}
			if tables := dump(t, db, engine.Linearizable, summaries); tables != w.tables {
				t.Fatalf("after %s %v:\n%s\non SQLite:\n%s", last.SQL, last.Args, w.tables, tables)
			}
		}
		if misspelt == 0 {
			t.Error("no name was misspelt")
		}
	})
}

// openNode returns an engine whose stale reads go to this node.
func openNode(t *testing.T, url string, opts ...client.Option) *client.Engine {
	t.Helper()
	e, err := client.Open(t.Context(), []string{url}, append(opts, client.WithConfiguredNodesOnly())...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { e.Close() })
	return e
}

func TestGeneratedSQLOnSimulatedCluster(t *testing.T) {
	testkit.Slow(t)
	var list []generated
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		if err := e.Define(t.Context(), generatedSchema); err != nil {
			t.Fatal(err)
		}
		late := openNode(t, c.URLs()[2], client.WithDialContext(c.DialContext))
		c.Node(2).Lag(1)
		list = runGenerated(t, e, testkit.Size(200, 1000), func() { time.Sleep(7*time.Hour + 1234*time.Millisecond) })
		time.Sleep(time.Hour)
		if _, err := e.Exec(t.Context(), insert("pushes the last write to the node")); err != nil {
			t.Fatal(err)
		}
		if got, want := dump(t, late, engine.Stale, everything), dump(t, e, engine.Linearizable, everything); got != want {
			t.Errorf("the late node has\n%s\nthe leader\n%s", got, want)
		}
		// The simulated nodes never rewrite a statement, and the real ones only if they are not told otherwise.
		for _, r := range c.LogOf(rqlitetest.KindExecute) {
			if !strings.HasSuffix(r.Query, "&norwtime&norwrandom") {
				t.Fatalf("a write has the parameters %s", r.Query)
			}
		}
	})
	compareWithSQLite(t, list)
}

func TestGeneratedSQLOnRealCluster(t *testing.T) {
	c, e := realCluster(t)
	ctx := within(t, 5*time.Minute)
	leader, err := c.Leader(ctx)
	if err != nil {
		t.Fatal(err)
	}
	late := (leader + 1) % 3
	if err := errors.Join(e.Define(ctx, generatedSchema), c.Kill(late)); err != nil {
		t.Fatal(err)
	}
	list := runGenerated(t, e, testkit.Size(200, 1000), func() {})
	time.Sleep(time.Second) // so that the late node's clock shows another second
	if err := errors.Join(e.Define(ctx, []string{schema}), c.Restart(ctx, late)); err != nil {
		t.Fatal(err)
	}
	want := dump(t, e, engine.Linearizable, everything)
	for i, url := range c.URLs() {
		node := openNode(t, url)
		for { // until it has the last table
			if _, err := node.Query(ctx, engine.Stale, []engine.Statement{{SQL: `SELECT * FROM t`}}); err == nil || ctx.Err() != nil {
				break
			}
			time.Sleep(50 * time.Millisecond)
		}
		if got := dump(t, node, engine.Stale, everything); got != want {
			t.Errorf("node %d has\n%s\nthe leader\n%s", i, got, want)
		}
	}
	compareWithSQLite(t, list)
}
