package sequences_test

import (
	"context"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
)

// A sender keeps running while its address moves to a logical subscriber, and a worker too while it moves back.
func TestSwitchover(t *testing.T) {
	for _, way := range testkit.Size([]string{"pgbouncer"}, []string{"direct", "pgbouncer"}) {
		t.Run(way, func(t *testing.T) {
			t.Parallel()
			ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
			defer cancel()
			flags := []string{pgcluster.Logical, "--max_sync_workers_per_subscription=6", "--max_logical_replication_workers=7"}
			blue, green := pgcluster.NewPrimary(t, flags...), pgcluster.NewPrimary(t, flags...)
			must(t, green.ShareLogin(ctx, blue))
			must(t, store.Migrate(ctx, compat.Database{Engine: compat.Postgres, Address: blue.URL()}.Open(t)))
			link, err := pgcluster.StartProxy(blue.Addr)
			must(t, err)
			defer link.Close()
			url := blue.URLAt(link.Addr)
			if way == "pgbouncer" {
				url = pgcluster.NewBouncer(t, url).URL
			}
			switchOver := func(from, to *pgcluster.Server) {
				must(t, from.ReplicateTo(ctx, to))
				link.Redirect(to.Addr)
				// The sessions are idle, so a pooler replaces them and its clients notice nothing.
				_, err := from.Query(ctx, "SELECT pg_terminate_backend(pid,60000) FROM pg_stat_activity WHERE backend_type='client backend' AND pid<>pg_backend_pid()")
				must(t, err)
			}
			open := func() *fleet.Fleet {
				f, err := fleet.Open(ctx, postgres.Server(url, postgres.WithLogger(quiet)), fleet.WithLogger(quiet), fleet.WithLease(3*time.Second))
				must(t, err)
				t.Cleanup(func() { must(t, f.Close(context.Background())) })
				return f
			}
			type number struct{ N int }
			sender := open()
			send := func(n int) {
				t.Helper()
				_, err := sender.Send(ctx, "list", "l", "add", number{n}).Await(ctx)
				must(t, err)
			}

			_, err = blue.Query(ctx, "SELECT setval('quorate_inbox_seq_seq',100)")
			must(t, err)
			send(1)
			switchOver(blue, green)
			send(2)
			send(3)
			onGreen, err := green.Query(ctx, "SELECT max(seq) FROM quorate_inbox")
			must(t, err)

			worker, handled := open(), make(chan int, 100)
			fleet.On(fleet.Define[number](worker, "list"), "add", func(_ context.Context, s *fleet.Step[number], e number) error {
				s.State = e
				handled <- e.N
				return nil
			})
			running, stop := context.WithCancel(ctx)
			var run sync.WaitGroup
			defer run.Wait()
			defer stop()
			run.Go(func() { _ = worker.Run(running) }) // its result shows in what it handles
			const drained = "SELECT count(*)=0 FROM quorate_inbox"
			must(t, green.Await(ctx, drained))

			switchOver(green, blue) // whose sequence was used, and whose inbox is empty
			send(4)
			must(t, blue.Await(ctx, drained))
			if higher, err := blue.Query(ctx, "SELECT last_value>"+onGreen+" FROM quorate_inbox_seq_seq"); err != nil || higher != "t" {
				t.Errorf("the numbers do not go on after %s: %v", onGreen, err)
			}
			var got []int
			for len(handled) > 0 {
				got = append(got, <-handled)
			}
			if !slices.Equal(slices.Compact(got), []int{1, 2, 3, 4}) { // a handler may run again
				t.Errorf("handled %v", got)
			}
		})
	}
}
