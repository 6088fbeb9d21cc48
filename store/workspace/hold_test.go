package workspace_test

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

// remote is an engine without interactive transactions, 5 ms away for writes and 1 ms for
// reads.
type remote struct{ engine.Engine }

func (e remote) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	time.Sleep(5 * time.Millisecond)
	return e.Engine.Exec(ctx, stmts)
}

func (e remote) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	time.Sleep(time.Millisecond)
	return e.Engine.Query(ctx, level, stmts)
}

// publish appends through s, without a pause, until ctx ends, and returns how many events.
func publish(ctx context.Context, t *testing.T, s *workspace.Store) int {
	for i := 0; ; i++ {
		if _, err := s.Append(ctx, ref, entry(name("e", i))); err != nil {
			if ctx.Err() == nil {
				t.Error(err)
			}
			return i
		}
	}
}

// consume reads what is behind its position, works, and saves its position.
func consume(ctx context.Context, s *workspace.Store, consumer string, limit int, work time.Duration) error {
	return s.Transact(ctx, ref, func(ctx context.Context, tx *workspace.Tx) error {
		position, _, err := workspace.Load[int64](ctx, tx, "position", consumer)
		if err != nil {
			return err
		}
		events, err := tx.Read(ctx, workspace.Query{After: position, Limit: limit})
		if err != nil {
			return err
		}
		time.Sleep(work)
		return workspace.Save(tx, "position", consumer, position+int64(len(events)))
	})
}

// TestEL08_AConsumerGetsOnHoweverBusyThePublisherIs has one publisher append without a pause.
func TestEL08_AConsumerGetsOnHoweverBusyThePublisherIs(t *testing.T) {
	testkit.SlowConcurrent(t)
	for what, c := range map[string]struct {
		limit     int
		work      time.Duration
		consumers int
		least     int // transactions in 2 s
	}{
		"that only saves its position":      {limit: 100, consumers: 1, least: 30},
		"whose function takes 20 ms":        {limit: 100, work: 20 * time.Millisecond, consumers: 1, least: 10},
		"whose function takes 500 ms":       {limit: 100, work: 500 * time.Millisecond, consumers: 1, least: 1},
		"that reads what it knows is there": {limit: 1, consumers: 1, least: 200},
		"among others":                      {limit: 100, consumers: 4, least: 20},
	} {
		t.Run(what, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				eng := remote{openEngine(t, "")}
				ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
				defer cancel()
				publisher := openStore(t, eng)
				var wg sync.WaitGroup
				var landed atomic.Int64
				for i := range c.consumers {
					s := openStore(t, eng)
					wg.Go(func() {
						for ctx.Err() == nil {
							err := consume(ctx, s, name("c", i), c.limit, c.work)
							switch {
							case err == nil:
								landed.Add(1)
							case ctx.Err() == nil:
								t.Error(err)
							}
						}
					})
				}
				published := publish(ctx, t, publisher)
				wg.Wait()
				t.Logf("%d transactions, %d events", landed.Load(), published)
				if landed.Load() < int64(c.least) || published < 50 {
					t.Errorf("%d transactions and %d events in 2 s", landed.Load(), published)
				}
			})
		})
	}
}

// TestAHoldOfACrashedProcessEnds: its writers lose a moment, once.
func TestAHoldOfACrashedProcessEnds(t *testing.T) {
	for what, write := range map[string]func(ctx context.Context, s *workspace.Store) error{
		"append": func(ctx context.Context, s *workspace.Store) error {
			_, err := s.Append(ctx, ref, entry("b"))
			return err
		},
		"transaction": func(ctx context.Context, s *workspace.Store) error { return transact(ctx, s, ref, nil, "b") },
	} {
		t.Run(what, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				eng := remote{openEngine(t, "")}
				s := openStore(t, eng)
				appendTo(t, s, ref, "a")
				_, err := eng.Exec(t.Context(), []engine.Statement{{SQL: "UPDATE quorate_ws_workspaces SET hold='gone',hold_us=300000"}})
				must(t, err)
				began := time.Now()
				short, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
				defer cancel()
				if err := write(short, s); !errors.Is(err, context.DeadlineExceeded) {
					t.Errorf("a write during the hold: %v", err)
				}
				must(t, write(t.Context(), s))
				if took := time.Since(began); took < 300*time.Millisecond || took > 400*time.Millisecond {
					t.Errorf("the writes took %v", took)
				}
				began = time.Now()
				appendTo(t, s, ref, "c")
				if took := time.Since(began); took > 10*time.Millisecond {
					t.Errorf("a write after the hold took %v", took)
				}
			})
		})
	}
}

