package store

import (
	"context"

	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/internal/lookups"
)

// Tables returns the access by which other packages send their SQL through the store.
func (b bridge) Tables() tableAccess { return tableAccess(b) }

type tableAccess bridge

// DB sends requests within the store's time limit, and reports them to the hook of [WithOnRequest].
func (a tableAccess) DB() cleanup.DB { return a.s.tables() }

// ByKey is for queries that find their rows by a key, and so may share requests: see package lookups.
func (a tableAccess) ByKey() query.Store { return lookupStore{a.s} }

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
