package coordination

import (
	"context"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// abandonedAfter is for how long a lease has expired when its row goes, and the pause between two sweeps.
const abandonedAfter = time.Hour

// An index by deadline would cost each renewal, so a sweep goes through all locks, page by page. The
// epoch of slots has no fence either, but no token.
const abandonedSQL = `SELECT name,CASE WHEN fence=0 AND token<>'' AND deadline_us<?2 THEN version END AS abandoned,token FROM quorate_locks WHERE name>?1 ORDER BY name LIMIT ?3`

// sweepLeases begins to remove the rows of leases that nobody has released. That needs a clock by which
// all processes judge: with its own, one that is ahead would end the leases of all others.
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
