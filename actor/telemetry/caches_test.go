package telemetry_test

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/sqlite"
)

func TestCacheMetrics(t *testing.T) {
	w := watch()
	faketime.Test(t, func(t *testing.T) {
		ctx := t.Context()
		s, err := actor.Open(ctx, sqlite.File(":memory:"))
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close(ctx)
		w.ObserveQueues(s)
		flags := actor.RecordsOf[struct{}](s, "flag")
		if _, err := flags.Save(ctx, actor.Record[struct{}]{}).Await(ctx); err != nil {
			t.Fatal(err)
		}
		cache, err := flags.Cache(ctx, actor.CacheConfig{})
		if err != nil {
			t.Fatal(err)
		}
		time.Sleep(3 * time.Second)
		got, stats := w.metrics(t), cache.Stats()
		for name, want := range map[string]float64{"records": 1, "size": float64(stats.Bytes), "age": 3, "requests": float64(stats.Requests)} {
			if value := got["quorate.cache."+name]; value != want || want == 0 {
				t.Errorf("%s is %v, want %v", name, value, want)
			}
		}
	})
}
