package store

import (
	"cmp"
	"context"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

const (
	sweepPage = 128
	// sweepShare is the part of the time for which a sweep keeps the database busy.
	sweepShare = 0.1
	// A sweep that takes longer than sweepPatience is not keeping up, and stops resting.
	sweepPatience = time.Hour
)

// Sweep deletes the expired executions, in small transactions with pauses. If there are none, it writes nothing, not
// even to rqlite's log. An execution that the database refuses to delete blocks no other.
func (x expiry) Sweep(ctx context.Context) error {
	s, deadline := x.s, time.Now().Add(sweepPatience)
	ctx = enginectx.Poll.Mark(ctx) // Each deletion checks its version, so an old state does no harm.
	var refusal error
	for after := (labelledExpiry{at: "0"}); ; {
		ids, last, err := x.nextExpired(ctx, after)
		if err != nil || len(ids) == 0 {
			return cmp.Or(err, refusal)
		}
		victims, err := s.findExpired(ctx, loadsOf(ids))
		if err != nil {
			return err
		}
		refused := 0
		deleted, err := s.purger.Expire(ctx, s.tables(), victims, sweepShare, deadline, func(_ *cleanup.Victim, err error) {
			refused, refusal = refused+1, err
		})
		// Two processes that sweep the same rows would only double the load, so the slower one stops.
		isOvertaken := 2*(deleted+refused) < len(victims)
		if err != nil || isOvertaken || len(ids) < sweepPage {
			return cmp.Or(err, refusal)
		}
		after = last
	}
}

// labelledExpiry is a position among the labels of expiry.
type labelledExpiry struct{ at, id string }

// nextExpired returns a page of the ids whose labels say that they have expired, and the position of the last.
func (x expiry) nextExpired(ctx context.Context, after labelledExpiry) (ids []string, last labelledExpiry, _ error) {
	results, err := x.s.query(ctx, Linearizable, []engine.Statement{{
		Name: "expired",
		SQL: `SELECT l.value AS at,l.execution_id AS id FROM quorate_labels l` + query.NoSortOn(x.s.traits.Dialect) +
			` WHERE l.name='` + facts.LabelExpires + `' AND (l.value,l.execution_id)>(?,substr(?,2)) ORDER BY l.value,l.execution_id LIMIT ?`,
		Args: []engine.Value{engine.Text(after.at), query.Bound(after.id), engine.Int(sweepPage)},
	}})
	rows := query.RowsOf(results...)
	if err != nil || len(rows) == 0 {
		return nil, last, err
	}
	now, err := x.Now(ctx)
	if err != nil {
		return nil, last, err
	}
	due := expiryLabel(expiryMicros(now))
	for _, row := range rows {
		if row.Text(0) <= due {
			last = labelledExpiry{at: row.Text(0), id: row.Text(1)}
			ids = append(ids, last.id)
		}
	}
	return ids, last, nil
}
