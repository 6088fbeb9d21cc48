package tables

import (
	"context"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// HasCheapGlance reports whether [Inbox.Glance] costs much less than a poll, which a cluster has to confirm with a majority.
func (t Inbox) HasCheapGlance() bool {
	traits := t.Store.Traits()
	return traits.Dialect == engine.SQLite && nature.IsReplicated(traits)
}

// Glance returns the highest number that was given out, as far as one node knows. So it may be out of date.
func (t Inbox) Glance(ctx context.Context) (int64, error) {
	ctx, cancel := context.WithTimeout(enginectx.Dispensable.Mark(ctx), t.Store.TimeLimit())
	defer cancel()
	results, err := t.Store.Engine().Query(ctx, engine.Weak, []engine.Statement{{Name: "last event", SQL: headSQLite}})
	if err != nil {
		return 0, err
	}
	rows := query.RowsOf(results...)
	if len(rows) != 1 {
		return 0, engine.ErrProtocol
	}
	return rows[0].Int(0), nil
}
