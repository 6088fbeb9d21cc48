//go:build extra

package roundtriptest

import (
	"bytes"
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// wantOneRequestPerRead counts reads and their HTTP requests during work, with the leader at several distances.
func wantOneRequestPerRead(t *testing.T, work func(*testing.T, *fleet.Fleet)) {
	testkit.Slow(t)
	for _, roundTrip := range []time.Duration{time.Millisecond, 60 * time.Millisecond, 150 * time.Millisecond} {
		t.Run(fmt.Sprint(roundTrip), func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				c := rqlitetest.Start(t, rqlitetest.InMemoryNetwork())
				eng, err := client.Open(t.Context(), c.URLs(), client.WithDialContext(c.DialContext))
				must(t, err)
				t.Cleanup(func() { must(t, eng.Close()) })
				counted := &wire.Wire{Engine: eng}
				f := harness.Open(t, counted)
				fleet.Job(f, "job", func(context.Context, int) (int, error) { return 0, nil })
				c.SetLatency(2*roundTrip, 2*roundTrip) // to the leader, and from there to a follower

				var reads atomic.Int64
				counted.OnRead(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
					reads.Add(1)
					return send()
				})
				// The client's checks of new connections and of slow nodes belong to no read.
				requests := c.Inject(rqlitetest.Match{Kind: rqlitetest.KindQuery, If: func(r *rqlitetest.Request) bool {
					checksIdentity := bytes.Contains(r.Body, []byte("component GLOB"))
					looksForLeader := r.Query == "level=weak&redirect"
					return !checksIdentity && !looksForLeader
				}}, rqlitetest.Slow(0, 0))
				work(t, f)
				synctest.Wait()
				if reads.Load() < 20 || int64(requests.Hits()) != reads.Load() {
					t.Errorf("%d requests for %d reads", requests.Hits(), reads.Load())
				}
			})
		})
	}
}

// A small load is its own entry of the Raft log, so it needs no barrier before it.
func TestALoadTakesOneRequest(t *testing.T) {
	wantOneRequestPerRead(t, func(t *testing.T, f *fleet.Fleet) {
		ctx, e := t.Context(), store.NewExecution("record")
		for range 20 {
			_, err := f.Store().Save(ctx, e).Await(ctx)
			must(t, err)
			e, err = f.Store().Load(ctx, e.ID).Await(ctx)
			must(t, err)
		}
	})
}
