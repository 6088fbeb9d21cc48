//go:build extra

package main

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestThreeCachesSurviveAKilledLeaderAndARestore(t *testing.T) {
	testkit.Slow(t)
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	cluster := must(rqlited.Start(ctx, rqlited.Options{Binary: testkit.Rqlited(t)}))
	defer cluster.Close()
	var caches [3]*actor.Cache[Flag]
	var flags *actor.Records[Flag]
	for i := range caches {
		s := must(actor.Open(ctx, client.Cluster(cluster.URLs())))
		defer s.Close(ctx)
		flags = actor.RecordsOf[Flag](s, "flag")
		caches[i] = must(flags.Cache(ctx, actor.CacheConfig{}))
	}
	addAndExpect := func(id string, want ...string) {
		t.Helper()
		must(flags.Save(ctx, actor.Record[Flag]{ID: id}).Await(ctx))
		for i, cache := range caches {
			var got []string
			for flag, err := range must(cache.Snapshot(ctx)).All("") {
				got = append(got, must(flag, err).ID)
			}
			if !slices.Equal(got, want) {
				t.Fatalf("cache %d has %v, want %v", i, got, want)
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
