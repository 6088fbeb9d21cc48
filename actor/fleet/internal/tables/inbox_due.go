package tables

import (
	"context"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// MakeDue sends events again for now that are due later. They get new numbers, by which their owners notice them. An event that
// has been tried or cancelled meanwhile is left alone, so it may be called again.
func (t Inbox) MakeDue(ctx context.Context, seqs []int64, now time.Time) error {
	if len(seqs) == 0 {
		return nil
	}
	const (
		name = "make due"
		// The event of another service is sent as a replayed one, or a trigger would drop it as a repetition.
		insert = `INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,replayed,arrived,event,checkpoints)` +
			` SELECT definition_id,execution_id,slot,CASE WHEN slot<0 THEN 1 ELSE CAST(? AS BIGINT) END,` +
			`CASE WHEN slot<0 THEN 1 ELSE replayed END,arrived,event,checkpoints`
		inOrder = ` ORDER BY due+0,seq`
	)
	d := t.Store.Traits().Dialect
	delayed := ` FROM quorate_inbox WHERE seq IN (` + query.Marks(len(seqs)) + `) AND due-0>? AND parked+attempts+crashes=0` +
		` AND NOT ` + facts.SQLIsWithdrawn(d, "quorate_inbox")
	due := []engine.Value{engine.Int(now.UnixMilli())}
	args := append(query.Args(engine.Int, seqs...), due...)
	stmts := []engine.Statement{
		{Name: name, SQL: insert + delayed + inOrder, Args: slices.Concat(due, args), Rows: len(seqs)},
		{Name: name, SQL: `DELETE` + delayed, Args: args, Rows: len(seqs)},
	}
	if d == engine.PostgreSQL { // another operator may do the same meanwhile, so only one gets the rows
		sql := `WITH moved AS (DELETE` + delayed + ` RETURNING *) ` + insert + ` FROM moved` + inOrder
		stmts = []engine.Statement{{Name: name, SQL: sql, Args: slices.Concat(args, due), Rows: len(seqs)}}
	}
	if n, ok := t.Store.Engine().(engine.Notifier); ok {
		stmts = append(stmts, n.Notification(store.InboxChannel))
	}
	_, err := write(ctx, t.Store, stmts)
	return err
}
