package actor

import (
	"context"
	"log/slog"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/delay"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func withoutValue[T any](_ T, err error) error { return err }

// readsOf returns every kind of read of both stores, by name.
func readsOf(s *Store) map[string]func(context.Context) error {
	direct := s.Sync()
	list, inbox := store.ListQuery{DefinitionID: "order"}, store.InboxQuery{}
	return map[string]func(context.Context) error{
		"Load":          func(c context.Context) error { return withoutValue(s.Load(c, "a").Await(c)) },
		"LoadForEvent":  func(c context.Context) error { return withoutValue(s.LoadForEvent(c, "a", "e").Await(c)) },
		"IsProcessed":   func(c context.Context) error { return withoutValue(s.IsProcessed(c, "a", "e").Await(c)) },
		"List":          func(c context.Context) error { return withoutValue(s.List(c, list).Await(c)) },
		"large List":    func(c context.Context) error { return withoutValue(s.List(c, store.ListQuery{Limit: 500}).Await(c)) },
		"Count":         func(c context.Context) error { return withoutValue(s.Count(c, list).Await(c)) },
		"PendingOutbox": func(c context.Context) error { return withoutValue(s.PendingOutbox(c, store.OutboxQuery{}).Await(c)) },
		"PendingSpawns": func(c context.Context) error { return withoutValue(s.PendingSpawns(c, store.SpawnQuery{}).Await(c)) },
		"DueTimers":     func(c context.Context) error { return withoutValue(s.DueTimers(c, store.TimerQuery{}).Await(c)) },
		"ReadTrace":     func(c context.Context) error { return withoutValue(s.ReadTrace(c, "a").Await(c)) },
		"Inbox":         func(c context.Context) error { return withoutValue(s.Inbox(c, inbox).Await(c)) },

		"synchronous Load":          func(c context.Context) error { return withoutValue(direct.Load(c, "a")) },
		"synchronous LoadMany":      func(c context.Context) error { return withoutValue(direct.LoadMany(c, "a", "b")) },
		"synchronous LoadForEvent":  func(c context.Context) error { return withoutValue(direct.LoadForEvent(c, "a", "e")) },
		"synchronous IsProcessed":   func(c context.Context) error { return withoutValue(direct.IsProcessed(c, "a", "e")) },
		"synchronous List":          func(c context.Context) error { return withoutValue(direct.List(c, list)) },
		"synchronous Count":         func(c context.Context) error { return withoutValue(direct.Count(c, list)) },
		"synchronous Errors":        func(c context.Context) error { return withoutValue(direct.Errors(c, list)) },
		"synchronous PendingOutbox": func(c context.Context) error { return withoutValue(direct.PendingOutbox(c, store.OutboxQuery{})) },
		"synchronous PendingSpawns": func(c context.Context) error { return withoutValue(direct.PendingSpawns(c, store.SpawnQuery{})) },
		"synchronous DueTimers":     func(c context.Context) error { return withoutValue(direct.DueTimers(c, store.TimerQuery{})) },
		"synchronous ReadTrace":     func(c context.Context) error { return withoutValue(direct.ReadTrace(c, "a")) },
		"synchronous Inbox":         func(c context.Context) error { return withoutValue(direct.Inbox(c, inbox)) },
		"synchronous Waiting":       func(c context.Context) error { return withoutValue(direct.Waiting(c, "a", "order")) },
		"synchronous Children": func(c context.Context) error {
			return withoutValue(direct.Children(c, store.ChildQuery{ParentID: "a"}))
		},
		"synchronous Ping": direct.Ping,
	}
}

// watchedLink is a slow network that counts its connections.
type watchedLink struct {
	dial      func(ctx context.Context, network, addr string) (net.Conn, error)
	roundTrip time.Duration
	dials     atomic.Int64
	onSend    atomic.Pointer[context.CancelFunc] // called once, when the next request is sent
}

func (l *watchedLink) DialContext(ctx context.Context, network, addr string) (net.Conn, error) {
	l.dials.Add(1)
	conn, err := l.dial(ctx, network, addr)
	if err != nil {
		return nil, err
	}
	return watchedConn{delay.Wrap(conn, l.roundTrip), l}, nil
}

type watchedConn struct {
	net.Conn
	link *watchedLink
}

func (c watchedConn) Write(b []byte) (int, error) {
	if hangUp := c.link.onSend.Swap(nil); hangUp != nil {
		defer (*hangUp)()
	}
	return c.Conn.Write(b)
}

// checkAbandonedReads calls abandon ten times for each kind of read, and counts the connections that this costs.
func checkAbandonedReads(t *testing.T, eng engine.Engine, link *watchedLink, allowed int64, abandon func(read func(context.Context) error)) {
	s := newStore(t, eng)
	defer s.Sync().Close()
	defer mustClose(t, s)
	create(t, s, "a", "b")
	for name, read := range readsOf(s) {
		succeed := func() {
			if err := read(t.Context()); err != nil {
				t.Fatalf("%s: %v", name, err)
			}
		}
		succeed()
		before, allowed := link.dials.Load(), allowed
		for range 10 {
			began := time.Now()
			abandon(read)
			for stats := s.Stats(); stats.Reads.InFlight+stats.Scans.InFlight > 0; stats = s.Stats() {
				pass(time.Millisecond)
			}
			// On a busy machine a read can be slow enough to be interrupted. That costs a request to cancel and a login.
			if time.Since(began) >= 100*time.Millisecond {
				allowed += 2
			}
		}
		succeed()
		if dials := link.dials.Load() - before; dials > allowed {
			t.Errorf("%s: %d new connections", name, dials)
		}
	}
}

func TestAbandonedReadsCostNoConnectionsOnRqlite(t *testing.T) {
	const roundTrip, patience = 20 * time.Millisecond, 5 * time.Millisecond
	for _, ending := range []error{context.Canceled, context.DeadlineExceeded} {
		t.Run(ending.Error(), func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				c := rqlitetest.Start(t, rqlitetest.InMemoryNetwork(), rqlitetest.LogLimit(0))
				link := &watchedLink{dial: c.DialContext, roundTrip: roundTrip}
				eng, err := client.Open(t.Context(), c.URLs(), client.WithDialContext(link.DialContext), client.WithLogger(slog.New(slog.DiscardHandler)))
				if err != nil {
					t.Fatal(err)
				}
				defer eng.Close()
				checkAbandonedReads(t, eng, link, 0, func(read func(context.Context) error) {
					timeout := patience
					if ending == context.Canceled {
						timeout = time.Hour
					}
					ctx, cancel := context.WithTimeout(t.Context(), timeout)
					defer cancel()
					if ending == context.Canceled {
						time.AfterFunc(patience, cancel)
					}
					began := time.Now()
					checkErr(t, read(ctx), ending)
					if took := time.Since(began); took != patience {
						t.Errorf("the read returned after %v, want %v", took, patience)
					}
					pass(roundTrip)
				})
			})
		})
	}
}

func TestAbandonedReadsCostNoConnectionsOnPostgres(t *testing.T) {
	testkit.Slow(t)
	for _, route := range []string{"direct", "PgBouncer"} {
		t.Run(route, func(t *testing.T) {
			url := postgrestest.Database(t)
			if route == "PgBouncer" {
				url = pgcluster.NewBouncer(t, url).URL
			}
			link := &watchedLink{dial: new(net.Dialer).DialContext, roundTrip: time.Millisecond}
			eng, err := postgres.Open(t.Context(), url, postgres.WithDialContext(link.DialContext), postgres.WithLogger(slog.New(slog.DiscardHandler)))
			if err != nil {
				t.Fatal(err)
			}
			defer eng.Close()
			checkAbandonedReads(t, eng, link, 4, func(read func(context.Context) error) {
				ctx, cancel := context.WithCancel(t.Context())
				defer cancel()
				link.onSend.Store(&cancel)
				if err := read(ctx); err != nil {
					checkErr(t, err, context.Canceled)
				}
				if ctx.Err() == nil {
					t.Error("the read sent no request")
				}
			})
		})
	}
}
