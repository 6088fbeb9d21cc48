package store

import (
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/congestion"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/engine"
)

func TestLoadsWaitInTheStoreForAPartOfItsTimeLimit(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		var sent atomic.Int64
		s := calmStore(&fakeEngine{traits: fakeTraits, query: func(int, []engine.Statement) ([]engine.Result, error) {
			sent.Add(1)
			time.Sleep(20 * time.Millisecond)
			return rowsOf([]string{"id", "version", "token", "data", "definition", "created", "moved"}), nil
		}})
		s.loads = congestion.NewWindow()
		s.timeLimit = 40 * time.Millisecond
		var callers sync.WaitGroup
		defer callers.Wait()
		for range 300 {
			callers.Go(func() {
				if _, err := s.Load(t.Context(), "x"); !errors.Is(err, ErrNotFound) {
					t.Error(err)
				}
			})
		}
		for _, want := range []int64{4, 300} {
			time.Sleep(s.timeLimit / 5)
			if got := sent.Load(); got != want {
				t.Errorf("the engine has got %d loads, want %d", got, want)
			}
		}
	})
}
