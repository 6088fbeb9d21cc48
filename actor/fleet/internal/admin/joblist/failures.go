package joblist

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// LatestFailures returns the errors of the latest failed jobs and runs: at least n per definition, if it has that many.
// It reads no inputs.
func LatestFailures(ctx context.Context, s *store.Store, n int) ([]tables.Failure, error) {
	t := tables.Jobs{Store: s}
	c, err := readCatalog(ctx, t, "")
	if err != nil {
		return nil, err
	}
	return t.Failures(ctx, c.shelves, c.ended, n)
}
