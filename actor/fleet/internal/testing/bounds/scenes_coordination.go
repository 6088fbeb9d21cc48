package bounds

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/store/coordination"
)

func (w *world) playCoordination() {
	ctx := w.ctx
	w.scene("coordination")
	p := must(coordination.New(ctx, w.eng, coordination.WithLogger(quiet)))
	defer func() { w.ok(p.Close(context.Background())) }()

	held := must(must(p.Lock("lock", coordination.LockOptions{})).Acquire(ctx))
	w.ok(held.Renew(ctx))
	w.ok(held.Release(ctx))
	must(p.AcquireLease(ctx, "lease", "holder", time.Minute))
	w.ok(p.ReleaseLease(ctx, "lease", "holder"))

	rw := must(p.RWLock("old/1", coordination.RWLockOptions{}))
	writing := must(rw.AcquireWrite(ctx))
	w.ok(writing.Renew(ctx))
	reading := must(writing.Downgrade(ctx))
	w.ok(reading.Renew(ctx))
	w.ok(reading.Release(ctx))
	must(rw.State(ctx))

	election := must(p.Election("election", coordination.ElectionOptions{}))
	campaign, resign := context.WithTimeout(ctx, time.Second)
	defer resign()
	_ = election.Campaign(campaign) // until its context ends
	_, _, err := election.Leader(ctx)
	w.ok(err)

	schedule := must(p.Schedule("schedule"))
	must(schedule.Claim(ctx, time.Now()))
	_, _, err = schedule.LastFired(ctx)
	w.ok(err)

	limiter := must(p.Limiter("api", coordination.Rate{Limit: 1, Window: time.Hour}))
	must(limiter.Allow(ctx, "key", 1))
	must(limiter.Peek(ctx, "key"))
	w.ok(limiter.Reset(ctx, "key"))

	pages := must(p.Cache("pages", coordination.CacheOptions{}))
	w.ok(pages.Set(ctx, "a", nil, time.Hour, "all", "new"))
	must(pages.GetOrSet(ctx, "b", time.Hour, func(context.Context) ([]byte, error) { return nil, nil }, "all", "new"))
	w.ok(pages.Delete(ctx, "a"))
	w.ok(pages.DeleteTags(ctx, "new"))
	w.ok(must(p.Cache("empty", coordination.CacheOptions{})).Clear(ctx))

	// One sweep has to remove all, or else a high rate outgrows them.
	w.scene("sweep")
	old := time.Now().Add(-time.Hour).UnixMicro()
	w.awaitNone(90*time.Second, fmt.Sprintf(`(SELECT 1 FROM quorate_cache WHERE until<%d UNION ALL SELECT 1 FROM quorate_cache_tags WHERE until<%[1]d`+
		` UNION ALL SELECT 1 FROM quorate_limits WHERE tat<%[1]d) expired`, old))
	if !w.eng.Traits().OwnClock {
		w.awaitNone(90*time.Second, `quorate_locks WHERE name LIKE 'abandoned/%'`)
	}

	w.scene("empty a cache")
	w.ok(pages.DeleteTags(ctx, "all"))
	w.ok(pages.Clear(ctx))
}
