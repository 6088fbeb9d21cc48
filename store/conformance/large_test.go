package conformance

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

func TestManyLargeLoadsOnARealCluster(t *testing.T) {
	testkit.LongOnly(t)
	ctx := t.Context()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	cluster, err := rqlited.Start(ctx, rqlited.Options{Binary: testkit.Rqlited(t), Nodes: 3})
	check(err)
	defer cluster.Close()
	// The last load waits for 600 MB of others, which a busy machine does not move within the default limit.
	s, err := actor.Open(ctx, client.Cluster(cluster.URLs()), actor.WithStore(store.WithTimeLimit(5*time.Minute)))
	check(err)
	defer s.Close(context.Background())
	text := strings.Repeat("x", 15<<20)
	sizes := make(map[string]int)
	for i := range 41 {
		e := store.NewExecution("d")
		e.ID = fmt.Sprint("e", i)
		if sizes[e.ID] = len(text); i == 0 {
			sizes[e.ID] = 10
		}
		check(e.Context.Set("text", text[:sizes[e.ID]]))
		_, err := s.Sync().Save(ctx, e)
		check(err)
	}
	for range 4 {
		event, err := store.NewEvent("k", map[string]string{"text": text})
		check(err)
		_, err = s.Send(ctx, store.Send{DefinitionID: "d", ExecutionID: "e0", Event: event}).Await(ctx)
		check(err)
	}
	events, err := s.Inbox(ctx, store.InboxQuery{}).Await(ctx)
	if err != nil || len(events) != 4 || len(events[3].Event.Data.Raw()) < len(text) {
		t.Errorf("%d events in the inbox, want 4 whole ones: %v", len(events), err)
	}
	for name, load := range map[string]func(context.Context, string) (*store.Execution, error){
		"futures":     func(ctx context.Context, id string) (*store.Execution, error) { return s.Load(ctx, id).Await(ctx) },
		"synchronous": s.Sync().Load,
	} {
		t.Run(name, func(t *testing.T) {
			stats := s.Sync().Engine().(*client.Engine).Stats
			before := stats().LeaderChanges
			var callers sync.WaitGroup
			for id, size := range sizes {
				callers.Go(func() {
					if e, err := load(ctx, id); err != nil {
						t.Errorf("%s: %v", id, err)
					} else if got := len(e.Context.Raw()); got != size+len(`{"text":""}`) {
						t.Errorf("%s has %d bytes", id, got)
					}
				})
			}
			callers.Wait()
			if n := stats().LeaderChanges - before; n != 0 {
				t.Errorf("the leader changed %d times", n)
			}
		})
	}
}
