package lookups

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/engine"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const (
	roundTrip = 20 * time.Millisecond
	crowd     = 1000
)

// database answers each statement with its argument, the time at which the request arrived, and some padding.
type database struct {
	engine.Engine
	traits  engine.Traits
	padding string
	// check, if set, can fail or delay a request.
	check func(context.Context, engine.Consistency, []engine.Statement) error

	mu    sync.Mutex
	sizes []int // the statements of each request
}

func (d *database) Traits() engine.Traits { return d.traits }

func (d *database) send(ctx context.Context, level engine.Consistency, stmts []engine.Statement) (results []engine.Result, _ error) {
	d.mu.Lock()
	d.sizes = append(d.sizes, len(stmts))
	d.mu.Unlock()
	arrived := engine.Int(time.Now().UnixNano())
	select {
	case <-time.After(roundTrip):
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	if d.check != nil {
		if err := d.check(ctx, level, stmts); err != nil {
			return nil, err
		}
	}
	for _, stmt := range stmts {
		results = append(results, engine.Result{Values: []engine.Value{stmt.Args[0], arrived, engine.Text(d.padding)}})
	}
	return results, nil
}

func withSharer(t *testing.T, test func(*testing.T, *database, *Sharer)) {
	faketime.Test(t, func(t *testing.T) {
		d := &database{traits: engine.Traits{Readers: 4}}
		test(t, d, New(d, d.send))
	})
}

// concurrently runs the callers in the order of their numbers, each until it blocks.
func concurrently(n int, apart time.Duration, caller func(i int)) {
	var wg sync.WaitGroup
	for i := range n {
		wg.Go(func() { caller(i) })
		time.Sleep(apart)
		synctest.Wait()
	}
	wg.Wait()
}

// lookUp sends one to three statements, and checks that the results are its own and not older than the call.
func lookUp(ctx context.Context, t *testing.T, s *Sharer, level engine.Consistency, sql string, i int) error {
	var stmts []engine.Statement
	for n := range 1 + i%3 {
		stmts = append(stmts, engine.Statement{SQL: sql, Args: []engine.Value{engine.Int(int64(10*i + n))}})
	}
	began := time.Now().UnixNano()
	results, err := s.Query(ctx, level, stmts)
	if err != nil {
		return err
	}
	if len(results) != len(stmts) {
		t.Errorf("caller %d has %d results for %d statements", i, len(results), len(stmts))
	}
	for n, result := range results {
		if result.Values[0] != stmts[n].Args[0] {
			t.Errorf("caller %d has the result %v", i, result.Values[0])
		}
		if arrived, _ := result.Values[1].Int(); arrived < began {
			t.Errorf("caller %d has a result from before its call", i)
		}
	}
	return nil
}

func mustLookUp(t *testing.T, s *Sharer, i int) {
	if err := lookUp(t.Context(), t, s, engine.Linearizable, "good", i); err != nil {
		t.Errorf("caller %d: %v", i, err)
	}
}

func TestACrowdSharesFreshRequests(t *testing.T) {
	for _, apart := range []time.Duration{0, 100 * time.Microsecond} {
		withSharer(t, func(t *testing.T, d *database, s *Sharer) {
			concurrently(crowd, apart, func(i int) { mustLookUp(t, s, i) })
			if len(d.sizes) > 50 || len(s.queues) > 0 {
				t.Errorf("%v apart: %d requests, and %d queues are left", apart, len(d.sizes), len(s.queues))
			}
		})
	}
}

func TestAFewCallersDoNotWait(t *testing.T) {
	withSharer(t, func(t *testing.T, _ *database, s *Sharer) {
		concurrently(8, time.Millisecond, func(i int) {
			began := time.Now()
			mustLookUp(t, s, i)
			if took := time.Since(began); took != roundTrip {
				t.Errorf("caller %d took %v", i, took)
			}
		})
	})
}

func TestAnEmbeddedDatabaseSharesNothing(t *testing.T) {
	withSharer(t, func(t *testing.T, d *database, _ *Sharer) {
		d.traits.Embedded = true
		s := New(d, d.send)
		concurrently(100, 0, func(i int) { mustLookUp(t, s, i) })
		if len(d.sizes) != 100 {
			t.Errorf("%d requests", len(d.sizes))
		}
	})
}

func TestOnlyTheCallerAtFaultFails(t *testing.T) {
	refused := &engine.Error{Op: "query", Outcome: engine.NotApplied, Err: &engine.StatementError{Message: "no"}}
	for name, fail := range map[string]func() error{"refusal": func() error { return refused }, "panic": func() error { panic(refused) }} {
		withSharer(t, func(t *testing.T, d *database, s *Sharer) {
			d.check = func(_ context.Context, _ engine.Consistency, stmts []engine.Statement) error {
				if slices.ContainsFunc(stmts, func(s engine.Statement) bool { return s.SQL == "bad" }) {
					return fail()
				}
				return nil
			}
			concurrently(100, 0, func(i int) {
				if i != 50 {
					mustLookUp(t, s, i)
					return
				}
				var err error
				defer func() {
					if v := recover(); v != refused && err != refused {
						t.Errorf("%s: the bad lookup returned %v, and panicked with %v", name, err, v)
					}
				}()
				err = lookUp(t.Context(), t, s, engine.Linearizable, "bad", i)
			})
		})
	}
}

func TestAnOutageIsNotMetWithMoreRequests(t *testing.T) {
	withSharer(t, func(t *testing.T, d *database, s *Sharer) {
		d.check = func(context.Context, engine.Consistency, []engine.Statement) error { return engine.ErrUnavailable }
		concurrently(crowd, 0, func(i int) {
			if err := lookUp(t.Context(), t, s, engine.Linearizable, "good", i); err != engine.ErrUnavailable {
				t.Errorf("caller %d: %v", i, err)
			}
		})
		if len(d.sizes) > 100 {
			t.Errorf("%d requests", len(d.sizes))
		}
	})
}

func TestCallersThatLeaveDoNotFailOthers(t *testing.T) {
	withSharer(t, func(t *testing.T, _ *database, s *Sharer) {
		concurrently(crowd, 0, func(i int) {
			if i%2 == 1 {
				mustLookUp(t, s, i)
				return
			}
			// Some leave while they are queued, and some while their request is under way.
			patience, began := time.Duration(i%40)*time.Millisecond, time.Now()
			ctx, cancel := context.WithTimeout(t.Context(), patience)
			defer cancel()
			err := lookUp(ctx, t, s, engine.Linearizable, "good", i)
			if err != nil && !errors.Is(err, context.DeadlineExceeded) || time.Since(began) > patience {
				t.Errorf("caller %d: %v after %v", i, err, time.Since(began))
			}
		})
	})
}

// The bubble does not end while a request hangs.
func TestARequestEndsWithItsLastCaller(t *testing.T) {
	withSharer(t, func(t *testing.T, d *database, s *Sharer) {
		d.check = func(ctx context.Context, _ engine.Consistency, _ []engine.Statement) error {
			<-ctx.Done()
			return ctx.Err()
		}
		concurrently(100, time.Millisecond, func(i int) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			if err := lookUp(ctx, t, s, engine.Linearizable, "good", i); !errors.Is(err, context.DeadlineExceeded) {
				t.Errorf("caller %d: %v", i, err)
			}
		})
	})
}

