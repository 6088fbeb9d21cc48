package examples

import (
	"context"
	"errors"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

// save sends a commit through the store's channel, unless it is told to stop first.
func save(ctx context.Context, s *actor.Store, order *store.Execution, stop <-chan struct{}) error {
	request, future, err := s.PrepareCommit(ctx, &store.Commit{Execution: order})
	if err != nil {
		return err
	}
	select {
	case s.Mailbox() <- request:
		_, err = future.Await(ctx)
		return err
	case <-s.Done():
		return store.ErrClosed
	case <-stop:
		return context.Canceled
	}
}

func TestSaveThroughTheChannel(t *testing.T) {
	ctx := t.Context()
	s, err := actor.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		t.Fatal(err)
	}
	order := store.NewExecution("order")
	if err := save(ctx, s, order, nil); err != nil {
		t.Error(err)
	}
	if _, err := s.Load(ctx, order.ID).Await(ctx); err != nil {
		t.Error(err)
	}
	if err := s.Close(ctx); err != nil {
		t.Fatal(err)
	}
	if err := save(ctx, s, order, nil); !errors.Is(err, store.ErrClosed) {
		t.Errorf("after Close: %v", err)
	}
}
