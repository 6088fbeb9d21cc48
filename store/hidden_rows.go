package store

import (
	"context"

	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/internal/lookups"
)

// Lookups returns the store for queries that find their rows by a key, and so may share requests: see package lookups.
func (b bridge) Lookups() query.Store { return lookupStore{b.s} }

type lookupStore struct{ *Store }

func (s lookupStore) Engine() engine.Engine { return lookupEngine{s.eng, s.lookups} }

type lookupEngine struct {
	engine.Engine
	sharer *lookups.Sharer
}

func (e lookupEngine) Query(ctx context.Context, level Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	return e.sharer.Query(ctx, level, stmts)
}

// EntriesIn decodes rows that have the columns inboxrow.SQLEntryColumns.
func (bridge) EntriesIn(rows *engine.Result) ([]InboxEntry, error) { return entriesIn(rows, false) }

// A page of a journal ends with the row that reaches 4 Mi characters.
const journalPage = `SELECT p.place AS place,(SELECT j.data FROM quorate_journal j WHERE j.execution_id=?1 AND j.place=p.place) AS data` +
	` FROM (SELECT place,sum(n) OVER (ORDER BY place)-n AS earlier` +
	` FROM (SELECT place,length(data) AS n FROM quorate_journal WHERE execution_id=?1 AND place>=?2 AND place<?3) q) p` +
	` WHERE p.earlier<4194304 ORDER BY p.place`

// Journal returns the first page of an execution's rows from one place up to another.
func (b bridge) Journal(ctx context.Context, id string, from, end int64) ([]plan.JournalRow, error) {
	rows, err := query.Rows(ctx, b.Lookups(), "read journal", journalPage, engine.Text(id), engine.Int(from), engine.Int(end))
	page := make([]plan.JournalRow, len(rows))
	for i, row := range rows {
		page[i] = plan.JournalRow{Place: row.Int(0), Data: row.Text(1)}
	}
	return page, err
}
