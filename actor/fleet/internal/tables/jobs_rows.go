package tables

import (
	"context"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

const (
	// MostJobRows is how many keys one read takes.
	MostJobRows = 250
	// mostJobBytes is where a read ends early, since a state or an input may be large.
	mostJobBytes = 4 << 20
)

// JobRow is a start that waits, or else an execution or an earlier job in the form of one.
type JobRow struct {
	Start     *store.InboxEntry
	Execution *store.Execution
	// Unreadable tells that Execution has only what is stored beside its JSON.
	Unreadable bool
	// MovedAt is when an execution has finished, or about when it last moved.
	MovedAt time.Time
	// TriedAt is when the last attempt of a start has ended, if that is known.
	TriedAt time.Time
	// Place is that of an earlier job among those of its id.
	Place int64
	// FirstEntry is the row at the first place of its journal, or "".
	FirstEntry string
	// Labels are those of the attempt that has parked a start. For an execution they are those of its id, which earlier jobs may have set.
	Labels []store.Label
}

// JobRows is what was read for some keys.
type JobRows struct {
	// Rows has an item for each of the first keys, and at least one. It is nil if the row is gone or is not an open start.
	Rows  []*JobRow
	Bytes int
}

// Starts reads the events with some keys.
func (t Jobs) Starts(ctx context.Context, keys []JobKey) (JobRows, error) {
	d := t.dialect()
	statement := func(name, columns string, keys []JobKey) engine.Statement {
		return engine.Statement{
			Name: name,
			Rows: len(keys),
			SQL:  withValues(`CAST(? AS BIGINT)`, len(keys)) + ` SELECT ` + columns + ` FROM v` + lookUp(d, "quorate_inbox", "q", `q.seq=v.x`),
			Args: query.Args(func(k JobKey) engine.Value { return engine.Int(k.Order) }, keys...),
		}
	}
	keys, bytes, err := t.fitting(ctx, keys, statement("sizes of jobs", `q.seq AS seq,'' AS id,0 AS place,`+sizeOf(d, "q.event")+` AS size`, keys))
	if err != nil {
		return JobRows{}, err
	}
	results, err := query.All(ctx, t.Store, statement("rows of jobs", t.startColumns(), keys))
	if err != nil {
		return JobRows{}, err
	}
	starts, err := t.openStartsIn(results[0])
	if err != nil {
		return JobRows{}, err
	}
	found := make(map[int64]*JobRow)
	for _, it := range starts {
		found[it.Start.Seq] = it
	}
	read := JobRows{Bytes: bytes}
	for _, k := range keys {
		read.Rows = append(read.Rows, found[k.Order])
	}
	return read, nil
}

// ParkedLabels returns the labels of the attempt that has parked start. It reads nothing unless start is parked.
func (t Jobs) ParkedLabels(ctx context.Context, start *store.InboxEntry) ([]store.Label, error) {
	if !start.Parked {
		return nil, nil
	}
	row, err := query.First(ctx, t.Store, "labels of a parked job", `SELECT `+inboxrow.SQLLabels+` AS labels FROM quorate_inbox q WHERE q.seq=?`, engine.Int(start.Seq))
	return labelsIn(row.Text(0)), err
}

// startColumns are those of a row q of the inbox for openStartsIn.
func (t Jobs) startColumns() string {
	d := t.dialect()
	return jobrows.IsOpenStart(d) + ` AS is_open,q.parked AS is_parked,` + inboxrow.SQLLabels + ` AS labels,q.was_due AS tried,` + inboxrow.SQLEntryColumns
}

func (t Jobs) openStartsIn(result engine.Result) (starts []*JobRow, _ error) {
	entries, err := hidden.Of(t.Store).EntriesIn(&result)
	if err != nil {
		return nil, err
	}
	for i, row := range query.RowsOf(result) {
		if isOpen := row.Int(0) == 1; !isOpen {
			continue
		}
		it := &JobRow{Start: &entries[i], Labels: labelsIn(row.Text(2))}
		it.Start.Parked = row.Int(1) == 1
		if tried := row.Int(3); tried > 0 {
			it.TriedAt = time.UnixMilli(tried).UTC()
		}
		starts = append(starts, it)
	}
	return starts, nil
}

// Executions reads those with some keys. One that has moved since is returned as it is now.
func (t Jobs) Executions(ctx context.Context, keys []JobKey) (JobRows, error) {
	ids := make([]string, len(keys))
	for i, k := range keys {
		ids[i] = k.ID
	}
	keys, bytes, err := t.fitting(ctx, keys, t.sizesOf(ids))
	if err != nil {
		return JobRows{}, err
	}
	results, err := query.All(ctx, t.Store, t.ofExecutions("rows of jobs", t.executionColumns(), ids[:len(keys)]))
	if err != nil {
		return JobRows{}, err
	}
	found := make(map[string]*JobRow)
	for _, row := range query.RowsOf(results...) {
		found[row.Text(0)] = executionIn(row)
	}
	read := JobRows{Bytes: bytes}
	for _, k := range keys {
		read.Rows = append(read.Rows, found[k.ID])
	}
	return read, nil
}

// sizesOf selects the key and the size of each execution.
func (t Jobs) sizesOf(ids []string) engine.Statement {
	return t.ofExecutions("sizes of jobs", `e.quorate_moved AS moved,e.id AS id,0 AS place,`+sizeOfExecution(t.dialect())+` AS size`, ids)
}

func sizeOfExecution(d engine.Dialect) string {
	return sizeOf(d, "e.data") + `+coalesce(` + firstEntry(sizeOf(d, "j.data")) + `,0)`
}

func firstEntry(column string) string {
	return `(SELECT ` + column + ` FROM quorate_journal j WHERE j.execution_id=v.x AND j.place=0)`
}

// executionColumns are those of an execution e with the id v.x for executionIn.
func (t Jobs) executionColumns() string {
	return `e.id AS id,e.definition_id AS definition,e.quorate_list AS list,e.version AS version,e.quorate_moved AS moved,e.data AS data,` +
		firstEntry("j.data") + ` AS entry,` + labelsOf(t.dialect(), "v.x") + ` AS labels`
}

func executionIn(row query.Row) *JobRow {
	x := new(store.Execution)
	it := &JobRow{Execution: x, FirstEntry: row.Text(6), Labels: labelsIn(row.Text(7))}
	it.Unreadable = x.UnmarshalJSON([]byte(row.Text(5))) != nil
	x.ID, x.DefinitionID, x.Status, x.Version = row.Text(0), row.Text(1), statusOfList(row.Text(2)), row.Int(3)
	if moved := row.Int(4); moved > 0 {
		it.MovedAt = time.UnixMicro(moved).UTC()
	}
	return it
}

// fitting returns the first keys whose rows are not too large together. sizes selects the key and the size of each.
func (t Jobs) fitting(ctx context.Context, keys []JobKey, sizes engine.Statement) (first []JobKey, bytes int, _ error) {
	results, err := query.All(ctx, t.Store, sizes)
	if err != nil {
		return nil, 0, err
	}
	// An execution that moves meanwhile keeps only the id of its key.
	identity := func(k JobKey) JobKey {
		if k.ID != "" {
			k.Order = 0
		}
		return k
	}
	size := make(map[JobKey]int)
	for _, row := range query.RowsOf(results...) {
		size[identity(jobKeyIn(row))] = int(row.Int(3))
	}
	for i, k := range keys {
		bytes += size[identity(k)]
		if bytes >= mostJobBytes {
			return keys[:i+1], bytes, nil
		}
	}
	return keys, bytes, nil
}

// ofExecutions selects from the executions e with some ids v.x.
func (t Jobs) ofExecutions(name, columns string, ids []string) engine.Statement {
	sql := withValues(`substr(?,2)`, len(ids)) + ` SELECT ` + columns + ` FROM v` + lookUpExecution(t.dialect())
	return engine.Statement{Name: name, SQL: sql, Args: query.Args(query.Bound, ids...), Rows: len(ids)}
}

// withValues defines a table v with n rows of one column x.
func withValues(value string, n int) string {
	return `WITH v(x) AS (VALUES (` + value + `)` + strings.Repeat(`,(`+value+`)`, n-1) + `)`
}

func sizeOf(d engine.Dialect, column string) string {
	if d == engine.PostgreSQL {
		return `octet_length(CAST(` + column + ` AS TEXT))`
	}
	return `length(CAST(` + column + ` AS BLOB))`
}

// labelsOf is a JSON object with the labels that the application has given an id.
func labelsOf(d engine.Dialect, id string) string {
	object := `json_group_object(CAST(l.name AS TEXT),CAST(l.value AS TEXT))`
	if d == engine.PostgreSQL {
		object = `CAST(json_object_agg(l.name,l.value) AS TEXT)`
	}
	return `(SELECT ` + object + ` FROM quorate_labels l WHERE l.execution_id=` + id + ` AND l.name NOT LIKE '.%')`
}

func labelsIn(object string) []store.Label {
	return record.SortedLabels(inboxrow.DecodeLabels(object))
}
