package actor

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

const listRoundTrip = 20 * time.Millisecond

// listCluster answers reads after a round trip. A statement's arguments can ask for a fault: see Query.
type listCluster struct {
	*fakeEngine
	hidden.Field[nature.ReadCosts]
	t *testing.T

	mu             sync.Mutex
	inFlight, peak int
}

func openListCluster(t *testing.T, opts ...Option) (*listCluster, *Store) {
	c := &listCluster{fakeEngine: newFake(t), t: t}
	c.traits.Replicated, c.traits.Readers = true, 4
	s := openWithLimit(t, c, 0, opts...)
	create(t, s, ids("e", 40)...)
	return c, s
}

func (c *listCluster) addInFlight(n int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.inFlight += n
	c.peak = max(c.peak, c.inFlight)
}

func (c *listCluster) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	c.addInFlight(1)
	defer c.addInFlight(-1)
	mentions := func(text string) bool {
		return slices.ContainsFunc(stmts, func(s engine.Statement) bool { return slices.Contains(s.Args, engine.Text(text)) })
	}
	for _, asked := range consistencyLevels {
		if mentions(fmt.Sprint("level ", asked)) && asked != level {
			c.t.Errorf("a query for the level %v was sent at %v", asked, level)
		}
	}
	takes := listRoundTrip
	if mentions("slow") {
		takes = time.Second
	}
	if err := spend(ctx, takes, engine.NotApplied); err != nil {
		return nil, err
	}
	if mentions("huge") {
		return nil, &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: store.ErrTooLarge}
	}
	return c.fakeEngine.Query(ctx, level, stmts)
}

// listEach submits a small list for each record, and returns a function that awaits and checks them.
func listEach(t *testing.T, s *Store) (check func()) {
	pages := make(map[string]*Future[store.Page])
	for _, id := range ids("e", 40) {
		pages[id] = s.List(t.Context(), store.ListQuery{IDPrefix: id, Limit: 1})
	}
	return func() {
		for id, page := range pages {
			if items := await(t, page).Items; len(items) != 1 || items[0].ID != id {
				t.Errorf("the list of %s has %v", id, items)
			}
		}
	}
}

func TestBatchedListsAndCountsKeepTheirResultsAndLevels(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		_, s := openListCluster(t)
		queries := []store.ListQuery{{}, {Status: []store.Status{}}, {DefinitionID: "order", NewestFirst: true, Limit: 3}}
		for i, id := range ids("e", 30) {
			level := consistencyLevels[i%len(consistencyLevels)]
			queries = append(queries,
				store.ListQuery{IDPrefix: id, Limit: 5},
				store.ListQuery{DefinitionID: fmt.Sprint("level ", level), IDPrefix: id, Consistency: level})
		}
		var pages []*Future[store.Page]
		var counts []*Future[store.Count]
		for _, q := range queries {
			pages = append(pages, s.List(t.Context(), q))
			counts = append(counts, s.Count(t.Context(), q))
		}
		for i, q := range queries {
			wantPage, err := s.Sync().List(t.Context(), q)
			if got := await(t, pages[i]); err != nil || !reflect.DeepEqual(got, wantPage) {
				t.Errorf("%+v lists %v, want %v (%v)", q, got, wantPage, err)
			}
			wantCount, err := s.Sync().Count(t.Context(), q)
			if got := await(t, counts[i]); err != nil || got != wantCount {
				t.Errorf("%+v counts %v, want %v (%v)", q, got, wantCount, err)
			}
		}
		if stats := s.Stats().Scans; stats.Batches > stats.Items/4 {
			t.Errorf("%d queries took %d requests", stats.Items, stats.Batches)
		}
	})
}

