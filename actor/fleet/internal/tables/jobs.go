package tables

import (
	"context"
	"math"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Jobs reads the inbox, the executions and the earlier jobs for one list of jobs and runs. This file finds their keys in indexes, and
// jobs_rows.go reads what the keys stand for.
type Jobs struct{ Store *store.Store }

func (t Jobs) dialect() engine.Dialect { return t.Store.Traits().Dialect }

// JobKey is a place in a list. For a start in the inbox, Order is its number, and there is no ID. For an execution, Order
// is when it has moved. Only an earlier job has a Place.
type JobKey struct {
	Order int64
	ID    string
	Place int64
}

// The tables that have jobs.
const (
	AmongStarts = iota
	AmongExecutions
	AmongEarlierJobs
	JobTables // their number
)

// JobKeys has some keys of each.
type JobKeys [JobTables][]JobKey

// FirstJobKey is greater than all others.
var FirstJobKey = JobKey{Order: math.MaxInt64}

// Shelf is the executions of one definition that have one status, and either all or none a parent.
type Shelf struct {
	Definition string
	Status     store.Status
	Latest     Sort

	list string
}

// Sort is what an execution tells of its definition.
type Sort string

// The sorts.
const (
	OfJobOrRun Sort = "job or run"
	OfHandlers Sort = "handlers" // or typed records, which alone are pending
	OfAny      Sort = "any"      // it has not begun, has ended early, or is the job of a release that kept no record
)

// Shelves returns those that are not empty.
func (t Jobs) Shelves(ctx context.Context) (shelves []Shelf, _ error) {
	d := t.dialect()
	sort := `CASE WHEN ` + facts.SQLIsRun(d, "e") + ` OR ` + facts.SQLHas(d, "e.data", "history", inboxrow.JobRecord) + ` THEN '` + string(OfJobOrRun) + `'` +
		` WHEN k.y IN ('PENDING','PENDING+') OR k.y IN ('RUNNING','RUNNING+') AND NOT ` + facts.SQLHas(d, "e.data", "history", record.UnstartedKey) +
		` OR k.y IN ('DONE','DONE+') AND NOT ` + facts.SQLIsReusable(d, "e") + ` THEN '` + string(OfHandlers) + `' ELSE '` + string(OfAny) + `' END`
	rows, err := query.Rows(ctx, byKey(t.Store), "shelves", `WITH RECURSIVE `+query.Definitions("executions n WHERE true")+`,`+
		`s(y) AS (VALUES ('PENDING'),('RUNNING'),('SUSPENDED'),('DONE'),('FAILED'),('CANCELLED')),k(y) AS (SELECT y FROM s UNION ALL SELECT y||'+' FROM s)`+
		` SELECT d.x AS definition,k.y AS list,(SELECT `+sort+` FROM executions e`+query.NoSortOn(d)+` WHERE e.definition_id=d.x AND e.quorate_list=k.y`+
		` ORDER BY e.quorate_moved DESC LIMIT 1) AS sort FROM d CROSS JOIN k WHERE d.x<>''`)
	for _, row := range rows {
		list, latest := row.Text(1), Sort(row.Text(2))
		if latest != "" {
			shelves = append(shelves, Shelf{Definition: row.Text(0), Status: statusOfList(list), Latest: latest, list: list})
		}
	}
	return shelves, err
}

func statusOfList(list string) store.Status { return store.Status(strings.TrimSuffix(list, "+")) }

// DefinitionsWithEvents returns those for which an event waits that is no timer. One may come twice.
func (t Jobs) DefinitionsWithEvents(ctx context.Context) ([]string, error) {
	var stmts []engine.Statement
	for _, index := range []string{plain, inboxrow.SQLAside} {
		stmts = append(stmts, engine.Statement{Name: "definitions with events", SQL: eachDefinition(`quorate_inbox n WHERE ` + index)})
	}
	results, err := query.All(ctx, byKey(t.Store), stmts...)
	return each(query.RowsOf(results...), firstText), err
}

// eachDefinition returns the query that jumps from one definition to the next in an index, given by its table and condition.
func eachDefinition(index string) string {
	return `WITH RECURSIVE ` + query.Definitions(index) + ` SELECT x AS x FROM d WHERE x<>''`
}

// JobRange is a part of an index that has keys in their order. It makes the statement for the n greatest below one.
type JobRange func(d engine.Dialect, below JobKey, n int) engine.Statement

// Range returns the keys of the shelf.
func (s Shelf) Range() JobRange {
	return func(d engine.Dialect, below JobKey, n int) engine.Statement {
		id := query.InByteOrder(d, "id")
		return engine.Statement{
			Name: "latest executions",
			SQL: `SELECT quorate_moved AS moved,id AS id FROM executions` + query.NoSortOn(d) + ` WHERE definition_id=substr(?,2) AND quorate_list=?` +
				` AND (quorate_moved,` + id + `)<(?,substr(?,2)) ORDER BY quorate_moved DESC,` + id + ` DESC LIMIT ?`,
			Args: []engine.Value{query.Bound(s.Definition), engine.Text(s.list), engine.Int(below.Order), query.Bound(below.ID), engine.Int(int64(n))},
		}
	}
}

// RangeOfEvents returns the keys of a range of the inbox.
func RangeOfEvents(r jobrows.Range) JobRange {
	return func(d engine.Dialect, below JobKey, n int) engine.Statement {
		sql, args := r.Latest(d, max(1, below.Order), n)
		return engine.Statement{Name: "latest events", SQL: sql, Args: args}
	}
}

// RangeBelow is what is left of a range.
type RangeBelow struct {
	Range JobRange
	Below JobKey
}

// Keys returns the n greatest of each range, in one request.
func (t Jobs) Keys(ctx context.Context, ranges []RangeBelow, n int) ([][]JobKey, error) {
	stmts := make([]engine.Statement, len(ranges))
	for i, r := range ranges {
		stmts[i] = r.Range(t.dialect(), r.Below, n)
	}
	results, err := query.All(ctx, t.Store, stmts...)
	keys := make([][]JobKey, len(results))
	for i := range results {
		keys[i] = each(query.RowsOf(results[i]), jobKeyIn)
	}
	return keys, err
}

func jobKeyIn(row query.Row) JobKey {
	return JobKey{Order: row.Int(0), ID: row.Text(1), Place: row.Int(2)}
}

// Overdue returns the keys of up to n events, of any definition, that were sent for later or replayed and are due.
func (t Jobs) Overdue(ctx context.Context, n int) ([]JobKey, error) {
	rows, err := query.Rows(ctx, t.Store, "events that fell due",
		`SELECT seq AS seq FROM quorate_inbox`+query.NoSortOn(t.dialect())+` WHERE due>0 AND parked=0 AND due<=? ORDER BY due,seq LIMIT ?`,
		engine.Int(clock.Now(t.Store.Engine()).UnixMilli()), engine.Int(int64(n)))
	return each(rows, jobKeyIn), err
}

// WithPrefix returns the keys of up to n rows of each table whose ids begin with a text that is not empty.
func (t Jobs) WithPrefix(ctx context.Context, prefix string, n int) (JobKeys, error) {
	d := t.dialect()
	within := func(column string) string {
		return column + `>=substr(?,2) AND ` + column + `<substr(?,2) ORDER BY ` + column + ` LIMIT ?`
	}
	args := []engine.Value{query.Bound(prefix), query.Bound(names.PrefixEnd(prefix)), engine.Int(int64(n))}
	return t.keysInEach(ctx, "jobs with a prefix", args,
		`SELECT seq AS seq FROM quorate_inbox`+query.NoSortOn(d)+` WHERE `+jobrows.Starts(d)+` AND `+within("execution_id"),
		`SELECT quorate_moved AS moved,id AS id FROM executions`+query.NoSortOn(d)+` WHERE `+within(query.InByteOrder(d, "id")),
		`SELECT `+earlierKey+` FROM quorate_history h`+query.NoSortOn(d)+` WHERE `+within("h.execution_id"))
}

// WithLabel returns the keys of up to n executions that have a label, and of up to n starts and n earlier jobs at their ids.
// Any of those may have set it.
func (t Jobs) WithLabel(ctx context.Context, label store.Label, n int) (JobKeys, error) {
	d := t.dialect()
	labelled := `(SELECT execution_id AS x FROM quorate_labels` + query.NoSortOn(d) +
		` WHERE name=substr(?1,2) AND value BETWEEN substr(?2,2) AND substr(?2,2) ORDER BY value,execution_id LIMIT ?3) v`
	args := []engine.Value{query.Bound(label.Name), query.Bound(label.Value), engine.Int(int64(n))}
	return t.keysInEach(ctx, "jobs with a label", args,
		`SELECT q.seq AS seq FROM `+labelled+lookUp(d, "quorate_inbox", "q", jobrows.Starts(d)+` AND q.execution_id=v.x`)+` LIMIT ?3`,
		`SELECT e.quorate_moved AS moved,e.id AS id FROM `+labelled+lookUpExecution(d),
		`SELECT `+earlierKey+` FROM `+labelled+lookUp(d, "quorate_history", "h", `h.execution_id=v.x`)+` LIMIT ?3`)
}

// ParkedWithLabel returns the keys of up to n parked starts of each definition whose last attempt has set one of some labels.
// No index has those, so it looks only at the latest [jobrows.MostCountedExactly] of a definition.
func (t Jobs) ParkedWithLabel(ctx context.Context, definitions []string, labels []store.Label, n int) ([]JobKey, error) {
	var members []string
	for _, l := range labels {
		members = append(members, inboxrow.EncodeLabel(l.Name, l.Value))
	}
	var stmts []engine.Statement
	for _, name := range definitions {
		sql, args := jobrows.ParkedWithLabel(t.dialect(), name, members, n)
		stmts = append(stmts, engine.Statement{Name: "parked jobs with a label", SQL: sql, Args: args})
	}
	results, err := query.All(ctx, t.Store, stmts...)
	return each(query.RowsOf(results...), jobKeyIn), err
}

// keysInEach takes a query for each table.
func (t Jobs) keysInEach(ctx context.Context, name string, args []engine.Value, queries ...string) (keys JobKeys, _ error) {
	var stmts []engine.Statement
	for _, sql := range queries {
		stmts = append(stmts, engine.Statement{Name: name, SQL: sql, Args: args})
	}
	results, err := query.All(ctx, t.Store, stmts...)
	for i := range results {
		keys[i] = each(query.RowsOf(results[i]), jobKeyIn)
	}
	return keys, err
}

// KeysOf returns those of the executions that are stored under some ids.
func (t Jobs) KeysOf(ctx context.Context, ids []string) ([]JobKey, error) {
	var stmts []engine.Statement
	for some := range slices.Chunk(ids, MostJobRows) {
		stmts = append(stmts, t.sizesOf(some))
	}
	results, err := query.All(ctx, t.Store, stmts...)
	return each(query.RowsOf(results...), jobKeyIn), err
}

// lookUp joins each row v with the rows that an index finds for it. Neither planner can turn that round.
func lookUp(d engine.Dialect, table, name, condition string) string {
	if d == engine.PostgreSQL {
		return ` CROSS JOIN LATERAL (SELECT * FROM ` + table + ` ` + name + ` WHERE ` + condition + ` OFFSET 0) ` + name
	}
	return ` CROSS JOIN ` + table + ` ` + name + ` WHERE ` + condition
}

func lookUpExecution(d engine.Dialect) string {
	return lookUp(d, "executions", "e", query.InByteOrder(d, "e.id")+`=v.x`)
}

// Count counts the starts of some definitions, and their jobs and runs on some shelves and among those that have ended, in one
// request. It counts runs that retry a step as running. In each range of an index it stops after most rows.
func (t Jobs) Count(ctx context.Context, definitions []string, shelves []Shelf, ended []Ended, most int) (map[string]jobrows.Counts, error) {
	d, now := t.dialect(), clock.Now(t.Store.Engine())
	var stmts []engine.Statement
	for _, s := range shelves {
		stmts = append(stmts, s.count(d, most))
	}
	for _, e := range ended {
		stmts = append(stmts, e.count(d, most))
	}
	sums := make([]func([]engine.Result) jobrows.Counts, len(definitions))
	ends := []int{len(stmts)}
	for i, name := range definitions {
		var own []engine.Statement
		own, sums[i] = jobrows.CountStarts(d, now, name, hidden.Of(t.Store).Searches().ByDefinition, most)
		stmts = append(stmts, own...)
		ends = append(ends, len(stmts))
	}
	if most > jobrows.MostCounted { // Bounds and metrics go by the name.
		for i := range stmts {
			stmts[i].Name = "count jobs exactly"
		}
	}
	results, err := query.All(ctx, t.Store, stmts...)
	if err != nil {
		return nil, err
	}
	counts := make(map[string]jobrows.Counts)
	for i, name := range definitions {
		counts[name] = sums[i](results[ends[i]:ends[i+1]])
	}
	for i, s := range shelves {
		addGroups(counts[s.Definition], s.States(), query.RowsOf(results[i]), most)
	}
	for i, e := range ended {
		addGroups(counts[e.Definition], e.States(), query.RowsOf(results[len(shelves)+i]), most)
	}
	return counts, nil
}

// Suspended is the state of a run that an operator holds. No job has it.
const Suspended jobrows.State = "suspended"

// count returns the statement for rows of a state and its number. Only for runs that have not ended does it read more than an index.
func (s Shelf) count(d engine.Dialect, most int) engine.Statement {
	latest := ` FROM executions e` + query.NoSortOn(d) + ` WHERE e.definition_id=substr(?1,2) AND e.quorate_list=?2 ORDER BY e.quorate_moved DESC LIMIT ?3`
	sql := `SELECT lower(rtrim(?2,'+')) AS state,count(*) AS n FROM (SELECT 1 AS one` + latest + `) s`
	if !s.Status.Finished() {
		state := `CASE WHEN e.quorate_list IN ('RUNNING','RUNNING+') AND ` + facts.SQLIsCurrent(d, "e") + ` THEN 'running'` +
			` WHEN NOT ` + facts.SQLIsRun(d, "e") + ` THEN ''` +
			` WHEN e.quorate_list IN ('SUSPENDED','SUSPENDED+') AND ` + facts.SQLIsHalted(d, "e") + ` THEN 'parked'` +
			` ELSE lower(rtrim(e.quorate_list,'+')) END`
		sql = `SELECT s.state AS state,count(*) AS n FROM (SELECT ` + state + ` AS state` + latest + `) s GROUP BY s.state`
	}
	return engine.Statement{
		Name: "count on a shelf",
		SQL:  sql,
		Args: []engine.Value{query.Bound(s.Definition), engine.Text(s.list), engine.Int(int64(most) + 1)},
	}
}

// States returns those that the jobs and runs on the shelf may have.
func (s Shelf) States() []jobrows.State {
	switch s.Status {
	case store.StatusRunning:
		return []jobrows.State{jobrows.Running}
	case store.StatusSuspended:
		return []jobrows.State{jobrows.Parked, Suspended}
	}
	return []jobrows.State{jobrows.State(strings.ToLower(string(s.Status)))}
}

// addGroups adds rows of a state and its number. states are those that the rows beyond the bound may have.
func addGroups(counts jobrows.Counts, states []jobrows.State, groups []query.Row, most int) {
	read := 0
	found := make(map[jobrows.State]int)
	for _, group := range groups {
		found[jobrows.State(group.Text(0))] = int(group.Int(1))
		read += int(group.Int(1))
	}
	for _, state := range states {
		sum := counts[state]
		counts[state] = jobrows.Count{N: sum.N + min(found[state], most), More: sum.More || read > most}
	}
}
