package erasure

import (
	"context"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
)

// reportSamples warns, once per process, that the planner's statistics may contain samples of erased data. Only a
// superuser can remove them. Turning off their collection would not help, since the existing samples would then stay
// permanently.
func (e *Erasure) reportSamples(ctx context.Context) {
	if e.SamplesReported.Load() {
		return
	}
	sampled, err := tables.Sampled(ctx, e.Store.Sync())
	switch {
	case err != nil:
		e.Log.Warn("fleet: it is not known whether PostgreSQL's statistics (pg_stats) keep samples of what was erased", "error", err)
	case len(sampled) > 0 && !e.SamplesReported.Swap(true):
		e.Log.Warn("fleet: PostgreSQL's statistics (pg_stats) may keep samples of erased ids and data, until each table is analyzed while it has rows",
			"run", "ANALYZE "+strings.Join(sampled, ", "))
	}
}