func TestSlowListsDelayNoSmallOnes(t *testing.T) {
	label := store.Label{Name: "speed", Value: "slow"}
	for name, slowQuery := range map[string]store.ListQuery{
		"a large page":           {DefinitionID: "slow", Limit: 101},
		"two labels":             {Labels: []store.Label{label}, ParentID: "p"},
		"a label and a filter":   {Labels: []store.Label{label}, DefinitionID: "order"},
		"a label by time":        {Labels: []store.Label{label}, NewestFirst: true},
		"an error":               {Error: "slow"},
		"all definitions":        {IDPrefix: "slow", RootsOnly: true},
		"a prefix by time":       {DefinitionID: "slow", IDPrefix: "e", NewestFirst: true},
		"a time of last changes": {DefinitionID: "slow", MovedSince: time.Unix(1, 0)},
	} {
		t.Run(name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				c, s := openListCluster(t)
				listEach(t, s)() // The store learns the round trip.
				for range 12 {
					slowQuery.Limit++ // Identical queries would share a read.
					defer await(t, s.List(t.Context(), slowQuery))
				}
				began := time.Now()
				listEach(t, s)()
				if took := time.Since(began); took > 2*listRoundTrip {
					t.Errorf("the small lists took %v", took)
				}
				if n := s.Stats().Scans.Queued; n != 12-c.traits.Readers {
					t.Errorf("%d slow lists are queued", n)
				}
			})
		})
	}
}

func TestBadListsFailAlone(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		_, s := openListCluster(t, WithInFlight(0, 1))
		s.List(t.Context(), store.ListQuery{}) // The others queue behind this one.
		ctx, cancel := context.WithTimeout(t.Context(), listRoundTrip/2)
		defer cancel()
		expired := s.List(ctx, store.ListQuery{IDPrefix: "expired"})
		invalid := s.List(t.Context(), store.ListQuery{Cursor: "invalid"})
		refused := s.List(t.Context(), store.ListQuery{IDPrefix: "huge"})
		listEach(t, s)()
		wantErr(t, expired, context.DeadlineExceeded)
		wantErr(t, invalid, store.ErrInvalid)
		wantErr(t, refused, store.ErrTooLarge)
	})
}

func TestListsOfAllKindsShareTheLimitOfRequests(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		c, s := openListCluster(t, WithInFlight(0, 2))
		check := listEach(t, s)
		for i, level := range consistencyLevels {
			s.List(t.Context(), store.ListQuery{Consistency: level})
			s.List(t.Context(), store.ListQuery{Limit: 1000 + i})
		}
		check()
		mustClose(t, s)
		if c.peak != 2 {
			t.Errorf("%d requests were in flight at once", c.peak)
		}
	})
}

func TestListBatchesFollowTheSizeOfThePages(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		_, s := openListCluster(t)
		perRequest := func(prefix string) uint64 {
			before := s.Stats().Scans
			var pages []*Future[store.Page]
			for limit := 41; limit <= 100; limit++ {
				pages = append(pages,
					s.List(t.Context(), store.ListQuery{IDPrefix: prefix, Limit: limit}),
					s.List(t.Context(), store.ListQuery{IDPrefix: prefix, Limit: limit, DefinitionID: "order"}))
			}
			for _, page := range pages {
				await(t, page)
			}
			after := s.Stats().Scans
			return (after.Items - before.Items) / (after.Batches - before.Batches)
		}
		perRequest("e")
		if n := perRequest("e"); n > 7 {
			t.Errorf("%d pages of 40 rows shared a request", n)
		}
		perRequest("e-9")
		if n := perRequest("e-9"); n < 10 {
			t.Errorf("afterwards, only %d pages of one row shared a request", n)
		}
	})
}

func TestListsLeaveRoomForWrites(t *testing.T) {
	for name, tc := range map[string]struct {
		costs                  nature.ReadCosts
		isReplicated           bool
		readers                int
		wantPeak, wantPerBatch int
	}{
		"a cluster":    {isReplicated: true, readers: 4, wantPeak: 8, wantPerBatch: 2},
		"a rate limit": {costs: nature.ReadCosts{AreRateLimited: true}, isReplicated: true, readers: 4, wantPeak: 5, wantPerBatch: 2},
		"a small pool": {readers: 1, wantPeak: 1, wantPerBatch: 2},
	} {
		t.Run(name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				c, _ := openListCluster(t)
				c.traits.Replicated, c.traits.Readers = tc.isReplicated, tc.readers
				*hidden.Of(c) = tc.costs
				s := openWithLimit(t, c, 0, WithMaxBatch(2))
				listEach(t, s)()
				if largest := s.Stats().Scans.Largest; c.peak != tc.wantPeak || largest != tc.wantPerBatch {
					t.Errorf("%d requests at once, with up to %d lists", c.peak, largest)
				}
			})
		})
	}
}
