package actor

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

// chainOf submits n commits, each on Next of the one before. Commit i emits an event named after the execution and i.
func chainOf(t *testing.T, s *Store, e *store.Execution, n int, change func(i int, c *store.Commit)) []*CommitFuture {
	futures := make([]*CommitFuture, n)
	for i := range futures {
		c := &store.Commit{Execution: e, ProcessedEvent: fmt.Sprint(i), Emits: []store.Emit{{Target: e.ID, Event: store.Event{ID: fmt.Sprint(i), Kind: "step"}}}}
		if change != nil {
			change(i, c)
		}
		futures[i] = s.Commit(t.Context(), c)
		e = futures[i].Next()
	}
	return futures
}

func bare(_ int, c *store.Commit) { *c = store.Commit{Execution: c.Execution} }

// stored returns the version of an execution, and checks that the outbox has each of its events at most once, in order.
func stored(t *testing.T, eng engine.Engine, id string) (version, events int) {
	t.Helper()
	results, err := eng.Query(t.Context(), engine.Linearizable, []engine.Statement{
		testkit.Statement(`SELECT version FROM executions WHERE id=?`, id),
		testkit.Statement(`SELECT event FROM outbox WHERE target_id=? ORDER BY seq`, id),
	})
	if err != nil {
		t.Fatal(err)
	}
	for i, v := range results[1].Values {
		var event store.Event
		text, _ := v.Text()
		if err := event.UnmarshalJSON([]byte(text)); err != nil || event.ID != fmt.Sprint(i) {
			t.Fatalf("event %d of %s is %s: %v", i, id, text, err)
		}
	}
	n, _ := results[0].Fields(0, 1)[0].Int()
	return int(n), results[1].Len()
}

var chainEngines = map[string]func(t testing.TB) engine.Source{
	"sqlite":     func(testing.TB) engine.Source { return sqlite.File(":memory:") },
	"postgres":   func(t testing.TB) engine.Source { return postgres.Server(postgrestest.Schema(t)) },
	"rqlitetest": func(t testing.TB) engine.Source { return client.Cluster(rqlitetest.Start(t).URLs()) },
	"rqlited": func(t testing.TB) engine.Source {
		c, err := rqlited.Start(t.Context(), rqlited.Options{Binary: testkit.Rqlited(t)})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { c.Close() })
		return client.Cluster(c.URLs())
	},
}

func TestChainsShareRequests(t *testing.T) {
	testkit.SlowConcurrent(t)
	const length, bad = 250, 100
	isGone := func(i int, c *store.Commit) {
		if i == bad {
			c.Fires = []store.Timer{{ExecutionID: c.Execution.ID, Path: "gone", FireAt: time.Unix(1, 0)}}
		}
	}
	isRefused := func(i int, c *store.Commit) {
		if i == bad {
			c.Exec("DELETE FROM nothing")
		}
	}
	for name, source := range chainEngines {
		t.Run(name, func(t *testing.T) {
			eng, err := source(t)(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			defer eng.Close()
			w := &wire.Wire{Engine: eng}
			s := newStore(t, w)
			defer mustClose(t, s)
			for id, c := range map[string]struct {
				change func(int, *store.Commit)
				rival  bool
				twice  bool // each request arrives twice, and the second answer counts
				loses  bool // the second answer
				won    int
				err    error // of the first that has not
			}{
				"bare":          {change: bare, won: length},
				"with events":   {won: length},
				"bare, twice":   {change: bare, twice: true, won: length},
				"twice":         {twice: true, won: length},
				"answer lost":   {loses: true, won: length},
				"rival":         {rival: true, err: store.ErrConflict},
				"timer is gone": {change: isGone, won: bad, err: store.ErrGone},
				"refused":       {change: isRefused, won: bad, err: engine.ErrNotApplied},
			} {
				if c.rival {
					create(t, s, id)
				}
				// The first request waits until all is queued, so that the count does not depend on the machine.
				var requests, writes atomic.Int64
				queued := make(chan struct{})
				w.OnRead(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
					requests.Add(1)
					return send()
				})
				w.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
					<-queued
					requests.Add(1)
					results, err := send()
					switch {
					case writes.Add(1) == 2 && c.loses:
						return nil, wire.ErrLost
					case c.twice:
						return send()
					}
					return results, err
				})
				futures := chainOf(t, s, execution(id), length, c.change)
				close(queued)
				var lastSeq int64
				for i, f := range futures {
					done, err := f.Await(t.Context())
					switch {
					case i < c.won && (err != nil || done.Version != int64(i+1) || done.Ref() != f.Ref()):
						t.Fatalf("%s: commit %d has version %d: %v", id, i, done.Version, err)
					case i == c.won && !errors.Is(err, c.err), i > c.won && !errors.Is(err, store.ErrConflict):
						t.Fatalf("%s: commit %d: %v", id, i, err)
					case id == "with events" && (done.Outbox.Len != 1 || done.Outbox.First <= lastSeq):
						t.Fatalf("commit %d has the outbox numbers %v, behind %d", i, done.Outbox, lastSeq)
					}
					lastSeq = done.Outbox.First
				}
				t.Logf("%s: %d requests", id, requests.Load())
				if version, _ := stored(t, eng, id); version != max(c.won, 1) || requests.Load() > 25 {
					t.Errorf("%s: version %d after %d requests", id, version, requests.Load())
				}
			}
		})
	}
}

