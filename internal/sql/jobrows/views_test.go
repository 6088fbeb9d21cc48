package jobrows_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func openWithTables(t *testing.T, db compat.Database) engine.Engine {
	eng := db.Open(t)
	s, err := store.New(t.Context(), eng)
	check(t, err)
	check(t, s.Close())
	return eng
}

// linesOf returns the columns of a query, and its rows in order.
func linesOf(t *testing.T, eng engine.Engine, sql string) (lines []string) {
	t.Helper()
	results, err := eng.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: sql}})
	check(t, err)
	for _, row := range query.RowsOf(results...) {
		var line strings.Builder
		for _, v := range row {
			if text, ok := v.Text(); ok { // String would shorten it
				fmt.Fprintf(&line, "%q ", text)
			} else {
				fmt.Fprintf(&line, "%v:%v ", v.Kind(), v)
			}
		}
		lines = append(lines, line.String())
	}
	slices.Sort(lines)
	return slices.Insert(lines, 0, fmt.Sprint(results[0].Columns))
}

// Each connection of a node parses it.
func TestTheSchemaIsShort(t *testing.T) {
	eng := openWithTables(t, compat.NewDouble(t))
	size := len(strings.Join(compat.Texts(t, eng, `SELECT sql FROM sqlite_master WHERE sql IS NOT NULL`), ""))
	t.Logf("%d bytes", size)
	if size > 24_000 {
		t.Errorf("the schema has %d bytes, want at most 24,000", size)
	}
}

func TestTheViewsHaveTheRowsOfRelease06(t *testing.T) {
	testkit.Slow(t)
	compat.EachEngine(t, func(t *testing.T, name string) {
		eng := openWithTables(t, compat.NewDatabase(t, name))
		d := eng.Traits().Dialect
		_, err := eng.Exec(t.Context(), randomRows(d, testkit.Size(1200, 10_000)))
		check(t, err)
		file := "ddl.store.sqlite.txt"
		if d == engine.PostgreSQL {
			file = "ddl.store.postgres.txt"
		}
		released := strings.Split(compat.Recorded(t, file)["a37b3fa"], "\n")
		for i, c := range []struct{ view, ddl, window string }{
			{jobrows.ViewName, jobrows.View(d), ""},
			{jobrows.HistoryName, jobrows.History(d), ""},
			{jobrows.DemandName, jobrows.Demand(d), "50000"},
			{jobrows.DemandName, jobrows.Demand(d), "7"},
		} {
			head := " " + c.view + " AS "
			rowsBy := func(ddl, as string) []string {
				ddl = strings.NewReplacer(head, " "+as+" AS ", "50000", c.window).Replace(ddl)
				check(t, eng.Define(t.Context(), []string{ddl}))
				return linesOf(t, eng, "SELECT * FROM "+as)
			}
			old := released[slices.IndexFunc(released, func(ddl string) bool { return strings.Contains(ddl, head) })]
			got, want := rowsBy(c.ddl, fmt.Sprint("quorate_new", i)), rowsBy(old, fmt.Sprint("quorate_old", i))
			for k := range min(len(got), len(want)) {
				if got[k] != want[k] {
					t.Fatalf("%s has\n%s\nwant\n%s", c.view, got[k], want[k])
				}
			}
			if len(got) != len(want) || len(got) < 4 {
				t.Errorf("%s has %d rows, want %d and at least 3", c.view, len(got)-1, len(want)-1)
			}
		}
		if states := compat.Texts(t, eng, `SELECT DISTINCT state FROM quorate_jobs`); len(states) != 9 {
			t.Errorf("the rows have the states %q, want all nine", states)
		}
	})
}

