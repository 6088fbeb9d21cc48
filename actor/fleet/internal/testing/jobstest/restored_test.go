//go:build extra

package jobstest

import (
	"context"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// A dump keeps the transaction ids that its rows name, and the cluster that it is restored into gives them out again.
func TestOnceHoldsWhenATransactionIDComesAgain(t *testing.T) {
	eng := harness.OpenEngine(t, postgres.Server(postgrestest.Schema(t)))
	link := &wire.Wire{Engine: eng}
	f := open(t, link)
	job := fleet.NewMethod[int, struct{}](f, "charge", fleet.Start)
	harness.Send(t, t.Context(), job, "c", 1, fleet.Once("payment-81"))

	link.OnWrite(func(stmts []engine.Statement, _ wire.Request) ([]engine.Result, error) {
		return execAfterRestore(t.Context(), eng, stmts)
	})
	harness.Send(t, t.Context(), job, "c", 2, fleet.Once("payment-81"))
	harness.Send(t, t.Context(), job, "c", 3, fleet.Once("payment-82"))
	if n := count(t, f, "quorate_inbox"); n != 2 {
		t.Errorf("two keys have sent %d events", n)
	}
}

// execAfterRestore runs statements in a transaction whose id all stored tokens name.
func execAfterRestore(ctx context.Context, eng engine.Engine, stmts []engine.Statement) ([]engine.Result, error) {
	restore, err := eng.(engine.Transactor).Begin(ctx)
	if err != nil {
		return nil, err
	}
	defer restore.Rollback()
	ownID := []engine.Statement{{SQL: "SELECT pg_current_xact_id()::text AS id"}}
	if _, err := restore.Exec(ctx, ownID); err != nil { // so that it is the older one
		return nil, err
	}
	tx, err := eng.(engine.Transactor).Begin(ctx)
	if err != nil {
		return nil, err
	}
	defer tx.Rollback()
	id, err := tx.Exec(ctx, ownID)
	if err != nil {
		return nil, err
	}
	if _, err := restore.Exec(ctx, []engine.Statement{{SQL: "UPDATE quorate_sent SET tx=?::text::xid8", Args: id[0].Row(0)}}); err != nil {
		return nil, err
	}
	if err := restore.Commit(ctx); err != nil {
		return nil, err
	}
	results, err := tx.Exec(ctx, stmts)
	if err != nil {
		return nil, err
	}
	return results, tx.Commit(ctx)
}
