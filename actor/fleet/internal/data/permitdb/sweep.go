package permitdb

import (
	"context"
	"log/slog"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

const (
	// sweepInterval is also how long an unused row stays, which outlasts any request that has read it.
	sweepInterval = time.Hour
	sweepRows     = 500
)

// Sweep removes unused ledgers, now and each hour, until ctx ends.
func Sweep(ctx context.Context, s *store.Store, log *slog.Logger) {
	for ok := true; ok; ok = retry.Sleep(ctx, sweepInterval) {
		if err := sweep(ctx, s); err != nil && ctx.Err() == nil {
			log.Warn("fleet: unused rows of limits cannot be removed", "error", err)
		}
	}
}

func sweep(ctx context.Context, s *store.Store) error {
	for after := (tables.PermitKey{}); ; {
		began := time.Now()
		last, more, err := tables.Permits{Store: s}.Sweep(ctx, after, sweepInterval, sweepRows)
		if !more || !retry.Sleep(ctx, time.Since(began)) {
			return err
		}
		after = last
	}
}
