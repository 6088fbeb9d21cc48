package cleanup

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// The earlier jobs of an id expire by their own ends. So they go while the id stays busy, and a failed one stays when the
// success behind it goes. Erasure takes them all, and so does a deletion unless it is to spare the failed ones.

var (
	// A trigger removes the history with the execution, unless this mark is there.
	markSpared = plan.NewText("delete", `WITH w(id) AS (VALUES {(?)}) INSERT INTO quorate_history(execution_id,ending,place,definition_id,finished,data)`+
		` SELECT w.id,'`+plan.Spared+`',0,'',0,'' FROM w WHERE (SELECT 1 FROM quorate_history h WHERE h.execution_id=w.id LIMIT 1)=1`).Chunked()
	unmarkSpared = dialects{
		engine.SQLite: plan.NewText("delete", `DELETE FROM quorate_history WHERE execution_id IN ({?}) AND ending='`+plan.Spared+`'`).Chunked(),
		engine.PostgreSQL: plan.NewText("delete", `WITH w(id) AS (VALUES {(?)}) DELETE FROM quorate_history`+
			` WHERE execution_id=ANY(ARRAY(SELECT w.id FROM w)) AND ending='`+plan.Spared+`'`),
	}

	deleteSucceeded = deleteGoneIf("quorate_history", "execution_id", `ending='`+plan.EndedDone+`'`)

	eraseHistory           = deleteGone("quorate_history", "execution_id")
	eraseEarlierChildren   = eraseEarlierBy("parent")
	eraseEarlierOnBehalfOf = eraseEarlierBy("behalf")
)

func eraseEarlierBy(column string) dialects {
	return dialects{
		engine.SQLite:     plan.NewText("erase", `DELETE FROM quorate_history WHERE `+column+` IN ({?})`).Chunked(),
		engine.PostgreSQL: plan.NewText("erase", `WITH w(id) AS (VALUES {(?)}) DELETE FROM quorate_history WHERE `+column+`=ANY(ARRAY(SELECT w.id FROM w))`),
	}
}

// historyPage is how many earlier jobs one transaction removes.
const historyPage = 256

const expiredJobs = ` FROM quorate_history WHERE definition_id=?1 AND ending=?2 AND finished>0 AND finished>=?3 AND finished<?4 AND finished<?5 ORDER BY finished LIMIT ?6`

func (r *Retention) argsOfExpiredJobs(from int64, before time.Time, limit int64) []engine.Value {
	return []engine.Value{engine.Text(r.Definition), engine.Text(string(r.Ending)), engine.Int(from), engine.Int(before.UnixMicro()), engine.Now(-r.Keep), engine.Int(limit)}
}

func (r *Retention) findOldestExpiredJob(from int64, before time.Time) engine.Statement {
	return engine.Statement{Name: "expired earlier jobs", SQL: `SELECT finished AS finished` + expiredJobs, Args: r.argsOfExpiredJobs(from, before, 1)}
}

// oldestExpiredJob returns when that has finished, or 0 if there is none.
func (r *Retention) oldestExpiredJob(ctx context.Context, db DB, from int64, before time.Time) (int64, error) {
	oldest, err := db.AllRows(ctx, r.findOldestExpiredJob(from, before))
	if err != nil {
		return 0, fmt.Errorf("list earlier jobs: %w", err)
	}
	if len(oldest) == 0 {
		return 0, nil
	}
	return oldest[0].Int(0), nil
}

// expireEarlierJobs removes those that finished before a time, and are old enough by the database's clock too. It returns how many.
func (r *Retention) expireEarlierJobs(ctx context.Context, db DB, before time.Time) (n int, err error) {
	remove := `DELETE FROM quorate_history WHERE rowid IN (SELECT rowid` + expiredJobs + `)`
	if db.isPostgres() { // it waits for no commit that trims the same rows in another order
		remove = `DELETE FROM quorate_history WHERE ctid=ANY(ARRAY(SELECT ctid` + expiredJobs + ` FOR UPDATE SKIP LOCKED))`
	}
	deadline := time.Now().Add(Interval / 2) // from then on it does not rest, or it would fall behind
	for from := int64(0); ; {
		began := time.Now()
		if from, err = r.oldestExpiredJob(ctx, db, from, before); from == 0 {
			return n, err
		}
		results, err := db.Exec(ctx, []engine.Statement{{Name: "expire earlier jobs", SQL: remove, Args: r.argsOfExpiredJobs(from, before, historyPage)}})
		if err != nil {
			return n, fmt.Errorf("remove earlier jobs: %w", err)
		}
		n += int(results[0].RowsAffected)
		if results[0].RowsAffected < historyPage {
			return n, nil
		}
		if !retry.Sleep(ctx, min(restAfter(time.Since(began), usualShare), time.Until(deadline))) {
			return n, retry.Ended(ctx)
		}
	}
}

// OldJobs selects earlier jobs by their own ends, for a purge.
type OldJobs struct {
	Definition string // "" for all
	Endings    []Ending
	Before     time.Time
}

// Exist reports whether there are any.
func (o OldJobs) Exist(ctx context.Context, db DB) (bool, error) {
	parts, err := o.parts(ctx, db)
	for _, r := range parts {
		if oldest, err := r.oldestExpiredJob(ctx, db, 0, o.Before); oldest > 0 || err != nil {
			return oldest > 0, err
		}
	}
	return false, err
}

// Remove removes them, and returns how many.
func (o OldJobs) Remove(ctx context.Context, db DB) (total int, _ error) {
	parts, err := o.parts(ctx, db)
	for _, r := range parts {
		n, err := r.expireEarlierJobs(ctx, db, o.Before)
		total += n
		if err != nil {
			return total, err
		}
	}
	return total, err
}

// parts returns a retention for each definition and ending.
func (o OldJobs) parts(ctx context.Context, db DB) (parts []*Retention, err error) {
	definitions := []string{o.Definition}
	if o.Definition == "" && len(o.Endings) > 0 {
		definitions, err = definitionsWithHistory(ctx, db)
	}
	for _, definition := range definitions {
		for _, ending := range o.Endings {
			parts = append(parts, &Retention{Definition: definition, Ending: ending})
		}
	}
	return parts, err
}

func definitionsWithHistory(ctx context.Context, db DB) (names []string, _ error) {
	const next = `SELECT definition_id AS definition FROM quorate_history WHERE definition_id>substr(?1,2) AND finished>0 ORDER BY definition_id,ending,finished LIMIT 1`
	for after := ""; ; names = append(names, after) {
		rows, err := db.Rows(ctx, "definitions of earlier jobs", next, query.Bound(after))
		if err != nil {
			return nil, fmt.Errorf("list earlier jobs: %w", err)
		}
		if len(rows) == 0 {
			return names, nil
		}
		after = rows[0].Text(0)
	}
}
