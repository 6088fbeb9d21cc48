//go:build extra

package erasure_test

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

// failingWrites refuses all writes after a number of them.
type failingWrites struct {
	engine.Engine
	left atomic.Int64
}

func (f *failingWrites) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if f.left.Add(-1) < 0 {
		return nil, &engine.Error{Op: "exec", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable}
	}
	return f.Engine.Exec(ctx, stmts)
}

func TestAnErasureIsNotAppliedOnlyIfItHasWrittenNothing(t *testing.T) {
	for writes := range int64(3) {
		harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
			const plenty = 1000
			way := &failingWrites{Engine: eng}
			way.left.Store(plenty)
			worker, operator := open(t, eng), open(t, way)
			defineTree(worker)
			stop := run(t, worker)
			await(t, worker.Send(t.Context(), "tree", "ann", fleet.Start, note{"secret", 1}))
			time.Sleep(5 * time.Second)
			stop()
			before := dump(t, eng)

			way.left.Store(writes)
			_, err := operator.Erase(t.Context(), "ann")
			way.left.Store(plenty)
			isUnchanged := slices.Equal(before, dump(t, eng))
			if errors.Is(err, engine.ErrNotApplied) != isUnchanged {
				t.Errorf("after %d writes, the database is unchanged: %t, but the error is %v", writes, isUnchanged, err)
			}
		})
	}
}
