//go:build extra

package main

import (
	"bytes"
	"context"
	"errors"
	"io"
	"maps"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestThreeCachesSurviveAKilledLeaderAndARestore(t *testing.T) {
	testkit.Slow(t)
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	cluster := must(rqlited.Start(ctx, rqlited.Options{Binary: testkit.Rqlited(t)}))
	defer cluster.Close()
	var caches [3]atomic.Pointer[map[string]Flag]
	var followers sync.WaitGroup
	var flags *actor.Records[Flag]
	for i := range caches {
		s := must(actor.Open(ctx, client.Cluster(cluster.URLs())))
		defer s.Close(ctx)
		own := actor.RecordsOf[Flag](s, "flag")
		flags = own
		followers.Go(func() {
			err := follow(ctx, own, func(all map[string]Flag) { caches[i].Store(&all) })
			if !errors.Is(err, context.Canceled) {
				t.Error(err)
			}
		})
	}
	defer followers.Wait()
	defer cancel()
	addAndExpect := func(id string, want ...string) {
		t.Helper()
		must(flags.Save(ctx, actor.Record[Flag]{ID: id}).Await(ctx))
		for i := range caches {
			for all := caches[i].Load(); all == nil || !slices.Equal(slices.Sorted(maps.Keys(*all)), want); all = caches[i].Load() {
				if !retry.Sleep(ctx, 10*time.Millisecond) {
					t.Fatalf("cache %d has %v, want %v", i, all, want)
				}
			}
		}
	}
	askLeader := func(method, path string, body []byte) []byte {
		request := must(http.NewRequestWithContext(ctx, method, cluster.URLs()[must(cluster.Leader(ctx))]+path, bytes.NewReader(body)))
		request.Close = true
		response := must(http.DefaultClient.Do(request))
		defer response.Body.Close()
		return must(io.ReadAll(response.Body))
	}

	addAndExpect("a", "a")
	backup := askLeader(http.MethodGet, "/db/backup", nil)
	must(0, cluster.Kill(must(cluster.Leader(ctx))))
	addAndExpect("b", "a", "b")
	askLeader(http.MethodPost, "/db/load", backup)
	addAndExpect("c", "a", "c")
}
