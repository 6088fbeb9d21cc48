package tables

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// This file reads the jobs at some ids from all three tables on one snapshot, so a job that moves between them is seen once.

// A rank orders the jobs of an id. That of an earlier job is its place, that of the execution is [LastJob], and that of a start is
// LastJob plus its number. TopRank is above them all.
const TopRank = 4 * LastJob

// Rank returns that of a job among those of its id.
func (it *JobRow) Rank() int64 {
	if it.Start != nil {
		return LastJob + it.Start.Seq
	}
	return cmp.Or(it.Place, LastJob)
}

// ID returns that id.
func (it *JobRow) ID() string {
	if it.Start != nil {
		return it.Start.ExecutionID
	}
	return it.Execution.ID
}

// JobsAt selects the jobs at up to [MostJobRows] ids.
type JobsAt struct {
	Spans []JobSpan
	// WithoutDone leaves out the earlier jobs that have not failed.
	WithoutDone bool
}

// JobSpan is the jobs of an id from one rank to another.
type JobSpan struct {
	ID       string
	From, To int64
}

// statement puts two tables before a query: v(x,lo,hi) with the spans, and k(z) with the endings of earlier jobs.
func (at JobsAt) statement(name, sql string) engine.Statement {
	const span = `(substr(?,2),CAST(? AS BIGINT),CAST(? AS BIGINT))`
	endings := `('` + plan.EndedFailed + `')`
	if !at.WithoutDone {
		endings += `,('` + plan.EndedDone + `')`
	}
	var args []engine.Value
	for _, s := range at.Spans {
		args = append(args, query.Bound(s.ID), engine.Int(s.From), engine.Int(s.To))
	}
	with := `WITH v(x,lo,hi) AS (VALUES ` + span + strings.Repeat(`,`+span, len(at.Spans)-1) + `),k(z) AS (VALUES ` + endings + `) `
	return engine.Statement{Name: name, SQL: with + sql, Args: args, Rows: len(at.Spans)}
}

var lastRank = strconv.FormatInt(LastJob, 10)

// The conditions by which the rows of each table lie in a span v.

func isStartInSpan(d engine.Dialect) string {
	return jobrows.Starts(d) + ` AND q.execution_id=v.x AND ` + seqAtID(d) + ` BETWEEN v.lo-` + lastRank + ` AND v.hi-` + lastRank
}

func isExecutionInSpan(d engine.Dialect) string {
	return query.InByteOrder(d, "e.id") + `=v.x AND ` + lastRank + ` BETWEEN v.lo AND v.hi`
}

const isEarlierJobInSpan = `h.execution_id=v.x AND h.ending=k.z AND h.place BETWEEN v.lo AND v.hi`

// seqAtID is the number of a start q. SQLite has it in the index by id, but PostgreSQL might go through the primary key for it.
func seqAtID(d engine.Dialect) string {
	if d == engine.PostgreSQL {
		return `q.seq-0`
	}
	return `q.seq`
}

// lookUpLatest is lookUp for the n rows that are the greatest by an expression.
func lookUpLatest(d engine.Dialect, table, name, condition, order string, n int) string {
	latest := ` FROM ` + table + ` ` + name + ` WHERE ` + condition + ` ORDER BY ` + order + ` DESC LIMIT ` + strconv.Itoa(n)
	if d == engine.PostgreSQL {
		return ` CROSS JOIN LATERAL (SELECT *` + latest + `) ` + name
	}
	return ` CROSS JOIN ` + table + ` ` + name + ` WHERE ` + name + `.rowid IN (SELECT ` + name + `.rowid` + latest + `)`
}

// mostRowsAt is how many rows one read of [Jobs.RowsAt] should have.
const mostRowsAt = 1000

