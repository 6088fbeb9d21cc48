package store

import (
	"context"

	"github.com/quorate/quorate/internal/sql/cleanup"
)

// KeyTokens returns the rows of quorate_sent that stand for the keys of an execution's events. Some may be missing there.
func (b bridge) KeyTokens(ctx context.Context, id string) ([]string, error) {
	return cleanup.KeyTokens(ctx, b.s.tables(), id)
}