// TestAFunctionThatFailsLeavesNoHold has a transaction lose twice, hold others back, and
// then fail or write nothing.
func TestAFunctionThatFailsLeavesNoHold(t *testing.T) {
	for _, result := range []error{nil, errors.New("own")} {
		faketime.Test(t, func(t *testing.T) {
			eng := remote{openEngine(t, "")}
			s, other := openStore(t, eng), openStore(t, eng)
			runs := 0
			err := s.Transact(t.Context(), ref, func(ctx context.Context, tx *workspace.Tx) error {
				if runs++; runs == 3 {
					return result
				}
				must(t, transact(t.Context(), other, ref, nil, name("e", runs)))
				return workspace.Save(tx, "kind", "name", 1)
			})
			if err != result || runs != 3 {
				t.Errorf("%d runs, %v", runs, err)
			}
			began := time.Now()
			appendTo(t, other, ref, "a")
			if took := time.Since(began); took > 10*time.Millisecond {
				t.Errorf("an append after it took %v", took)
			}
		})
	}
}

// lagging is an engine whose weak reads show an old state for a while, as on a node
// that does not know yet that it lost the lead.
type lagging struct {
	remote
	until time.Time
}

func (e *lagging) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := e.remote.Query(ctx, level, stmts)
	if err == nil && level == engine.Weak && time.Now().Before(e.until) {
		revision, _ := results[0].Values[0].Int()
		results[0].Values[0] = engine.Int(revision - 1)
	}
	return results, err
}

func TestATransactionRidesOutANodeThatLags(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		eng := &lagging{remote: remote{openEngine(t, "")}}
		s := openStore(t, eng)
		must(t, consume(t.Context(), s, "c", 1, 0))
		eng.until = time.Now().Add(3 * time.Second)
		must(t, consume(t.Context(), s, "c", 1, 0))
	})
}

// A transaction that loses although it holds the others back, because a node lags, must not
// wait for its own hold.
func TestATransactionDoesNotWaitForItself(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		eng := &lagging{remote: remote{openEngine(t, "")}}
		s := openStore(t, eng)
		appendTo(t, s, ref, "first")
		runs, began := 0, time.Now()
		eng.until = began.Add(time.Hour)
		must(t, s.Transact(t.Context(), ref, func(ctx context.Context, tx *workspace.Tx) error {
			time.Sleep(500 * time.Millisecond)
			if runs++; runs == 4 {
				eng.until = time.Time{}
			}
			_, err := tx.Read(ctx, workspace.Query{Limit: 1})
			return err
		}))
		if took := time.Since(began); runs != 4 || took > 2500*time.Millisecond {
			t.Errorf("%d runs of 500 ms took %v", runs, took)
		}
		began = time.Now()
		appendTo(t, openStore(t, eng), ref, "a")
		if took := time.Since(began); took > 20*time.Millisecond {
			t.Errorf("an append after it took %v", took)
		}
	})
}

// The slow transaction loses at its first read, so its lost runs do not show how long it takes. The competitor is always
// in the middle of a transaction when the hold is placed.
func TestASlowTransactionGetsThroughAfterTwoConflicts(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		eng := remote{openEngine(t, "")}
		s, busy := openStore(t, eng), openStore(t, eng)
		ctx, cancel := context.WithCancel(t.Context())
		var wg sync.WaitGroup
		defer wg.Wait()
		defer cancel()
		wg.Go(func() {
			for ctx.Err() == nil {
				if err := consume(ctx, busy, "busy", 1, 10*time.Millisecond); err != nil && ctx.Err() == nil {
					t.Error(err)
				}
			}
		})
		for range 5 {
			time.Sleep(100 * time.Millisecond)
			runs := 0
			must(t, s.Transact(t.Context(), ref, func(ctx context.Context, tx *workspace.Tx) error {
				runs++
				time.Sleep(20 * time.Millisecond)
				if _, err := tx.Get(ctx, "kind", "name"); err != nil {
					return err
				}
				time.Sleep(400 * time.Millisecond)
				return workspace.Save(tx, "kind", "name", 1)
			}))
			if runs != 3 {
				t.Errorf("%d runs, want 3", runs)
			}
		}
	})
}

