//go:build extra

package shareddbtest

import (
	"encoding/json"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestEnqueueTxWaitsForTheTransactionThatHasItsKey(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	for key, commits := range map[string]bool{"committed": true, "rolled back": false} {
		first, second := s.begin(), s.begin()
		held, err := s.echo.EnqueueTx(s.ctx, postgres.Pgx(first), json.RawMessage(`1`), fleet.Once(key))
		must(t, err)
		backend := second.Conn().PgConn().PID()
		var got fleet.Receipt
		ended := make(chan error, 1)
		go func() {
			var err error
			got, err = s.echo.EnqueueTx(s.ctx, postgres.Pgx(second), json.RawMessage(`2`), fleet.Once(key))
			ended <- err
		}()
		s.awaitWaiting(backend)
		if commits {
			must(t, first.Commit(s.ctx))
		} else {
			must(t, first.Rollback(s.ctx))
		}
		must(t, <-ended)
		must(t, second.Commit(s.ctx))
		if got.Duplicate != commits || (got.ID == held.ID) != commits {
			t.Errorf("%s: first %+v, then %+v", key, held, got)
		}
	}
	if inputs := s.text("SELECT jsonb_agg(input ORDER BY input) FROM quorate_jobs"); inputs != "[1, 2]" {
		t.Errorf("the jobs have the inputs %s", inputs)
	}
}
