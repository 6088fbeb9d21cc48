package transfer

import (
	"context"
	"strings"

	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/sql/migration"
)

// copyIdentity lets processes that still run follow their address to the copy.
func (c *copier) copyIdentity(ctx context.Context) error {
	if nature.IsEmbedded(c.to.Traits()) || c.from.isPostgres() != c.to.isPostgres() {
		return nil
	}
	components, err := c.from.versions(ctx)
	for name, version := range components {
		if err == nil && version == 0 && strings.HasPrefix(name, migration.IdentityPrefix) {
			err = c.to.exec(ctx, migration.RecordIdentity(name))
		}
	}
	return err
}
