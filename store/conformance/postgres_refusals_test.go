package conformance

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/testing/delay"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestPostgresLoadsPassRefusedCommits(t *testing.T) {
	ctx := t.Context()
	source := sharingServer(postgrestest.Schema(t), postgres.WithMaxConns(8), postgres.WithDialContext(delay.Dialer(10*time.Millisecond)))
	s, err := actor.Open(ctx, source)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close(context.Background())
	if err := s.Sync().Engine().Define(ctx, []string{"CREATE TABLE evens(n int CHECK(n%2=0))"}); err != nil {
		t.Fatal(err)
	}
	futures := make([]*actor.CommitFuture, 600)
	for i := range futures {
		c := &store.Commit{Execution: store.NewExecution("number")}
		c.Exec("INSERT INTO evens VALUES($1)", i)
		futures[i] = s.Commit(ctx, c)
	}

	// Without a limit on the parts, each load would wait for all parts that were queued before it.
	loads := 0
	for i, future := range futures {
		for ; isPending(future); loads++ {
			if _, err := s.Load(ctx, "none").Await(ctx); !errors.Is(err, store.ErrNotFound) {
				t.Fatal(err)
			}
		}
		_, err := future.Await(ctx)
		_, isRefused := errors.AsType[*engine.StatementError](err)
		if isValid := i%2 == 0; isValid && err != nil || !isValid && !isRefused {
			t.Errorf("commit %d: %v", i, err)
		}
	}
	if loads < 25 {
		t.Errorf("only %d loads in series were answered while the refused commits were sorted out", loads)
	}
}

func isPending(future *actor.CommitFuture) bool {
	select {
	case <-future.Done():
		return false
	default:
		return true
	}
}
