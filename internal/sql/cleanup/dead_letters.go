package cleanup

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// DeadLetters removes the events of a definition that were parked for one reason, some time after that.
type DeadLetters struct {
	Definition string
	// Reason is the text with which their errors begin.
	Reason string
	Keep   time.Duration
}

// Run removes events until ctx ends, and reports what fails.
func (d DeadLetters) Run(ctx context.Context, db DB, report func(error)) {
	for ctx.Err() == nil {
		began := time.Now()
		if err := d.pass(ctx, db.Throttled(usualShare)); err != nil && ctx.Err() == nil {
			report(err)
		}
		// A pass goes through all parked events, so it may be late by a tenth of the period, up to an hour.
		pause := min(max(d.Keep/10, Interval), time.Hour)
		retry.Sleep(ctx, max(pause, restAfter(time.Since(began), fullPassShare)))
	}
}

// hasExpired is about a parked row, whose was_due is the time at which it was parked. As for executions, it has to be
// old enough by the database's clock too. Each condition is hidden from the indexes.
const hasExpired = `definition_id||''=?3 AND substr(error,1,length(?4))=?4 AND was_due>0 AND was_due<?5 AND was_due*1000<?6`

// removeExpired tests the row again, since a failover may have given its number to another.
const removeExpired = `DELETE FROM quorate_inbox WHERE seq=?1 AND parked+0=?2 AND ` + hasExpired

func (d DeadLetters) pass(ctx context.Context, db DB) error {
	const expired = "expired"
	args := []engine.Value{engine.Text(d.Definition), engine.Text(d.Reason), engine.Int(db.now().Add(-d.Keep).UnixMilli()), engine.Now(-d.Keep)}
	parked := queue{"expired dead letters", `SELECT seq AS seq,CASE WHEN ` + hasExpired + ` THEN '` + expired + `' END AS id FROM quorate_inbox` +
		query.NoSortOn(db.Engine.Traits().Dialect) + ` WHERE parked=1 AND seq>?1 ORDER BY seq LIMIT ?2`, args}
	var seqs []engine.Value
	if err := parked.scan(ctx, db, expired, func(seq engine.Value, _ string) { seqs = append(seqs, seq) }); err != nil {
		return fmt.Errorf("list parked events: %w", err)
	}
	for page := range slices.Chunk(seqs, 10*MinRemovals) {
		var removals []engine.Statement
		for _, seq := range page {
			removals = append(removals, engine.Statement{Name: "expire dead letter", SQL: removeExpired, Args: append([]engine.Value{seq, engine.Int(1)}, args...)})
		}
		if _, err := db.Exec(ctx, removals); err != nil {
			return fmt.Errorf("remove parked events: %w", err)
		}
	}
	return nil
}