// The answer to a chain is lost, and then the database stays away until the time limit.
func TestChainWithoutAnAnswer(t *testing.T) {
	for _, isApplied := range []bool{false, true} {
		faketime.Test(t, func(t *testing.T) {
			f, g := held(t)
			s := newStore(t, f)
			defer mustClose(t, s)
			futures := chainOf(t, s, execution("a"), 10, nil)
			synctest.Wait()
			var isLost atomic.Bool
			f.setScript(func(_ context.Context, r *request) error {
				if isLost.Swap(true) {
					return wire.ErrNotTaken
				}
				if isApplied {
					r.apply()
				}
				return wire.ErrLost
			})
			g.open()
			pass(time.Second)
			if futures[5].Cancel() {
				t.Error("a commit that may have been applied was cancelled")
			}
			var open []*store.UnknownError
			for _, future := range futures[1:] {
				unknown, _ := errors.AsType[*store.UnknownError](wantErr(t, future, store.ErrOutcomeUnknown))
				open = append(open, unknown)
			}
			f.setScript(nil)
			for i, unknown := range open {
				if done := await(t, s.Settle(t.Context(), unknown)); done.Version != int64(i+2) {
					t.Errorf("commit %d has version %d", i+1, done.Version)
				}
			}
			if version, events := stored(t, f.db, "a"); version != 10 || events != 10 {
				t.Errorf("version %d with %d events", version, events)
			}
		})
	}
}

// The second copy of a request passes the bare commits, and is undone at the first with an event.
func TestChainThatArrivesTwiceIsSettledAtOnce(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		w := &wire.Wire{Engine: newFake(t)}
		s := newStore(t, w)
		defer mustClose(t, s)
		turn := make(chan struct{})
		defer close(turn)
		w.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			<-turn
			send()
			return send()
		})
		futures := chainOf(t, s, execution("a"), 10, func(i int, c *store.Commit) {
			if i != 4 {
				bare(i, c)
			}
		})
		turn <- struct{}{}
		turn <- struct{}{}
		synctest.Wait()
		for i, f := range futures {
			if _, isDone, err := f.Poll(); !isDone || err != nil {
				t.Errorf("commit %d: %v, %v", i, isDone, err)
			}
		}
	})
}

func TestChainWaitsForALockAlone(t *testing.T) {
	url := postgrestest.Schema(t)
	eng, err := postgres.Server(url)(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer eng.Close()
	w := &wire.Wire{Engine: eng}
	s := newStore(t, w, WithInFlight(1, 1))
	defer mustClose(t, s)
	locked := await(t, s.Save(t.Context(), execution("locked"))).Execution()
	conn, err := pgx.Connect(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close(t.Context())
	if _, err := conn.Exec(t.Context(), "BEGIN; SELECT FROM executions FOR UPDATE"); err != nil {
		t.Fatal(err)
	}
	queued := make(chan struct{})
	w.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
		<-queued
		return send()
	})
	s.Save(t.Context(), execution("takes the only slot"))
	waiting, free := chainOf(t, s, locked, 20, nil), chainOf(t, s, execution("free"), 20, nil)
	close(queued)
	await(t, free[19])
	if _, err := conn.Exec(t.Context(), "ROLLBACK"); err != nil {
		t.Fatal(err)
	}
	await(t, waiting[19])
	if version, events := stored(t, eng, "locked"); version != 21 || events != 20 {
		t.Errorf("version %d with %d events", version, events)
	}
}

