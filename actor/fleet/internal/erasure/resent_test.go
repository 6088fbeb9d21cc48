//go:build extra

package erasure_test

import (
	"errors"
	"testing"

	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestAResentCreationDoesNotUndoAnErasure(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, customer := t.Context(), store.NewExecution("customer")
		link := &wire.Wire{Engine: f.Store().Sync().Engine()}
		creator, err := store.New(ctx, link)
		if err != nil {
			t.Fatal(err)
		}
		link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			link.OnWrite(nil)
			_, sendErr := send()
			_, eraseErr := f.Erase(ctx, customer.ID)
			if err := errors.Join(sendErr, eraseErr); err != nil {
				t.Error(err)
			}
			return nil, wire.ErrLost
		})
		if _, err := creator.Save(ctx, customer); !errors.Is(err, store.ErrOutcomeUnknown) {
			t.Errorf("the creation gave %v", err)
		}
		if _, err := creator.Load(ctx, customer.ID); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("after the erasure, the load gave %v", err)
		}
	})
}
