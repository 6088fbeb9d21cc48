package tables

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// History is quorate_history. Commits write it: see [plan.EarlierJob].
type History struct{ Store *store.Store }

// EarlierJob is a row of it.
type EarlierJob struct {
	Place      int64
	Definition string
	Finished   time.Time
	Data       string
}

const earlierColumns = `place AS place,definition_id AS definition,finished AS finished,data AS data`

func earlierIn(row query.Row) EarlierJob {
	return EarlierJob{Place: row.Int(0), Definition: row.Text(1), Finished: time.UnixMicro(row.Int(2)).UTC(), Data: row.Text(3)}
}

const (
	// LastJob is the place that [History.From] gives to the finished execution of an id.
	LastJob = 1 << 50

	// A page has so many rows at most, and ends with the one that reaches 4 Mi characters.
	historyPage = 100
	historyRows = `SELECT ` + earlierColumns + ` FROM quorate_history WHERE execution_id=?1 AND place<=?2 AND ending=`
	readHistory = `SELECT place AS place,definition AS definition,finished AS finished,data AS data,found AS found FROM (` +
		`SELECT q.*,sum(length(data)) OVER (ORDER BY place DESC)-length(data) AS earlier,count(*) OVER () AS found FROM (` +
		`SELECT * FROM (` + historyRows + `'` + plan.EndedDone + `' ORDER BY place DESC LIMIT ?3) d` +
		` UNION ALL SELECT * FROM (` + historyRows + `'` + plan.EndedFailed + `' ORDER BY place DESC LIMIT ?3) f` +
		` UNION ALL SELECT ?4,%s,quorate_moved,%s FROM executions WHERE id=?1 AND ?2>=?4 AND rtrim(quorate_list,'+') IN ('DONE','FAILED','CANCELLED')` +
		` ORDER BY place DESC LIMIT ?3) q) p WHERE earlier<4194304 ORDER BY place DESC`
)

// From returns a page of an id's jobs from a place downwards, and whether more may follow. The execution comes in the same
// statement, so that a job is neither missed nor seen twice when the next one replaces it.
func (t History) From(ctx context.Context, id string, place int64, limit int) (_ []EarlierJob, more bool, _ error) {
	d, size := t.Store.Traits().Dialect, int64(min(limit, historyPage))
	sql := fmt.Sprintf(readHistory, query.InByteOrder(d, "definition_id"), query.InByteOrder(d, "CAST(data AS TEXT)"))
	rows, err := query.Rows(ctx, byKey(t.Store), "read history", sql, engine.Text(id), engine.Int(place), engine.Int(size), engine.Int(LastJob))
	if len(rows) > 0 {
		found := rows[0].Int(4)
		more = found == size || found > int64(len(rows))
	}
	return each(rows, earlierIn), more, err
}

// WithKey returns the job that has a key, as [record.IndexedKey] gives it, or nil.
func (t History) WithKey(ctx context.Context, key string) (*EarlierJob, error) {
	row, err := query.First(ctx, t.Store, "find earlier job", `SELECT `+earlierColumns+` FROM quorate_history WHERE job_key=? ORDER BY place DESC LIMIT 1`, engine.Text(key))
	if row == nil {
		return nil, err
	}
	return new(earlierIn(row)), nil
}

// Newest returns the newest earlier job of an id, or nil.
func (t History) Newest(ctx context.Context, id string) (*EarlierJob, error) {
	jobs, _, err := t.From(ctx, id, LastJob-1, 1)
	if len(jobs) == 0 {
		return nil, err
	}
	return &jobs[0], nil
}

// DeleteOutlived removes the jobs of an id that has no execution. Those of any other id go with its execution.
func (t History) DeleteOutlived(ctx context.Context, id string) error {
	const remove = `DELETE FROM quorate_history WHERE execution_id=?1 AND (SELECT 1 FROM executions e WHERE e.id=?2 LIMIT 1) IS NULL`
	_, err := write(ctx, t.Store, []engine.Statement{{Name: "delete earlier jobs", SQL: remove, Args: []engine.Value{engine.Text(id), engine.Text(id)}}})
	return err
}

