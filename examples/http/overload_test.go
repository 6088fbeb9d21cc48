//go:build extra

package main

import (
	"context"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// slowEngine creates exactly commitsPerSecond records in a second.
type slowEngine struct{ engine.Engine }

func (e slowEngine) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	for _, s := range stmts {
		if s.Name == "create" {
			time.Sleep(time.Duration(max(1, s.Rows)) * time.Second / commitsPerSecond)
		}
	}
	return e.Engine.Exec(ctx, stmts)
}

// At three times its capacity, the service still confirms as many payments within a second as it can store.
func TestOverloadIsShed(t *testing.T) {
	testkit.Slow(t)
	faketime.Test(t, func(t *testing.T) {
		s, err := open(t.Context(), func(ctx context.Context) (engine.Engine, error) {
			eng, err := sqlite.File(":memory:")(ctx)
			return slowEngine{eng}, err
		})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close(t.Context())
		const seconds = 3
		service := routes(s)
		var confirmed atomic.Int64
		var clients sync.WaitGroup
		for range 3 * commitsPerSecond * seconds {
			clients.Go(func() {
				ctx, cancel := context.WithTimeout(t.Context(), time.Second)
				defer cancel()
				w := httptest.NewRecorder()
				service.ServeHTTP(w, httptest.NewRequestWithContext(ctx, http.MethodPost, "/payments", nil))
				if w.Code == http.StatusCreated {
					confirmed.Add(1)
				}
			})
			time.Sleep(time.Second / (3 * commitsPerSecond))
		}
		clients.Wait()
		if goodput := float64(confirmed.Load()) / (commitsPerSecond * seconds); goodput < 0.9 || goodput > 1.2 {
			t.Errorf("goodput %.2f", goodput)
		}
	})
}
