package coordination

import (
	"context"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// abandonedAfter is how long after its expiry a lease's row is deleted. It is also the pause between two sweeps.
const abandonedAfter = time.Hour

// abandonedSQL reads one page of locks, with the version of each abandoned lease. A sweep scans all locks, because an
// index by deadline would slow down every renewal. The row of the slots' epoch has no fence either, but is excluded
// because it has no token.
const abandonedSQL = `SELECT name,CASE WHEN fence=0 AND token<>'' AND deadline_us<?2 THEN version END AS abandoned,token FROM quorate_locks WHERE name>?1 ORDER BY name LIMIT ?3`

// sweepLeases starts the sweep of leases that were never released, unless it is already running. The sweep requires a
// clock that all processes share. Otherwise a process whose clock is ahead would delete the leases of all others.
func (p *Provider) sweepLeases() {
	if _, own := p.eng.(clock.Own); !own && !p.traits.OwnClock && !p.noSharedClock {
		p.leaseSweeper.Do(func() { p.keepSweeping(abandonedAfter, p.removeAbandoned) })
	}
}

func (p *Provider) removeAbandoned(ctx context.Context) error {
	for after := engine.Text(""); ; {
		began := time.Now()
		page, err := p.readBulk(ctx, "sweep", "", sweeping(abandonedSQL, after, p.now(-abandonedAfter), engine.Int(sweepRows)))
		if err != nil {
			return err
		}
		var removals []engine.Statement
		for i := range page[0].Len() {
			row := page[0].Fields(i, 3)
			after = row[0]
			if !row[1].IsNull() {
				removals = append(removals, sweeping(leaseDeleteSQL, row...))
			}
		}
		if len(removals) > 0 {
			_, err = p.doBulk(ctx, "sweep", "~", removals...) // last in its request, as it locks many names
		}
		if err != nil || page[0].Len() < sweepRows || !retry.Sleep(ctx, time.Since(began)) {
			return err
		}
	}
}
