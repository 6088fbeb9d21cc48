package conformance

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// withExecution runs a test in fake time, on a cluster with latency that holds one execution.
func withExecution(t *testing.T, test func(t *testing.T, c *rqlitetest.Cluster, s *store.Store, id string)) {
	faketime.Test(t, func(t *testing.T) {
		c := rqlitetest.Start(t, rqlitetest.InMemoryNetwork(), rqlitetest.LogLimit(0), rqlitetest.Latency(2*time.Millisecond, time.Millisecond))
		s, err := store.Open(t.Context(), client.Cluster(c.URLs(), client.WithDialContext(c.DialContext)))
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		e := store.NewExecution("counter")
		if _, err := s.Save(t.Context(), e); err != nil {
			t.Fatal(err)
		}
		test(t, c, s, e.ID)
	})
}

func commitAsItIs(*store.Commit) error { return nil }

func TestSynchronousUpdatesTakeTurns(t *testing.T) {
	testkit.Slow(t)
	withExecution(t, func(t *testing.T, _ *rqlitetest.Cluster, s *store.Store, id string) {
		const updates = 400
		var calls atomic.Int64
		var callers sync.WaitGroup
		for range updates {
			callers.Go(func() {
				if _, err := s.Update(t.Context(), id, func(*store.Commit) error { calls.Add(1); return nil }); err != nil {
					t.Error(err)
				}
			})
		}
		callers.Wait()
		e, err := s.Load(t.Context(), id)
		if err != nil {
			t.Fatal(err)
		}
		if e.Version != 1+updates || calls.Load() != updates {
			t.Errorf("version %d after %d calls of the function", e.Version, calls.Load())
		}
	})
}

func TestSynchronousUpdatesSurviveTheirFunctions(t *testing.T) {
	withExecution(t, func(t *testing.T, _ *rqlitetest.Cluster, s *store.Store, id string) {
		func() {
			defer func() { _ = recover() }()
			_, _ = s.Update(t.Context(), id, func(*store.Commit) error { panic("boom") })
		}()
		nested := sync.OnceValue(func() error {
			_, err := s.Update(t.Context(), id, commitAsItIs)
			return err
		})
		done, err := s.Update(t.Context(), id, func(*store.Commit) error { return nested() })
		if err != nil || done.Execution().Version != 3 {
			t.Errorf("%+v, %v", done, err)
		}
	})
}

func TestSynchronousUpdatesNameTheOutageWhileQueued(t *testing.T) {
	withExecution(t, func(t *testing.T, c *rqlitetest.Cluster, s *store.Store, id string) {
		c.LoseLeader(0)
		began := time.Now()
		var callers sync.WaitGroup
		for _, patience := range []time.Duration{time.Hour, time.Second, time.Hour, time.Hour} {
			callers.Go(func() {
				ctx, cancel := context.WithTimeout(t.Context(), patience)
				defer cancel()
				_, err := s.Update(ctx, id, commitAsItIs)
				testkit.WantErr(t, err, engine.ErrNotApplied, store.ErrUnavailable, engine.ErrNoLeader, context.DeadlineExceeded)
			})
			time.Sleep(100 * time.Millisecond)
		}
		callers.Wait()
		if took := time.Since(began); took > s.TimeLimit()+time.Second {
			t.Errorf("the last one failed after %v", took)
		}
	})
}
