package tables

import (
	"context"
	"slices"
	"strconv"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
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

// CancelsAt returns the urgent requests to cancel that wait at some ids.
func (t Inbox) CancelsAt(ctx context.Context, ids []string) (requests []store.InboxEntry, _ error) {
	d := t.Store.Traits().Dialect
	isRequest := `q.execution_id=v.x AND ` + lasting +
		` AND q.parked+0=0` +
		` AND q.due+0=` + strconv.FormatInt(inboxrow.UrgentAt.UnixMilli(), 10) +
		` AND ` + facts.SQLIsOfKind(d, "q", inboxrow.CancelKind)
	for some := range slices.Chunk(ids, MostJobRows) {
		sql := withValues(`substr(?,2)`, len(some)) +
			` SELECT ` + inboxrow.SQLEntryColumns +
			` FROM v` + lookUp(d, "quorate_inbox", "q", isRequest)
		results, err := query.All(ctx, t.Store, engine.Statement{Name: "cancels at ids", SQL: sql, Args: query.Args(query.Bound, some...), Rows: len(some)})
		if err != nil {
			return nil, err
		}
		entries, err := hidden.Of(t.Store).EntriesIn(&results[0])
		if err != nil {
			return nil, err
		}
		requests = append(requests, entries...)
	}
	return requests, nil
}
