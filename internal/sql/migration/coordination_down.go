package migration

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/store/engine"
)

// untieSlots is the step down from version 3, whose tied slots version 2 would wait for forever.
// Each gets the lease of its anchor. That is safe beside a holder that still lives: it counts on no
// more, finds its anchor gone, and ties nothing while the version is 2.
var untieSlots = &Step{To: 2, Ready: awaitAnchors, SQL: func(traits engine.Traits) []string {
	return append(excludeWriters(traits.Dialect, "quorate_locks,quorate_rwlocks,quorate_rwlock_holders"),
		`UPDATE quorate_locks SET version=version+1,lease_us=coalesce((SELECT a.lease_us`+lease.FromAnchor+`),0),deadline_us=`+lease.SlotDeadline+
			` WHERE name>'`+lease.AnchorName+`' AND `+lease.IsTied,
		`DELETE FROM quorate_rwlock_holders WHERE name='`+lease.AnchorName+`'`,
		`DELETE FROM quorate_rwlocks WHERE name='`+lease.AnchorName+`'`)
}}

// awaitAnchors refuses if a worker renews its anchor. For one that was killed it waits until its
// deadline, or for a whole lease if a wrong clock has set that.
func awaitAnchors(ctx context.Context, eng engine.Engine) error {
	const sql = `SELECT token,version,lease_us FROM quorate_rwlock_holders WHERE ` + lease.IsAnchor + ` AND deadline_us>?`
	var first map[string]int64 // versions, by token
	var since time.Time
	for {
		rows, err := read(ctx, eng, sql, engine.Now(0))
		if err != nil {
			return err
		}
		versions := make(map[string]int64)
		var workers []string
		renewed := false
		for _, row := range rows {
			token, leaseMicros := row.Text(0), row.Int(2)
			versions[token] = row.Int(1)
			changed := first != nil && first[token] != versions[token]
			if first == nil || changed || time.Since(since).Microseconds() < leaseMicros {
				workers = append(workers, cmp.Or(lease.Worker(token)))
			}
			renewed = renewed || changed
		}
		switch {
		case len(workers) == 0:
			return nil
		case renewed:
			return InUse("stop the workers of this release", slices.Compact(slices.Sorted(slices.Values(workers))))
		case first == nil:
			first, since = versions, time.Now()
		}
		if !retry.Sleep(ctx, 200*time.Millisecond) {
			return retry.Ended(ctx)
		}
	}
}