// In a form, <x> stands for one of the choices of x. All times are years from now.
var choices = map[string][]string{
	"definition": {`mail`, `mail`, `mail`, `mail`, `mail`, `mail`, `sms`, `paused`},
	"value": {`{}`, `{}`, `null`, `1.50`, `"a\n\u00e4ü"`, `[1, 2]`, `{"n": 12345678901234567890}`, `{"$value":<value>}`, `{"$value": <value>}`,
		`{"$value":1,"b":2}`, `{"a":[{"$value":1}]}`, `{"quorate_workflow":1,"quorate_reusable":true,"kind":"start"}`},
	"seq": {`0`, `600`, `99999999`},

	"status":    {`DONE`, `DONE`, `FAILED`, `CANCELLED`, `SUSPENDED`, `RUNNING`, `RUNNING`, `PENDING`, `CANCELLING`, `ODD`},
	"execution": {`<state>`, `<state>`, `<state>`, `<state>`, `<state>`, `<state>`, `<state>`, `<state>`, `no JSON "quorate_workflow"`},
	"state": {`{"status":"<status>"<?parent><?context><?error><?path><?times>,` +
		`"history":{"a":0<?run><?journal><?reusable><?withdrawn><?failure><?halted><?parked><?job>}}`},
	"parent":    {`,"parent_id":"p"`},
	"context":   {`,"context":<value>`},
	"error":     {`,"error":""`, `,"error":"lost"`},
	"path":      {`,"active_path":"s;is=retrying;n=1;v=1"`, `,"active_path":"s;is=retrying;n=1;v=2"`, `,"active_path":"s"`},
	"times":     {`,"created_at":1600000000.25,"finished_at":1600000009.5`, `,"created_at":1600000000.25`},
	"run":       {`,"quorate_workflow":{}`},
	"journal":   {`,"quorate_journal":{"0":{"value":<value>}}`},
	"reusable":  {`,"quorate_reusable":true`},
	"withdrawn": {`,"withdrawn_up_to":<seq>`},
	"failure":   {`,"last_failure":"x"`},
	"halted":    {`,"halted_by":3`, `,"halted_by":null`},
	"parked":    {`,"parked_from":<seq>`},
	"job": {`,"quorate_job":{"errors":[]}`,
		`,"quorate_job":{"input":<value>,"errors":["a","b"],"attempts":2,"sent":1600000000123,"began":1600000001456,"took":1500,"by":"h:1","key":"k"}`},

	"event": {`{"id":"1","kind":"start","data":<value><sent>}`, `{"kind": "start"<sent>}`, `{"data":<value>,"kind":"start"<sent>}`,
		`{"id":"1","kind":"paid","data":{"a":1,"kind":"start","b":2}}`, `no JSON "start"`},
	"sent": {``, `,"created_time":"soon"`, `,"created_time":"2020-09-13T12:26:40.250001Z"`, `,"created_time":"2020-09-13T14:26:40.250004+02:00"`,
		`,"created_time":"2020-09-13T12:25:59.9999Z"`, `,"created_time":"2021-01-01T00:00:00Z"`},
	"note":    {`running since 2020-01-01T00:00:00Z in process 7 on host<until>`, `running since yesterday`},
	"until":   {``, `,hung`, `,until=2020-01-01T00:01:00Z`, `,until=2200-01-01T00:00:00Z`, ` and more`},
	"trouble": {`NULL`, `''`, `'refused'`, `'<note>'`, "'refused\ntwice\n<note>'"},
	"time":    {`0`, `0`, `1500000000123`, `7000000000456`},
	"due":     {`<time>`, `<time>`, `<time>`, `1`, `2`},
	"count":   {`0`, `1`, `3`},
	"seldom":  {`0`, `0`, `1`},
	"name":    {`NULL`, `NULL`, `NULL`, `NULL`, `NULL`, `'timer'`},
	"ending":  {`done`, `failed`, `spared`},
}

// expand makes the choices of a form. <?x> is left out half of the time.
func expand(rnd *rand.Rand, form string) string {
	before, rest, found := strings.Cut(form, "<")
	if !found {
		return form
	}
	name, rest, _ := strings.Cut(rest, ">")
	name, isOptional := strings.CutPrefix(name, "?")
	if !isOptional || rnd.IntN(2) == 0 {
		rest = choices[name][rnd.IntN(len(choices[name]))] + rest
	}
	return before + expand(rnd, rest)
}

// randomRows returns the statements that give ids executions and events, whether or not those make sense together.
func randomRows(d engine.Dialect, ids int) (stmts []engine.Statement) {
	rnd := rand.New(rand.NewPCG(1, 2))
	add := func(sql string) { stmts = append(stmts, engine.Statement{SQL: sql}) }
	insert := func(into string, percent int, form string) {
		var rows []string
		for id := range ids {
			if rnd.IntN(100) < percent {
				rows = append(rows, fmt.Sprintf("('e%d',%s)", id, expand(rnd, form)))
			}
		}
		add(`INSERT INTO ` + into + ` VALUES` + strings.Join(rows, ","))
	}
	insert(`executions(id,definition_id,version,data)`, 90, `'<definition>',1,'<execution>'`)
	insert(`quorate_journal(execution_id,place,data)`, 50, `<seldom>,'{"value":<value>}'`)
	insert(`quorate_history(execution_id,ending,place,definition_id,finished,data)`, 20, `'<ending>',<count>,'<definition>',<time>,'<execution>'`)
	for range 2 {
		insert(`quorate_inbox(execution_id,definition_id,slot,due,name,event,attempts,retry_at,parked,error,arrived,exhausted_after,exhausted_by,max_attempts)`,
			70, `'<definition>',0,<due>,<name>,'<event>',<count>,<time>,<seldom>,<trouble>,<time>,<seldom>,'worn out',<count>`)
	}
	add(`UPDATE quorate_inbox SET slot=-1 WHERE seq%4=0`)
	add(`INSERT INTO executions(id,definition_id,version,data) VALUES('quorate/fleet','quorate/fleet',1,'{"context":{"paused":["paused"]}}')`)
	add(`INSERT INTO quorate_inbox(execution_id,definition_id,slot,due,event) VALUES('a','early',0,3,'{}'),('b','late',0,7000000000000,'{}')`)
	add(`INSERT INTO quorate_replies(execution_id,call_id,expires,data) VALUES
		('quorate/waits/mail','a',7000000000000,'{"at_limits":3,"active":1}'),
		('quorate/waits/mail','b',7000000000000,'{"at_limits":2}'),
		('quorate/waits/mail','c',1,'{"at_limits":50}'),
		('quorate/waits/sms','a',7000000000000,'{"at_limits":9000,"active":2}'),
		('quorate/waits/sms','b',7000000000000,'no JSON'),
		('quorate/waits/paused','a',7000000000000,'{"at_limits":1,"active":2}')`)
	if d == engine.SQLite { // Other languages may bind bytes.
		add(`UPDATE executions SET data=CAST(data AS BLOB) WHERE rowid%7=0`)
		add(`UPDATE quorate_inbox SET event=CAST(event AS BLOB) WHERE seq%7=0`)
	}
	return stmts
}
