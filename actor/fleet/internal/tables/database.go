package tables

import (
	"context"

	"github.com/quorate/quorate/store/engine"
)

// CanRead reports whether the database answers reads, also while it refuses writes.
func CanRead(ctx context.Context, eng engine.Engine) error {
	if eng.Traits().Dialect != engine.PostgreSQL {
		return eng.Ping(ctx) // passes for a reader
	}
	_, err := eng.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT 1"}})
	return err
}
