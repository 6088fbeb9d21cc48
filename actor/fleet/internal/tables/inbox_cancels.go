package tables

import (
	"context"

	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// AskedToCancel goes through a page of the urgent events behind a number. It returns an id for each request to cancel an
// execution of a definition, and the last number that it has seen, or after.
func (t Inbox) AskedToCancel(ctx context.Context, definition string, after int64) (ids []string, last int64, _ error) {
	d := t.Store.Traits().Dialect
	behind := `due=?2 AND seq>?3`
	if d == engine.PostgreSQL { // With a condition on the number alone, it may take the primary key.
		behind = `(due,seq)>(?2,?3) AND due<=?2`
	}
	sql := `SELECT q.seq AS seq,` +
		`CASE WHEN q.definition_id=substr(?1,2) AND ` + facts.SQLIsOfKind(d, "q", inboxrow.CancelKind) + ` THEN q.execution_id END AS id` +
		` FROM quorate_inbox q` + query.NoSortOn(d) +
		` WHERE due>0 AND parked=0 AND ` + behind +
		` ORDER BY q.due,q.seq LIMIT 250`
	rows, err := query.Rows(ctx, t.Store, "requests to cancel", sql, query.Bound(definition), engine.Int(inboxrow.UrgentAt.UnixMilli()), engine.Int(after))
	last = after
	for _, row := range rows {
		last = row.Int(0)
		if id := row.Text(1); id != "" {
			ids = append(ids, id)
		}
	}
	return ids, last, err
}
