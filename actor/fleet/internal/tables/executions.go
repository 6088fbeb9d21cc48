package tables

import (
	"cmp"
	"context"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Executions is the table executions.
type Executions struct{ Store *store.Store }

// RawExecution is one as it is stored, whether or not its JSON is valid.
type RawExecution struct {
	Definition string
	Version    int64
	Data       string
}

// Raw returns the row of an execution. Its Version is 0 if there is none, or if that column is not a number.
func (t Executions) Raw(ctx context.Context, id string) (RawExecution, error) {
	row, err := query.First(ctx, t.Store, "raw execution", `SELECT definition_id,version,data FROM executions WHERE id=?`, engine.Text(id))
	return RawExecution{Definition: row.Text(0), Version: row.Int(1), Data: row.Text(2)}, err
}

// Columns returns what is stored outside an execution's JSON.
func (t Executions) Columns(ctx context.Context, id string) (*store.Execution, error) {
	row, err := query.First(ctx, t.Store, "unreadable execution", `SELECT definition_id AS definition_id,version AS version FROM executions WHERE id=?`, engine.Text(id))
	if row == nil {
		return nil, cmp.Or[error](err, &store.NotFoundError{ID: id})
	}
	return &store.Execution{ID: id, DefinitionID: row.Text(0), Version: row.Int(1)}, nil
}

// Definitions returns those that have executions, by one look into an index for each.
func (t Executions) Definitions(ctx context.Context) ([]string, error) {
	rows, err := query.Rows(ctx, t.Store, "definitions", `WITH RECURSIVE `+query.Definitions("executions n WHERE true")+` SELECT x AS x FROM d WHERE x<>''`)
	return each(rows, firstText), err
}

// Ending is when an execution was done or has failed.
type Ending struct {
	At     time.Time
	Failed bool
}

// EndedSince selects the endings of a definition after a time.
type EndedSince struct {
	Definition string
	Time       time.Time
}

// LatestEndings returns up to limit for each selection, in one request. Of the earlier jobs of an id it has those that
// have failed. The others need not be kept, so workers report them: see cleanup.Successes.
func (t Executions) LatestEndings(ctx context.Context, selections []EndedSince, limit int) ([][]Ending, error) {
	var latest []string
	for _, list := range []string{"DONE", "DONE+", "FAILED", "FAILED+"} {
		latest = append(latest, `SELECT * FROM (SELECT quorate_list,quorate_moved FROM executions WHERE definition_id=?1 AND quorate_list='`+list+
			`' AND quorate_moved>?2 ORDER BY quorate_moved DESC LIMIT ?3) p`)
	}
	latest = append(latest, `SELECT * FROM (SELECT 'FAILED' AS quorate_list,finished AS quorate_moved FROM quorate_history`+
		` WHERE definition_id=?1 AND ending='`+plan.EndedFailed+`' AND finished>?2 AND finished>0 ORDER BY finished DESC LIMIT ?3) p`)
	sql := `SELECT quorate_list AS list,quorate_moved AS moved FROM (` + strings.Join(latest, ` UNION ALL `) + ` ORDER BY quorate_moved DESC LIMIT ?3) q`
	stmts := make([]engine.Statement, len(selections))
	for i, s := range selections {
		stmts[i] = engine.Statement{Name: "latest endings", SQL: sql, Args: []engine.Value{engine.Text(s.Definition), engine.Int(s.Time.UnixMicro()), engine.Int(int64(limit))}}
	}
	results, err := query.All(ctx, t.Store, stmts...)
	endings := make([][]Ending, len(results))
	for i := range results {
		endings[i] = each(query.RowsOf(results[i]), func(row query.Row) Ending {
			return Ending{At: time.UnixMicro(row.Int(1)), Failed: strings.HasPrefix(row.Text(0), "FAILED")}
		})
	}
	return endings, err
}

// Empty lets a commit remove the timeline, journal, children and labels of an execution that stays.
func Empty(c *store.Commit, id string) {
	c.Exec(`DELETE FROM trace WHERE execution_id=?`, id)
	c.Exec(`DELETE FROM quorate_journal WHERE execution_id=?`, id)
	c.Exec(`DELETE FROM quorate_children WHERE parent_id=?`, id)
	RemoveLabels(c, id)
}
