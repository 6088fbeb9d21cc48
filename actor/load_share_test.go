package actor_test

import (
	"context"
	"errors"
	"runtime"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

type queryCounter struct {
	engine.Engine
	queries atomic.Int64
}

func (e *queryCounter) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	e.queries.Add(1)
	return e.Engine.Query(ctx, level, stmts)
}

func TestLoadsShareRequestsOnABusyProcessor(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	synctest.Test(t, func(t *testing.T) {
		eng := &queryCounter{}
		s, err := actor.Open(t.Context(), func(ctx context.Context) (_ engine.Engine, err error) {
			eng.Engine, err = sqlite.File(":memory:")(ctx)
			return eng, err
		})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close(t.Context())
		eng.queries.Store(0)
		const loads = 100
		var all sync.WaitGroup
		for i := range loads {
			all.Go(func() {
				if _, err := s.Load(t.Context(), strconv.Itoa(i)).Await(t.Context()); !errors.Is(err, store.ErrNotFound) {
					t.Error(err)
				}
			})
		}
		all.Wait()
		if n := eng.queries.Load(); n > loads*3/4 {
			t.Errorf("%d requests for %d loads", n, loads)
		}
	})
}
