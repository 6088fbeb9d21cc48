package transfer

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/internal/sql/keys"
)

// rebuildKeys declares the keys that are in force in the source. The target computes them from the copied records.
func (c *copier) rebuildKeys(ctx context.Context) error {
	all, err := keys.Declarations(ctx, c.from)
	if err != nil {
		return fmt.Errorf("source: %w", err)
	}
	for _, d := range all {
		if !d.IsReady {
			continue
		}
		if err := keys.Declare(ctx, c.to.Engine, keys.Request{Field: d.Field, IsUnique: d.IsUnique}); err != nil {
			return fmt.Errorf("target: declare the key %v: %w", d.Field, err)
		}
	}
	return nil
}