func TestAHoldDelaysOnlyItsOwnWorkspaceInALog(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		eng := remote{openEngine(t, "")}
		s := openStore(t, eng)
		appendTo(t, s, ref, "first")
		execute(t, eng, "UPDATE quorate_ws_workspaces SET hold='gone',hold_us=1000000")
		l, err := actor.NewLog(s)
		must(t, err)
		defer func() { must(t, l.Close(t.Context())) }()
		var held []*actor.AppendFuture
		for _, id := range names("e", 5) {
			held = append(held, l.Append(t.Context(), ref, entry(id)))
			began := time.Now()
			_, err := l.Append(t.Context(), workspace.Ref{Tenant: "t", Workspace: "free"}, entry(id)).Await(t.Context())
			must(t, err)
			if took := time.Since(began); took > 50*time.Millisecond {
				t.Errorf("an append to another workspace took %v", took)
			}
		}
		for i, f := range held {
			out, err := f.Await(t.Context())
			must(t, err)
			if out[0].Seq != int64(i+2) {
				t.Errorf("append %d is at %d", i, out[0].Seq)
			}
		}
	})
}

// logged counts the requests that are entries of rqlite's log.
type logged struct {
	engine.Engine
	entries atomic.Int64
}

func (e *logged) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	e.entries.Add(1)
	return e.Engine.Exec(ctx, stmts)
}

func (e *logged) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if level == engine.Linearizable && !enginectx.Poll.In(ctx) {
		e.entries.Add(1)
	}
	return e.Engine.Query(ctx, level, stmts)
}

func TestASlowConsumerCommitsBesideAQuickOne(t *testing.T) {
	for _, page := range []time.Duration{6 * time.Second, 70 * time.Second} {
		faketime.Test(t, func(t *testing.T) {
			eng := remote{openEngine(t, "")}
			open := func() *workspace.Store { return openStore(t, eng, workspace.WithPollInterval(time.Second)) }
			startConsumer(t, open(), "quick", ignore)
			startConsumer(t, open(), "slow", func(context.Context, *workspace.Tx, []workspace.Envelope) error {
				time.Sleep(page)
				return nil
			})
			producer := open()
			for _, id := range names("e", 20) {
				appendTo(t, producer, ref, id)
				time.Sleep(page / 4)
			}
			if slow, quick := position(t, producer, "slow"), position(t, producer, "quick"); slow == 0 || quick < 16 {
				t.Errorf("with %v for a page, the slow consumer is at %d and the quick one at %d", page, slow, quick)
			}
		})
	}
}

func TestWaitingForAHoldAddsFewEntries(t *testing.T) {
	for what, write := range map[string]func(ctx context.Context, s *workspace.Store) error{
		"append": func(ctx context.Context, s *workspace.Store) error {
			_, err := s.Append(ctx, ref, entry("b"))
			return err
		},
		"transaction": func(ctx context.Context, s *workspace.Store) error { return transact(ctx, s, ref, nil, "b") },
	} {
		t.Run(what, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				eng := &logged{Engine: remote{openEngine(t, "")}}
				s := openStore(t, eng)
				appendTo(t, s, ref, "a")
				execute(t, eng, "UPDATE quorate_ws_workspaces SET hold='gone',hold_us=5000000")
				eng.entries.Store(0)
				must(t, write(t.Context(), s))
				if n := eng.entries.Load(); n > 6 {
					t.Errorf("%d entries", n)
				}
			})
		})
	}
}

// The holder's context ends, but its function goes on, like that of a frozen process.
func TestARenewedHoldEndsSoonAfterItsLastRenewal(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		eng := remote{openEngine(t, "")}
		s, other := openStore(t, eng), openStore(t, eng)
		ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
		defer cancel()
		runs, began := 0, time.Now()
		err := s.Transact(ctx, ref, func(_ context.Context, tx *workspace.Tx) error {
			runs++
			must(t, transact(t.Context(), other, ref, nil, name("e", runs)))
			return workspace.Save(tx, "kind", "name", 1)
		})
		if took := time.Since(began); err == nil || runs != 3 || took < 20*time.Second || took > 26*time.Second {
			t.Errorf("%d runs took %v: %v", runs, took, err)
		}
	})
}
