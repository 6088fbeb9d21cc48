package telemetry_test

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// slowEngine delays each request by a number of seconds.
type slowEngine struct {
	engine.Engine
	seconds atomic.Int64
}

func (e *slowEngine) open(ctx context.Context) (_ engine.Engine, err error) {
	e.Engine, err = sqlite.File(":memory:")(ctx)
	return e, err
}

func (e *slowEngine) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	time.Sleep(time.Duration(e.seconds.Load()) * time.Second)
	return e.Engine.Exec(ctx, stmts)
}

func (e *slowEngine) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	time.Sleep(time.Duration(e.seconds.Load()) * time.Second)
	return e.Engine.Query(ctx, level, stmts)
}

func TestQueueGauges(t *testing.T) {
	w := watch()
	faketime.Test(t, func(t *testing.T) {
		var eng slowEngine
		f, err := fleet.Open(t.Context(), eng.open, fleet.WithObserver(w))
		if err != nil {
			t.Fatal(err)
		}
		s := f.Store()
		eng.seconds.Store(10)
		for range 3 {
			s.Save(t.Context(), store.NewExecution("order"))
		}
		time.Sleep(time.Second)
		s.Load(t.Context(), "a")
		s.List(t.Context(), store.ListQuery{})
		time.Sleep(4 * time.Second)
		for range 2 {
			got := w.metrics(t)
			for name, want := range map[string]float64{"length writes": 3, "age writes": 5, "length reads": 2, "age reads": 4} {
				if value := got["quorate.store.queue."+name]; value != want {
					t.Errorf("%s is %v, want %v", name, value, want)
				}
			}
			w.ObserveQueues(s.Try()) // The store must not count twice.
		}
		if err := f.Close(t.Context()); err != nil {
			t.Error(err)
		}
		if _, isReported := w.metrics(t)["quorate.store.queue.length writes"]; isReported {
			t.Error("a closed store is still reported")
		}
	})
}
