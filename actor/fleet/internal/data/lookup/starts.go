package lookup

import (
	"context"
	"errors"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// FindPlainStart returns the oldest start that matches among those that were sent to be handled at once, or nil.
// Without the store's indexes for jobs it may go through the whole backlog of the definition.
func (q Events) FindPlainStart(ctx context.Context, match func(*store.InboxEntry) bool) (*store.InboxEntry, error) {
	if !hidden.Of(q.Store).CanSearchJobs() {
		return q.find(ctx, plain, byDefinition, 1, match)
	}
	// The expressions keep the other indexes from being chosen.
	condition := jobrows.Starts(q.Store.Traits().Dialect) + ` AND due+parked=0 AND definition_id||''=?4`
	return q.find(ctx, condition, "seq+0", 1, match)
}

// FindLastingByTurn is FindLasting without timers, in about the order of their turns: first the events that have been tried,
// then the others as they fall due, and last the parked ones.
func (q Events) FindLastingByTurn(ctx context.Context, match func(*store.InboxEntry) bool) (*store.InboxEntry, error) {
	const where = `execution_id=?1 AND ` + lasting + ` AND coalesce(name,'')='' AND definition_id||''=?2` +
		` ORDER BY parked,CASE WHEN parked=0 AND (attempts+retry_at>0 OR error<>'') THEN 0 ELSE 1 END,CASE WHEN parked=0 THEN due ELSE 0 END,seq+0 LIMIT ?3 OFFSET ?4`
	for limit, read := page, 0; ; {
		rows, err := hidden.Of(q.Store).Entries(ctx, "find event", where, engine.Text(q.ID), engine.Text(q.Definition), engine.Int(int64(limit)), engine.Int(int64(read)))
		if errors.Is(err, store.ErrTooLarge) && limit > 1 {
			limit = 1
			continue
		}
		if err != nil {
			return nil, err
		}
		for _, e := range rows {
			if match(&e) {
				return &e, nil
			}
		}
		if len(rows) < limit {
			return nil, nil
		}
		read += len(rows)
	}
}
