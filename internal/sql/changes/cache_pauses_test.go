package changes_test

import (
	"context"
	"flag"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/testing/delay"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

var pauses = flag.Int("pauses", 2, "how often TestRealPausesMakeNoCacheStale pauses the leader")

// A leader that resumes after a pause answers the requests that have waited for it, although another has replaced it.
func TestRealPausesMakeNoCacheStale(t *testing.T) {
	testkit.Slow(t)
	ctx := t.Context()
	cluster, err := rqlited.Start(ctx, delay.BetweenNodes(60*time.Millisecond, rqlited.Options{Binary: testkit.Rqlited(t)}))
	must(t, err)
	t.Cleanup(func() { must(t, cluster.Close()) })
	db := database{source: rqliteAt(cluster.URLs())}
	writer := db.start(t)
	writer.put("a", 0)
	withoutProof := spy{query: func(ctx context.Context, eng engine.Engine, stmts []engine.Statement) ([]engine.Result, error) {
		return eng.Query(enginectx.Poll.Mark(ctx), engine.Linearizable, stmts)
	}}
	// The first request of a quiet cache is a probe, and that of a busy one is a mark. The control shows whether the pauses
	// can cause a stale read.
	quiet, busy := db.start(t).cache(actor.CacheConfig{}), db.start(t).cache(actor.CacheConfig{})
	control := db.start(t, withoutProof.wrap).cache(actor.CacheConfig{})
	stale := map[*cache]*atomic.Int64{quiet: {}, busy: {}, control: {}}
	var reads sync.WaitGroup
	startReads := func(acknowledged int, caches ...*cache) {
		for _, c := range caches {
			reads.Go(func() {
				if r, err := c.Load(ctx, "a"); err != nil {
					t.Error(err)
				} else if r.Value.Balance < acknowledged {
					stale[c].Add(1)
				}
			})
		}
	}
	for round := range *pauses {
		writer.put("a", 2*round+1)
		for _, caches := range [][]*cache{{quiet, busy, control}, {quiet, control}, {quiet, control}} {
			startReads(2*round+1, caches...)
			reads.Wait()
		}
		leader, err := cluster.Leader(ctx)
		must(t, err)
		must(t, cluster.Pause(leader))
		writer.put("a", 2*round+2)
		startReads(2*round+2, quiet, busy, control)
		time.Sleep(100 * time.Millisecond)
		must(t, cluster.Resume(leader))
		reads.Wait()
	}
	t.Logf("%d pauses, and %d stale reads without a proof", *pauses, stale[control].Load())
	if n := stale[quiet].Load() + stale[busy].Load(); n > 0 {
		t.Errorf("%d reads were stale", n)
	}
}
