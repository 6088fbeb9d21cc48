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

func TestLoadsWaitInTheStoreWithinItsTimeLimit(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		var underWay atomic.Int64
		s := calmStore(&fakeEngine{traits: fakeTraits, query: func(int, []engine.Statement) ([]engine.Result, error) {
			defer underWay.Add(-1)
			n := underWay.Add(1)
			time.Sleep(time.Duration(n*n) * 100 * time.Microsecond)
			return rowsOf([]string{"id", "version", "token", "data", "definition", "created", "moved"}), nil
		}})
		s.loads = congestion.NewWindow()
		crowd := func() (unavailable int64) {
			var n atomic.Int64
			var callers sync.WaitGroup
			for range 300 {
				callers.Go(func() {
					_, err := s.Load(t.Context(), "x")
					if errors.Is(err, ErrUnavailable) {
						n.Add(1)
					} else if !errors.Is(err, ErrNotFound) {
						t.Error(err)
					}
				})
			}
			callers.Wait()
			return n.Load()
		}
		if n := crowd(); n > 0 {
			t.Fatalf("%d loads were refused", n)
		}

		// The engine would take seconds if it got them all.
		s.timeLimit = 20 * time.Millisecond
		began := time.Now()
		n := crowd()
		if took := time.Since(began); n == 0 || n == 300 || took > 2*s.timeLimit {
			t.Errorf("%d of 300 loads were unavailable, and the last one ended after %v", n, took)
		}
	})
}
