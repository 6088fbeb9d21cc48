//go:build extra

package erasure_test

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

func TestACacheSeesItsOwnStoresErasureAtOnce(t *testing.T) {
	type apiKey struct{ Hash string }
	ctx := t.Context()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close(ctx)
	apiKeys := actor.RecordsOf[apiKey](f.Store(), "key")
	if _, err := apiKeys.Save(ctx, actor.Record[apiKey]{ID: "acme/key"}).Await(ctx); err != nil {
		t.Fatal(err)
	}
	cache, err := apiKeys.Cache(ctx, actor.CacheConfig{MaxAge: time.Hour})
	if err != nil {
		t.Fatal(err)
	}
	defer cache.Close()
	if _, err := f.ErasePrefix(ctx, "acme/"); err != nil {
		t.Fatal(err)
	}
	_, err = cache.Load(ctx, "acme/key")
	testkit.WantErr(t, err, store.ErrNotFound)
}