func TestEachLookupKeepsItsLevelAndFlags(t *testing.T) {
	describe := func(ctx context.Context, level engine.Consistency) string {
		return level.String() + strconv.FormatBool(enginectx.Poll.In(ctx)) + strconv.FormatBool(enginectx.Replicated.In(ctx))
	}
	withSharer(t, func(t *testing.T, d *database, s *Sharer) {
		d.check = func(ctx context.Context, level engine.Consistency, stmts []engine.Statement) error {
			for _, stmt := range stmts {
				if got := describe(ctx, level); got != stmt.SQL {
					t.Errorf("a lookup for %s was sent as %s", stmt.SQL, got)
				}
			}
			return nil
		}
		concurrently(crowd, 0, func(i int) {
			ctx := []enginectx.Flag{enginectx.Brief, enginectx.Poll, enginectx.Replicated}[i%3].Mark(t.Context())
			level := engine.Consistency(i % 2)
			if err := lookUp(ctx, t, s, level, describe(ctx, level), i); err != nil {
				t.Errorf("caller %d: %v", i, err)
			}
		})
	})
}

func TestLargeResultsMakeRequestsSmaller(t *testing.T) {
	withSharer(t, func(t *testing.T, d *database, s *Sharer) {
		d.padding = strings.Repeat("x", 1<<20)
		concurrently(crowd, 0, func(i int) { mustLookUp(t, s, i) })
		// The sizes are unknown to the requests that leave before the first response.
		blind, informed := slices.Max(d.sizes[:2*s.slots]), slices.Max(d.sizes[2*s.slots:])
		if blind > 32 || informed*len(d.padding) > maxResponseBytes {
			t.Errorf("responses had %d MiB at first, and then %d MiB", blind, informed)
		}
	})
}
