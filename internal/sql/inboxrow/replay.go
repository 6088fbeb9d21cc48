package inboxrow

import (
	"slices"
	"time"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Replay returns the statements that requeue parked events. There is at least one number in seqs. The statements put mark
// before the errors of the events in marked, a subset of seqs.
func Replay(d engine.Dialect, now time.Time, seqs, marked []int64, mark string) []engine.Statement {
	args := query.Args(engine.Int, seqs...)
	parked := ` FROM quorate_inbox WHERE parked+0=1 AND seq IN (` + query.Marks(len(seqs)) + `)`
	// Each parked row is replaced by a new one, with replayed=1 and due=1. That due time puts the event before the other events
	// of its execution. Its arrival time is now, or the time for which it was parked would make it count as late.
	insert := `INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,replayed,arrived,event,checkpoints,attempts,exhausted_after,exhausted_by,earlier_errors)` +
		` SELECT definition_id,execution_id,slot,1,1,CAST(? AS BIGINT),event,checkpoints,exhausted_after,exhausted_after,` +
		`CASE WHEN exhausted_after>0 THEN exhausted_by END,` + SQLReplayedErrors(d)
	arrived := []engine.Value{engine.Int(now.UnixMilli())}
	stmts := []engine.Statement{
		{Name: "replay", SQL: insert + parked + ` ORDER BY seq`, Args: slices.Concat(arrived, args)},
		{Name: "replay", SQL: `DELETE` + parked, Args: args},
	}
	if d == engine.PostgreSQL {
		// Two transactions may replay the same events at once. Inserting only what the DELETE returns requeues each event once.
		stmts = []engine.Statement{
			{Name: "replay", SQL: `WITH w AS (DELETE` + parked + ` RETURNING seq,definition_id,execution_id,slot,event,checkpoints,exhausted_after,exhausted_by,error,earlier_errors) ` + insert + ` FROM w ORDER BY seq`, Args: slices.Concat(args, arrived)},
		}
	}
	if len(marked) > 0 {
		stmts = slices.Insert(stmts, 0, engine.Statement{
			Name: "replay",
			SQL:  `UPDATE quorate_inbox SET error=CAST(? AS TEXT)||error WHERE parked+0=1 AND seq IN (` + query.Marks(len(marked)) + `)`,
			Args: slices.Concat([]engine.Value{engine.Text(mark)}, query.Args(engine.Int, marked...)),
		})
	}
	return stmts
}
