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

// IsOwnWorker selects the anchors in quorate_rwlock_holders that workers of this version of the store have taken.
// A new version has to add its own mark to the ids of providers, and look for that here.
const IsOwnWorker = lease.IsAnchor + ` AND token LIKE '%+` + lease.KnowsStore8 + `%'`

// AwaitWorkers refuses if a worker of this release renews its anchor. For one that was killed it waits until its
// deadline, or for a whole lease if a wrong clock has set that. Workers of the previous release may go on.
func AwaitWorkers(ctx context.Context, eng engine.Engine) error {
	const sql = `SELECT token,version,lease_us FROM quorate_rwlock_holders WHERE ` + IsOwnWorker + ` AND deadline_us>?`
	var first map[string]int64 // versions, by token
	var since time.Time
	for {
		rows, err := read(ctx, eng, sql, engine.Now(0))
		if isMissing(err) && !engine.HeldUp(err) {
			return nil // no fleet has ever run
		}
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
