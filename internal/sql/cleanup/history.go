package cleanup

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// The earlier jobs of an id expire by their own ends. So they go while the id stays busy, and a failed one stays when the
// success behind it goes. Deletion and erasure take them all.

var (
	// A trigger removes the history with the execution, unless this mark is there.
	markSpared = plan.NewText("delete", `WITH w(id) AS (VALUES {(?)}) INSERT INTO quorate_history(execution_id,ending,place,definition_id,finished,data)`+
		` SELECT w.id,'`+plan.Spared+`',0,'',0,'' FROM w WHERE (SELECT 1 FROM quorate_history h WHERE h.execution_id=w.id LIMIT 1)=1`).Chunked()
	unmarkSpared = dialects{
		engine.SQLite: plan.NewText("delete", `DELETE FROM quorate_history WHERE execution_id IN ({?}) AND ending='`+plan.Spared+`'`).Chunked(),
		engine.PostgreSQL: plan.NewText("delete", `WITH w(id) AS (VALUES {(?)}) DELETE FROM quorate_history`+
			` WHERE execution_id=ANY(ARRAY(SELECT w.id FROM w)) AND ending='`+plan.Spared+`'`),
	}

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

var failedJobsAt = plan.NewText("failed earlier jobs", `WITH w(id) AS (VALUES {(?)}) SELECT w.id AS id FROM w`+
	` WHERE (SELECT 1 FROM quorate_history h WHERE h.execution_id=w.id AND h.ending='`+plan.EndedFailed+`' LIMIT 1)=1`)

// WithFailedJobs returns those of some ids whose deletion would take an earlier job along that has failed.
func WithFailedJobs(ctx context.Context, db DB, ids []string) (map[string]bool, error) {
	traits := db.Engine.Traits()
	found := make(map[string]bool)
	for some := range slices.Chunk(ids, pageSize) {
		look := plan.Rows{Text: failedJobsAt, Args: query.Args(engine.Text, some...)}
		rows, err := db.AllRows(ctx, look.Emit(nil, &traits)...)
		if err != nil {
			return nil, fmt.Errorf("look for failed jobs: %w", err)
		}
		for _, row := range rows {
			found[row.Text(0)] = true
		}
	}
	return found, nil
}

// historyPage is how many earlier jobs one transaction removes.
const historyPage = 256

// expireEarlierJobs removes those that finished before a time, and are old enough by the database's clock too.
func (r *Retention) expireEarlierJobs(ctx context.Context, db DB, before time.Time) error {
	const expired = ` FROM quorate_history WHERE definition_id=?1 AND ending=?2 AND finished>0 AND finished>=?3 AND finished<?4 AND finished<?5 ORDER BY finished LIMIT ?6`
	remove := `DELETE FROM quorate_history WHERE rowid IN (SELECT rowid` + expired + `)`
	if db.isPostgres() { // it waits for no commit that trims the same rows in another order
		remove = `DELETE FROM quorate_history WHERE ctid=ANY(ARRAY(SELECT ctid` + expired + ` FOR UPDATE SKIP LOCKED))`
	}
	deadline := time.Now().Add(Interval / 2) // from then on it does not rest, or it would fall behind
	for from := int64(0); ; {
		began := time.Now()
		args := func(limit int64) []engine.Value {
			return []engine.Value{engine.Text(r.Definition), engine.Text(string(r.Ending)), engine.Int(from), engine.Int(before.UnixMicro()), engine.Now(-r.Keep), engine.Int(limit)}
		}
		oldest, err := db.Rows(ctx, "expired earlier jobs", `SELECT finished AS finished`+expired, args(1)...)
		if err != nil {
			return fmt.Errorf("list earlier jobs: %w", err)
		}
		if len(oldest) == 0 {
			return nil
		}
		from = oldest[0].Int(0)
		results, err := db.Exec(ctx, []engine.Statement{{Name: "expire earlier jobs", SQL: remove, Args: args(historyPage)}})
		if err != nil {
			return fmt.Errorf("remove earlier jobs: %w", err)
		}
		if results[0].RowsAffected < historyPage {
			return nil
		}
		if !retry.Sleep(ctx, min(restAfter(time.Since(began), usualShare), time.Until(deadline))) {
			return retry.Ended(ctx)
		}
	}
}
