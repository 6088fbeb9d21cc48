package joblist

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// LatestFailures returns the errors of each definition's latest jobs and runs that have ended as failed: of at least n, if
// there are so many. It reads no inputs.
func LatestFailures(ctx context.Context, s *store.Store, n int) ([]tables.Failure, error) {
	t := tables.Jobs{Store: s}
	c, err := readCatalog(ctx, t, "")
	if err != nil {
		return nil, err
	}
	return t.Failures(ctx, c.shelves, c.ended, n)
}