// Delete removes one earlier job. The error is [store.ErrNotFound] if that is not there.
func (t History) Delete(ctx context.Context, id string, hasFailed bool, place int64, finished time.Time) error {
	const remove = `DELETE FROM quorate_history WHERE execution_id=substr(?,2) AND ending=? AND place=? AND finished+0=?`
	ending := plan.EndedDone
	if hasFailed {
		ending = plan.EndedFailed
	}
	args := []engine.Value{query.Bound(id), engine.Text(ending), engine.Int(place), engine.Int(finished.UnixMicro())}
	results, err := write(ctx, t.Store, []engine.Statement{{Name: "delete earlier job", SQL: remove, Args: args}})
	if err == nil && results[0].RowsAffected == 0 {
		return store.ErrNotFound
	}
	return err
}

// Requeue takes a failed job out of the history and sends its start, in one transaction. It reports false if the job was not there
// any more. Unless callID is "", the replies to that call go too. It leaves the execution alone, so a job that runs is not disturbed.
func (t History) Requeue(ctx context.Context, key string, job *EarlierJob, start store.Send, callID string) (bool, error) {
	event, err := start.Event.MarshalJSON()
	if err != nil {
		return false, err
	}
	const (
		row    = ` FROM quorate_history WHERE job_key=?1 AND place+0=?2 AND finished=?3`
		insert = `INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event) SELECT definition_id,execution_id,CAST(?4 AS BIGINT),CAST(?5 AS BIGINT),CAST(?6 AS TEXT)`
		name   = "mend earlier job"
	)
	args := []engine.Value{
		engine.Text(key), engine.Int(job.Place), engine.Int(job.Finished.UnixMicro()),
		engine.Int(plan.Slot(start.DefinitionID, start.ExecutionID)), engine.Int(start.At.UnixMilli()), engine.Text(string(event)),
	}
	ofRow := args[:3:3]
	var stmts []engine.Statement
	if callID != "" {
		stmts = append(stmts, engine.Statement{Name: name, SQL: `DELETE FROM quorate_replies WHERE execution_id=?4 AND call_id=?5 AND (SELECT 1` + row + `)=1`,
			Args: append(ofRow, engine.Text(start.ExecutionID), engine.Text(callID))})
	}
	sending := len(stmts)
	if t.Store.Traits().Dialect == engine.PostgreSQL { // another operator may mend the same job meanwhile, so only one gets the row
		stmts = append(stmts, engine.Statement{Name: name, SQL: `WITH w AS (DELETE` + row + ` RETURNING definition_id,execution_id) ` + insert + ` FROM w`, Args: args})
	} else {
		stmts = append(stmts, engine.Statement{Name: name, SQL: insert + row, Args: args}, engine.Statement{Name: name, SQL: `DELETE` + row, Args: ofRow})
	}
	if n, ok := t.Store.Engine().(engine.Notifier); ok {
		stmts = append(stmts, n.Notification(store.InboxChannel))
	}
	results, err := write(ctx, t.Store, stmts)
	if err != nil {
		return false, fmt.Errorf("%s: %w", name, err)
	}
	return results[sending].RowsAffected > 0, nil
}

// Origin tells whose an earlier job at an id is. Both fields are "" unless it was a child.
type Origin struct{ ID, Parent, OnBehalfOf string }

var originsOf = plan.NewText("erased ids", `SELECT DISTINCT execution_id AS id,parent AS parent,behalf AS behalf FROM quorate_history WHERE execution_id IN ({?})`)

// EarlierJobsAt returns the origins of the earlier jobs at some ids.
func (t Erasure) EarlierJobsAt(ctx context.Context, ids []string) ([]Origin, error) {
	rows, err := t.rowsFor(ctx, originsOf, ids)
	return each(rows, func(row query.Row) Origin { return Origin{row.Text(0), row.Text(1), row.Text(2)} }), err
}
