package process

import (
	"context"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// CheckWritable reports whether this process may write to its database. Ping alone does not tell:
// it passes for a file that is open for reading only, and for a user who may only read.
func (p *Process) CheckWritable(ctx context.Context) error {
	eng := p.Store.Sync().Engine()
	if err := eng.Ping(ctx); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second) // Exec would wait out an outage
	defer cancel()
	_, err := eng.Exec(ctx, []engine.Statement{{SQL: "DELETE FROM quorate_inbox WHERE 1=0"}})
	return err
}
