//go:build extra

package roundtriptest

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// nearServer takes several writes at a time, and counts those that begin beside another.
type nearServer struct {
	engine.Engine
	isCluster   bool
	underWay    atomic.Int64
	overlapping atomic.Int64
}

func (s *nearServer) Traits() engine.Traits {
	traits := s.Engine.Traits()
	traits.Writers, traits.Readers, traits.Replicated = 4, 4, s.isCluster
	return traits
}

func (s *nearServer) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if s.underWay.Add(1) > 1 {
		s.overlapping.Add(1)
	}
	defer s.underWay.Add(-1)
	time.Sleep(3 * time.Millisecond)
	return s.Engine.Exec(ctx, stmts)
}

// overlappingWrites makes a commit every 0.7 ms, and returns how many requests have begun beside another.
func overlappingWrites(t *testing.T, isCluster bool) (n int64) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		server := &nearServer{Engine: eng, isCluster: isCluster}
		ctx, s := t.Context(), harness.Open(t, server).Store()
		_, err := s.Save(ctx, store.NewExecution("order")).Await(ctx) // it shows that the server is near
		must(t, err)
		before := server.overlapping.Load()
		var futures []*actor.CommitFuture
		for range 60 {
			futures = append(futures, s.Save(ctx, store.NewExecution("order")))
			time.Sleep(700 * time.Microsecond)
		}
		_, err = actor.AwaitAll(ctx, futures...)
		must(t, err)
		n = server.overlapping.Load() - before
	})
	return n
}

func TestANearClusterGetsSmallWritesOneAtATime(t *testing.T) {
	if n := overlappingWrites(t, true); n > 0 {
		t.Errorf("%d writes to a cluster have begun beside another", n)
	}
	if n := overlappingWrites(t, false); n < 10 {
		t.Errorf("only %d writes to a server that is no cluster have begun beside another", n)
	}
}
