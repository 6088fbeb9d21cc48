package coordination

import (
	"context"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// taking returns a load that needs d, and ends with its context.
func taking(d time.Duration, loads *atomic.Int64) func(context.Context) ([]byte, error) {
	return func(ctx context.Context) ([]byte, error) {
		loads.Add(1)
		if !retry.Sleep(ctx, d) {
			return nil, ctx.Err()
		}
		return []byte("v"), nil
	}
}

func TestLoadThatOutlastsItsCallersIsStored(t *testing.T) {
	for _, cluster := range []bool{false, true} {
		bubble(t, func(f *fixture) {
			c := f.cache(f.p, "slow", CacheOptions{Cluster: cluster})
			var loads atomic.Int64
			f.getsWithin(2*time.Second, c, "", taking(5*time.Second, &loads))
			f.getsWithin(2*time.Second, c, "", taking(5*time.Second, &loads))
			after(2 * time.Second)
			f.has(c, map[string]string{"k": "v"})
			if loads.Load() != 1 {
				f.Errorf("%d loads", loads.Load())
			}
		})
	}
}

func TestLoadThatHangsEndsAMinuteAfterItsCaller(t *testing.T) {
	bubble(t, func(f *fixture) {
		c := f.cache(f.p, "hung", CacheOptions{})
		f.getsWithin(time.Second, c, "", hanging)
		f.getsWithin(time.Minute+time.Second, c, "v", value("v"))
	})
}

func TestPanicOfALoadGoesToItsCaller(t *testing.T) {
	bubble(t, func(f *fixture) {
		c := f.cache(f.p, "panic", CacheOptions{Cluster: true})
		defer func() {
			if v := recover(); v != "mine" {
				f.Errorf("recovered %v", v)
			}
			f.gets(c, "k", "v", value("v"))
		}()
		_, err := c.GetOrSet(f.ctx, "k", time.Minute, func(context.Context) ([]byte, error) { panic("mine") })
		f.Errorf("returned %v", err)
	})
}

// recording is an engine that keeps its queries.
type recording struct {
	engine.Engine
	mu      sync.Mutex
	queries []engine.Statement
}

func (e *recording) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	e.mu.Lock()
	e.queries = append(e.queries, stmts...)
	e.mu.Unlock()
	return e.Engine.Query(ctx, level, stmts)
}

// drain returns and forgets the queries that contain a text.
func (e *recording) drain(text string) (found []engine.Statement) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, s := range e.queries {
		if strings.Contains(s.SQL, text) {
			found = append(found, s)
		}
	}
	e.queries = nil
	return found
}

func TestReadersOfOneKeyShareItsTransfer(t *testing.T) {
	bubble(t, func(f *fixture) {
		eng := &recording{Engine: distant{f.tap, 20 * time.Millisecond}}
		c := f.cache(f.providerOn(eng), "hot", CacheOptions{})
		f.set(c, "k", "v", time.Hour)
		var readers sync.WaitGroup
		for range 128 {
			readers.Go(func() { f.has(c, map[string]string{"k": "v"}) })
			readers.Go(func() { f.gets(c, "k", "v", failing, "tag") })
		}
		readers.Wait()
		if n := len(eng.drain(cacheGetSQL)); n > 20 {
			f.Errorf("the value was read %d times", n)
		}
	})
}

func TestCachesOfOneNameShareALoad(t *testing.T) {
	bubble(t, func(f *fixture) {
		var loads atomic.Int64
		var callers sync.WaitGroup
		for _, name := range []string{"pages", "pages", "other"} {
			callers.Go(func() { f.gets(f.cache(f.p, name, CacheOptions{}), "k", "v", taking(time.Second, &loads)) })
		}
		callers.Wait()
		if loads.Load() != 2 {
			f.Errorf("%d loads for two names", loads.Load())
		}
	})
}

func TestProcessesThatWaitForALoadLeaveTogether(t *testing.T) {
	bubble(t, func(f *fixture) {
		var caches []*Cache
		for range 30 {
			caches = append(caches, f.cache(f.distantProvider(20*time.Millisecond), "pages", CacheOptions{Cluster: true}))
		}
		var loads atomic.Int64
		var callers sync.WaitGroup
		began := time.Now()
		for _, c := range caches {
			callers.Go(func() { f.gets(c, "k", "v", taking(time.Second, &loads)) })
		}
		callers.Wait()
		if took := time.Since(began); loads.Load() != 1 || took > 1300*time.Millisecond {
			f.Errorf("%d loads, and the last process left after %v", loads.Load(), took)
		}
	})
}