// Fitting returns the first spans, which are in descending order, as far as one read should take them. It cuts a span only if
// that is too much by itself.
func (t Jobs) Fitting(ctx context.Context, at JobsAt) ([]JobSpan, error) {
	d, n := t.dialect(), mostRowsAt+1
	sql := `SELECT s.id AS id,s.place AS place,s.size AS size FROM (` +
		`SELECT v.x AS id,` + lastRank + `+q.seq AS place,` + sizeOf(d, "q.event") + ` AS size FROM v` +
		lookUpLatest(d, "quorate_inbox", "q", isStartInSpan(d), seqAtID(d), n) +
		` UNION ALL SELECT v.x,` + lastRank + `,` + sizeOfExecution(d) + ` FROM v` +
		lookUp(d, "executions", "e", isExecutionInSpan(d)) +
		` UNION ALL SELECT v.x,h.place,` + sizeOf(d, "h.data") + ` FROM v CROSS JOIN k` +
		lookUpLatest(d, "quorate_history", "h", isEarlierJobInSpan, "h.place", n) +
		`) s ORDER BY ` + query.InByteOrder(d, "s.id") + ` DESC,s.place DESC LIMIT ` + strconv.Itoa(n)
	results, err := query.All(ctx, byKey(t.Store), at.statement("sizes at ids", sql))
	if err != nil {
		return nil, err
	}
	bytes := 0
	for i, row := range query.RowsOf(results...) {
		if i < mostRowsAt && bytes < mostJobBytes {
			bytes += int(row.Int(2))
			continue
		}
		if whole := slices.IndexFunc(at.Spans, func(s JobSpan) bool { return s.ID == row.Text(0) }); whole > 0 {
			return at.Spans[:whole], nil
		}
		part := at.Spans[0]
		part.From = row.Int(1) + 1
		return []JobSpan{part}, nil
	}
	return at.Spans, nil
}

// RowsAt reads the jobs, in descending order of their ids and ranks.
func (t Jobs) RowsAt(ctx context.Context, at JobsAt) ([]*JobRow, error) {
	results, err := t.readAt(ctx, at, "rows at ids", t.startColumns(), t.executionColumns(), earlierKey+`,`+t.earlierJobColumns())
	if err != nil {
		return nil, err
	}
	starts, err := t.openStartsIn(results[AmongStarts])
	rows := slices.Concat(starts, each(query.RowsOf(results[AmongExecutions]), executionIn), each(query.RowsOf(results[AmongEarlierJobs]), earlierJobIn))
	slices.SortFunc(rows, func(a, b *JobRow) int { return cmp.Or(cmp.Compare(b.ID(), a.ID()), cmp.Compare(b.Rank(), a.Rank())) })
	return rows, err
}

// KeysAt returns the keys of all jobs at some ids.
func (t Jobs) KeysAt(ctx context.Context, ids []string) (keys JobKeys, _ error) {
	for some := range slices.Chunk(ids, MostJobRows) {
		results, err := t.readAt(ctx, JobsAt{Spans: WholeSpans(some)}, "keys at ids", `q.seq AS seq`, `e.quorate_moved AS moved,e.id AS id`, earlierKey)
		if err != nil {
			return keys, err
		}
		for table := range keys {
			keys[table] = append(keys[table], each(query.RowsOf(results[table]), jobKeyIn)...)
		}
	}
	return keys, nil
}

// WholeSpans returns those of all jobs at some ids.
func WholeSpans(ids []string) []JobSpan {
	spans := make([]JobSpan, len(ids))
	for i, id := range ids {
		spans[i] = JobSpan{ID: id, To: TopRank}
	}
	return spans
}

// readAt selects some columns of each table.
func (t Jobs) readAt(ctx context.Context, at JobsAt, name, ofStarts, ofExecutions, ofEarlierJobs string) ([]engine.Result, error) {
	d := t.dialect()
	return query.All(ctx, byKey(t.Store),
		at.statement(name, `SELECT `+ofStarts+` FROM v`+lookUp(d, "quorate_inbox", "q", isStartInSpan(d))),
		at.statement(name, `SELECT `+ofExecutions+` FROM v`+lookUp(d, "executions", "e", isExecutionInSpan(d))),
		at.statement(name, `SELECT `+ofEarlierJobs+` FROM v CROSS JOIN k`+lookUp(d, "quorate_history", "h", isEarlierJobInSpan)))
}
