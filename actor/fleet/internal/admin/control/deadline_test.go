//go:build extra

package control_test

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// fallsSilent is an engine that, once it is armed, answers no read after its next write.
type fallsSilent struct {
	engine.Engine
	isArmed, isSilent atomic.Bool
}

func (e *fallsSilent) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	e.isSilent.Store(e.isArmed.Load())
	return e.Engine.Exec(ctx, stmts)
}

func (e *fallsSilent) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if e.isSilent.Load() {
		<-ctx.Done()
	}
	return e.Engine.Query(ctx, level, stmts)
}

func TestTerminateKeepsItsDeadlineIfTheDatabaseFallsSilentAfterTheCommit(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, inner engine.Engine) {
		eng := &fallsSilent{Engine: inner}
		f := harness.Open(t, eng)
		job := fleet.Job(f, "job", func(context.Context, none) (none, error) { return none{}, nil })
		harness.SendJob(t, job, "a", none{})

		eng.isArmed.Store(true)
		began := time.Now()
		must(t, f.Terminate(within(t, time.Second), "a"))
		if took := time.Since(began); took > time.Second {
			t.Errorf("Terminate took %v", took)
		}

		eng.isArmed.Store(false)
		eng.isSilent.Store(false)
		x, err := f.Store().Sync().Load(t.Context(), "a")
		must(t, err)
		if x.Status != store.StatusCancelled {
			t.Errorf("the status is %v", x.Status)
		}
	})
}
