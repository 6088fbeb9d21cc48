package store_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// backlogged takes as long to find events as if a million were due.
type backlogged struct {
	engine.Engine
	took time.Duration
}

func (b *backlogged) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	for _, s := range stmts {
		if s.Name == "backlog" {
			time.Sleep(b.took)
		}
	}
	return b.Engine.Query(ctx, level, stmts)
}

// Purge also rests from what it reads, if that is much.
func TestPurgeRestsFromReading(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		inner, err := sqlite.Open(":memory:")
		if err != nil {
			t.Fatal(err)
		}
		defer inner.Close()
		b := &backlogged{Engine: inner}
		s, err := store.New(t.Context(), b)
		if err != nil {
			t.Fatal(err)
		}
		purge := func() time.Duration {
			x := store.NewExecution("order")
			x.Status = store.StatusDone
			if _, err := s.Save(t.Context(), x); err != nil {
				t.Fatal(err)
			}
			time.Sleep(time.Second)
			began := time.Now()
			if n, err := s.Purge(t.Context(), store.ListQuery{FinishedBefore: began}, 0.5); n != 1 || err != nil {
				t.Fatal(n, err)
			}
			return time.Since(began)
		}
		if took := purge(); took != 0 {
			t.Errorf("it took %v where there is nothing to read", took)
		}
		if b.took = 10 * time.Second; purge() < 19*time.Second {
			t.Error("it has not rested as long as it has read")
		}
	})
}