func TestShortLivedProcessSweeps(t *testing.T) {
	bubble(t, func(f *fixture) {
		for range 2 {
			p := f.provider()
			f.allows(f.limiter(p, Rate{Limit: 1, Window: 30 * time.Second}), time.Now().String(), 1, true)
			f.set(f.cache(p, "pages", CacheOptions{}), time.Now().String(), "v", 30*time.Second, "tag")
			_, err := p.AcquireLease(f.ctx, fmt.Sprint(time.Now().Unix()), "holder", time.Second)
			f.ok(err)
			after(20 * time.Second)
			f.ok(p.Close(f.ctx))
			after(2 * time.Hour)
		}
		for _, rows := range []string{"quorate_limits", "quorate_cache WHERE expires>0", "quorate_cache_tags WHERE key<>''", "quorate_locks"} {
			if n := f.count(rows); n != 1 {
				f.Errorf("%s: %d rows, want that of the second process", rows, n)
			}
		}
	})
}

// onPostgres returns a fixture on a schema of its own, and the address of that.
func onPostgres(t *testing.T) (f *fixture, url string) {
	url = postgrestest.Schema(t)
	eng, err := postgres.Open(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = eng.Close() })
	f = &fixture{T: t, ctx: t.Context(), tap: &tap{Engine: eng}}
	f.p = f.provider(WithTimeLimit(time.Minute))
	return f, url
}

func TestWritesBehindAStalledCacheRowShareRequests(t *testing.T) {
	testkit.SlowConcurrent(t)
	for name, row := range map[string]string{"of a key": "quorate_cache", "of the cache": "quorate_cache_tags"} {
		t.Run(name, func(t *testing.T) {
			f, url := onPostgres(t)
			c := f.cache(f.p, "pages", CacheOptions{})
			f.set(c, "0", "old", time.Hour)
			other, err := pgx.Connect(f.ctx, url)
			if err != nil {
				t.Fatal(err)
			}
			defer other.Close(f.ctx)
			_, err = other.Exec(f.ctx, "BEGIN; SELECT FROM "+row+" FOR UPDATE")
			f.ok(err)
			f.tap.spoil(nil)
			const calls = 300
			var callers sync.WaitGroup
			for i := range calls {
				callers.Go(func() { f.ok(c.Set(f.ctx, strconv.Itoa(i%2*i), []byte("new"), time.Hour)) })
			}
			after(600 * time.Millisecond)
			_, err = other.Exec(f.ctx, "COMMIT")
			f.ok(err)
			callers.Wait()
			if n := f.tap.writes(); n > calls/3 {
				f.Errorf("%d requests for %d calls", n, calls)
			}
		})
	}
}

func TestHitReadsOnlyTheMarksOfItsTags(t *testing.T) {
	testkit.Slow(t)
	f, _ := onPostgres(t)
	eng := &recording{Engine: f.tap}
	c := f.cache(f.providerOn(eng, WithTimeLimit(time.Minute)), "pages", CacheOptions{})
	f.gets(c, "k", "v", value("v"), "mine", "ours")
	var tags []string
	for i := range 1000 {
		tags = append(tags, strconv.Itoa(i))
	}
	f.ok(c.DeleteTags(f.ctx, tags...))
	eng.drain("")
	f.gets(c, "k", "v", failing, "mine", "ours")
	marks := eng.drain("AS mark")[0]
	marks.SQL = "EXPLAIN ANALYZE " + marks.SQL
	plan, err := f.tap.Query(enginectx.ByIndex.Mark(f.ctx), engine.Linearizable, []engine.Statement{marks})
	if err != nil {
		t.Fatal(err)
	}
	if text := fmt.Sprint(plan[0].Values); regexp.MustCompile(`Removed by Filter|actual [^)]*rows=\d\d`).MatchString(text) {
		t.Error(text)
	}
}
