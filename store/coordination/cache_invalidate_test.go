package coordination

import (
	"context"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/store/engine"
)

func TestInvalidationIsCompletedAfterAnOutage(t *testing.T) {
	for name, test := range map[string]struct {
		invalidate func(*Cache, context.Context) error
		other      string
	}{
		"key":   {func(c *Cache, ctx context.Context) error { return c.Delete(ctx, "k") }, "kept"},
		"tag":   {func(c *Cache, ctx context.Context) error { return c.DeleteTags(ctx, "tag") }, "kept"},
		"clear": {(*Cache).Clear, ""},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(f *fixture) {
				c := f.cache(f.p, "pages", CacheOptions{})
				for range 2 {
					f.set(c, "k", "stale", time.Hour, "tag")
					f.set(c, "other", "kept", time.Hour)
					f.tap.spoil(down)
					began := time.Now()
					f.is(test.invalidate(c, f.ctx), engine.ErrOutcomeUnknown)
					if took := time.Since(began); took != 10*time.Second {
						f.Errorf("gave up after %v", took)
					}
					after(time.Minute)
					f.tap.spoil(nil)
					after(time.Second)
					f.has(c, map[string]string{"k": "", "other": test.other})
				}
			})
		})
	}
}

func TestFailedInvalidationsShareTheirRetries(t *testing.T) {
	const callers = 10
	for keysEach, other := range map[int]string{60: "kept", 2000: ""} {
		bubble(t, func(f *fixture) {
			c := f.cache(f.provider(WithTimeLimit(20*time.Millisecond)), "pages", CacheOptions{})
			want := map[string]string{"other": other}
			f.set(c, "other", "kept", time.Hour)
			keys := make([][]string, callers)
			for i := range callers {
				for k := range keysEach {
					keys[i] = append(keys[i], strconv.Itoa(i*keysEach+k))
				}
				f.set(c, keys[i][0], "stale", time.Hour)
				want[keys[i][0]] = ""
			}
			f.tap.spoil(down)
			var calls sync.WaitGroup
			for _, some := range keys {
				calls.Go(func() { f.is(c.Delete(f.ctx, some...), engine.ErrOutcomeUnknown) })
			}
			calls.Wait()
			f.tap.spoil(down)
			after(time.Second)
			if n := f.tap.writes(); n > 12 {
				f.Errorf("%d requests in a second", n)
			}
			f.tap.spoil(nil)
			after(time.Second)
			f.has(c, want)
		})
	}
}

func TestCloseMakesALastAttemptAtAFailedInvalidation(t *testing.T) {
	for want, fault := range map[string]func(int) (error, bool){"": nil, "stale": down} {
		bubble(t, func(f *fixture) {
			p := f.provider()
			c := f.cache(p, "pages", CacheOptions{})
			f.set(c, "k", "stale", time.Hour)
			f.tap.spoil(down)
			f.is(c.Delete(f.ctx, "k"), engine.ErrOutcomeUnknown)
			after(time.Second)
			f.tap.spoil(fault)
			f.ok(p.Close(f.ctx))
			f.has(f.cache(f.p, "pages", CacheOptions{}), map[string]string{"k": want})
		})
	}
}
