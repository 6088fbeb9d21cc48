package conformance

import (
	"context"
	"fmt"
	"log/slog"
	"net/url"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/postgres"
)

// Three workers get three connections. The first takes them all, and has to give up even its listener.
func TestPostgresAFullServerOnlySlowsAFleet(t *testing.T) {
	testkit.LongOnly(t)
	for name, c := range map[string]struct{ server, role, database int }{
		"max_connections": {3, -1, -1},
		"role":            {20, 3, -1},
		"database":        {20, -1, 3},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			server := pgcluster.NewPrimary(t, fmt.Sprint("--max_connections=", c.server+1), "--superuser_reserved_connections=1")
			if _, err := server.Query(t.Context(), fmt.Sprintf("CREATE ROLE app LOGIN PASSWORD 'secret' CONNECTION LIMIT %d;"+
				"CREATE SCHEMA AUTHORIZATION app; ALTER DATABASE postgres CONNECTION LIMIT %d", c.role, c.database)); err != nil {
				t.Fatal(err)
			}
			target := url.URL{Scheme: "postgres", User: url.UserPassword("app", "secret"), Host: server.Addr, Path: "postgres"}
			ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
			var workers, senders sync.WaitGroup
			defer workers.Wait()
			defer senders.Wait()
			defer cancel()
			until := func(what string, ok func() bool) {
				for ; !ok(); time.Sleep(20 * time.Millisecond) {
					if ctx.Err() != nil {
						t.Fatal("timed out until ", what)
					}
				}
			}

			type counter struct{ N int }
			var sent atomic.Int64
			var stop atomic.Bool
			var last *fleet.Fleet
			for range 3 {
				quiet := slog.New(slog.DiscardHandler)
				f, err := fleet.Open(ctx, postgres.Server(target.String(), postgres.WithLogger(quiet)), fleet.WithLogger(quiet))
				if err != nil {
					t.Fatal(err)
				}
				t.Cleanup(func() { _ = f.Close(context.Background()) })
				var works atomic.Bool
				fleet.On(fleet.Define[counter](f, "d"), "add", func(_ context.Context, s *fleet.Step[counter], e counter) error {
					works.Store(true)
					s.State.N += e.N
					return nil
				})
				workers.Go(func() {
					if err := f.Run(ctx); ctx.Err() == nil {
						t.Errorf("Run ended by itself: %v", err)
					}
				})
				senders.Go(func() {
					for ; !stop.Load() && ctx.Err() == nil; time.Sleep(30 * time.Millisecond) {
						var burst sync.WaitGroup
						for range 4 {
							burst.Go(func() {
								if _, err := f.Send(ctx, "d", fmt.Sprint(sent.Add(1)%64), "add", counter{1}).Await(ctx); err != nil {
									t.Error(err)
									cancel()
								}
								if err := f.Store().Sync().Engine().Ping(ctx); err != nil {
									t.Log(err) // it tries once; it is here to keep connections in use
								}
							})
						}
						burst.Wait()
					}
				})
				before := sent.Load()
				until("the new worker is busy", func() bool { return works.Load() && sent.Load() > before+20 })
				last = f
			}
			stop.Store(true)
			senders.Wait()
			eng := last.Store().Sync().Engine()
			until("the inbox is empty", func() bool { return count(t, eng, "SELECT count(*) FROM quorate_inbox") == 0 })
			if got := count(t, eng, "SELECT sum((data::json#>>'{context,N}')::int) FROM executions"); got != sent.Load() {
				t.Errorf("%d events took effect, want %d", got, sent.Load())
			}
		})
	}
}
