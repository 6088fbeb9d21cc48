package actor

import (
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// onEachEngine runs a test on an empty database of each engine.
func onEachEngine(t *testing.T, test func(*testing.T, engine.Engine)) {
	testkit.Slow(t)
	for name, source := range chainEngines {
		t.Run(name, func(t *testing.T) {
			eng, err := source(t)(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { eng.Close() })
			test(t, eng)
		})
	}
}

func TestCountsStopOnlyAtALimit(t *testing.T) {
	onEachEngine(t, func(t *testing.T, eng engine.Engine) {
		ctx := t.Context()
		s := newStore(t, eng)
		defer mustClose(t, s)
		var saves []*CommitFuture
		for _, id := range ids("e", 1500) {
			e := store.NewExecution("order")
			e.ID, e.ParentID, e.Error = id, "p", "declined"
			saves = append(saves, s.Save(ctx, e))
		}
		if _, err := AwaitAll(ctx, saves...); err != nil {
			t.Fatal(err)
		}
		for _, q := range []store.ListQuery{{}, {DefinitionID: "order"}, {ParentID: "p"}, {IDPrefix: "e", NewestFirst: true}} {
			for limit, want := range map[int]store.Count{0: {N: 1500}, 1500: {N: 1500}, 1200: {N: 1200, More: true}, 5: {N: 5, More: true}} {
				q.Limit = limit
				if got := await(t, s.Count(ctx, q)); got != want {
					t.Errorf("%+v counts %v, want %v", q, got, want)
				}
				if got, err := s.Sync().Count(ctx, q); err != nil || got != want {
					t.Errorf("%+v counts %v synchronously, want %v (%v)", q, got, want, err)
				}
				if got, err := s.Sync().Errors(ctx, q); err != nil || len(got) != 1 || got[0].Count != want {
					t.Errorf("%+v has the errors %v, want %v (%v)", q, got, want, err)
				}
			}
		}
	})
}

func TestOnlyCountsWithASmallLimitShareRequests(t *testing.T) {
	s := newStore(t, newFake(t))
	defer mustClose(t, s)
	s.batchesLists = true
	for limit, want := range map[int]bool{0: false, 1: true, 1000: true, 1001: false} {
		q := smallQuery{ListQuery: store.ListQuery{DefinitionID: "order", Limit: limit}, isCount: true}
		if shares := s.ifSmall(q) != nil; shares != want {
			t.Errorf("a count with the limit %d shares a request: %t", limit, shares)
		}
	}
}
