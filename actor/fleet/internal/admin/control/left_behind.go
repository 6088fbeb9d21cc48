package control

import (
	"context"
	"errors"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// LeftBehind returns those of some events that only a replay by number may deliver: see [lifecycle.IsLeftBehind].
func (o Operator) LeftBehind(ctx context.Context, seqs []int64) (map[int64]bool, error) {
	isLeft := make(map[int64]bool)
	for part := range slices.Chunk(seqs, eventsPerPart) {
		parked, err := o.Entries(ctx, part, true)
		if err != nil {
			return nil, err
		}
		for i, load := range o.loadAll(ctx, parked) {
			x, err := load.Await(ctx)
			hasNoExecution := errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrInvalidData) || errors.Is(err, store.ErrInvalid)
			if err != nil && !hasNoExecution {
				return nil, err
			}
			if lifecycle.IsLeftBehind(x, &parked[i]) {
				isLeft[parked[i].Seq] = true
			}
		}
	}
	return isLeft, nil
}