// Chains of several executions meet rivals, cancellation, Close, and requests that are lost, late or repeated. No verdict may be wrong.
func TestChainsUnderFaults(t *testing.T) {
	testkit.SlowConcurrent(t)
	kinds := make(map[string]int)
	for seed := range uint64(testkit.Size(20, 400)) {
		faketime.Test(t, func(t *testing.T) {
			rnd, faults := rand.New(rand.NewPCG(seed, 1)), rand.New(rand.NewPCG(seed, 2))
			f := newFake(t)
			f.traits.RowsPerStatement, f.traits.Writers = []int{1, 1000}[seed%2], 2
			w := &wire.Wire{Engine: f}
			s, err := New(openSync(t, w, store.WithTimeLimit(time.Second)), quiet, WithMaxBatch(5+rnd.IntN(40)))
			if err != nil {
				t.Fatal(err)
			}
			rival := openSync(t, f.db)
			var mu sync.Mutex
			var late sync.WaitGroup
			hook := func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
				mu.Lock()
				fault, delay := faults.IntN(10), time.Duration(faults.IntN(int(5+seed%4*60)))*time.Millisecond
				mu.Unlock()
				pass(delay)
				switch fault {
				case 0:
					return nil, wire.ErrNotTaken
				case 1:
					return nil, wire.ErrLost
				case 2:
					send()
					return nil, wire.ErrLost
				case 3:
					late.Go(func() { pass(2 * delay); send() })
					return nil, wire.ErrLost
				case 4:
					send()
				}
				return send()
			}
			w.OnWrite(hook)
			w.OnRead(hook)

			chains := make(map[string][]*CommitFuture)
			for _, id := range ids("x", 4) {
				chains[id] = chainOf(t, s, execution(id), 1+rnd.IntN(30), func(_ int, c *store.Commit) {
					c.Execution.Outcome = fmt.Sprint(c.Execution.Version + 1)
					if seed%3 == 0 && rnd.IntN(8) > 0 {
						bare(0, c)
					}
				})
			}
			pass(time.Duration(rnd.IntN(100)) * time.Millisecond)
			rival.Update(t.Context(), ids("x", 4)[0], func(*store.Commit) error { return nil }) // it may not be there yet
			victims := chains[ids("x", 4)[1]]
			victim := victims[rnd.IntN(len(victims))]
			if victim.Cancel() && errors.Is(errOf(victim.Await(t.Context())), store.ErrOutcomeUnknown) {
				t.Errorf("seed %d: a cancelled commit is unknown", seed)
			}
			s.Close(withTimeout(t, []time.Duration{time.Minute, 100 * time.Millisecond}[seed%5/4])) // may give up
			late.Wait()

			for id, futures := range chains {
				applied := 0
				if e, err := rival.Load(t.Context(), id); err == nil {
					fmt.Sscan(e.Outcome, &applied)
				}
				if seed%3 != 0 {
					if _, events := stored(t, f.db, id); events != applied {
						t.Errorf("seed %d: %s has %d events of %d commits", seed, id, events, applied)
					}
				}
				for i, future := range futures {
					_, isDone, err := future.Poll()
					switch {
					case errors.Is(err, store.ErrOutcomeUnknown):
						kinds["unknown"]++
					case !isDone, (err == nil) != (i < applied):
						t.Errorf("seed %d: %d commits of %s are applied, and number %d says: %v, %v", seed, applied, id, i+1, isDone, err)
					case err == nil:
						kinds["won"]++
					default:
						kinds["failed"]++
					}
				}
			}
		})
	}
	if kinds["won"] < kinds["unknown"] || len(kinds) < 3 {
		t.Errorf("verdicts: %v", kinds)
	}
}

func withTimeout(t *testing.T, d time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), d)
	t.Cleanup(cancel)
	return ctx
}
