//go:build extra

package executortest

import (
	"context"
	"errors"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestParentIsNotDeletedBeforeAllChildrenAreCancelled(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f, ctx := open(t, eng), t.Context()
		start := fleet.OnCall(fleet.Define[struct{}](f, "parent"), "go", func(_ context.Context, s *fleet.Step[struct{}], n int) (int, error) {
			for range n {
				s.Spawn("nobody runs this", nil)
			}
			return n, nil
		})
		stop := run(t, f)
		_, err := start.Call(ctx, "p", 200).Await(ctx)
		must(t, err)
		stop()
		must(t, f.Terminate(ctx, "p"))
		remove := func() error {
			x, err := f.Store().Load(ctx, "p").Await(ctx)
			must(t, err)
			return f.Do(ctx, fleet.ActionDelete, store.Summary{ID: "p", DefinitionID: "parent", Version: x.Version})
		}
		_, err = f.Store().Update(ctx, "p", func(c *store.Commit) error { // as if they were more than a commit cancels
			record.CancelledChildrenUpTo.Set(c.Execution, 150)
			return nil
		}).Await(ctx)
		must(t, err)
		if err := remove(); !errors.Is(err, store.ErrConflict) {
			t.Fatalf("with 50 children left to cancel: %v", err)
		}
		run(t, f)
		until(t, "the deletion", func() bool { return remove() == nil })
	})
}
