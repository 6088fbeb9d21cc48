package roundtriptest

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

// serial is a near server that takes several writes at a time, and applies them in turn at a price for each statement.
type serial struct {
	engine.Engine
	isCluster bool
	turn      chan struct{}
	writes    atomic.Int64
}

func (s *serial) Traits() engine.Traits {
	traits := s.Engine.Traits()
	traits.Writers, traits.Readers, traits.Replicated = 4, 4, s.isCluster
	return traits
}

func (s *serial) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	const logging, perName = time.Millisecond, 200 * time.Microsecond
	names := make(map[string]bool) // SQLite's engine has a statement for each row
	for _, st := range stmts {
		names[st.Name] = true
	}
	s.writes.Add(1)
	time.Sleep(logging)
	s.turn <- struct{}{}
	defer func() { <-s.turn }()
	time.Sleep(time.Duration(len(names)) * perName)
	return s.Engine.Exec(ctx, stmts)
}

func (s *serial) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	const confirming = time.Millisecond
	time.Sleep(confirming)
	return s.Engine.Query(ctx, level, stmts)
}

// runWorkflows returns how long 16 callers take for some workflows each, and with how many writes.
func runWorkflows(t *testing.T, isCluster bool) (took time.Duration, writes int64) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		server := &serial{Engine: eng, isCluster: isCluster, turn: make(chan struct{}, 1)}
		ctx, f := t.Context(), harness.Open(t, server)
		workflow := flow.Define(f, "steps", func(r *flow.Run, steps int) (_ int, err error) {
			for i := 0; i < steps && err == nil; i++ {
				_, err = flow.Do(r, fmt.Sprint("step ", i), func(context.Context, string) (int, error) { return 0, nil })
			}
			return steps, err
		})
		harness.Run(t, f)
		settle()
		began, before := time.Now(), server.writes.Load()
		var callers sync.WaitGroup
		for range 16 {
			callers.Go(func() {
				for range 12 {
					if _, err := workflow.Call(ctx, fleet.NewID(), 5).Await(ctx); err != nil {
						t.Error(err)
					}
				}
			})
		}
		callers.Wait()
		took, writes = time.Since(began), server.writes.Load()-before
	})
	return took, writes
}

func TestANearClusterGetsFewerWrites(t *testing.T) {
	usualTime, usualWrites := runWorkflows(t, false)
	took, writes := runWorkflows(t, true)
	if 100*writes > 85*usualWrites || 100*took > 120*usualTime {
		t.Errorf("%d writes in %v, and %d in %v for a server that is no cluster", writes, took, usualWrites, usualTime)
	}
}
