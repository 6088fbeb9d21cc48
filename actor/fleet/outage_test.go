package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

// What goes before all others also waits a moment for a database that does not answer.
func TestUrgentEventWhileLoadsFail(t *testing.T) {
	for name, e := range map[string]error{
		"unavailable": &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable, Err: errors.New("cut off")},
		"refused":     &engine.Error{Op: "query", Outcome: engine.NotApplied, Err: &engine.StatementError{Message: "disk I/O error"}},
	} {
		t.Run(name, func(t *testing.T) {
			onSQLite(t, func(t *testing.T, eng engine.Engine) {
				n := noLoads{eng, new(atomic.Bool), new(atomic.Int64), e}
				f := fleetOn(t, n)
				handling(func(context.Context, *fleet.Step[order]) error { return nil })(f)
				run(t, f)
				time.Sleep(5 * time.Second)
				n.off.Store(true)
				cancel(t, f, "a")
				time.Sleep(10 * time.Second)
				n.off.Store(false)
				if n := n.tried.Load(); n > 200 {
					t.Errorf("%d loads in 10 seconds", n)
				}
				time.Sleep(time.Minute)
			})
		})
	}
}

// noLoads is an engine that can load no executions for a while, and counts how often that is tried.
type noLoads struct {
	engine.Engine
	off   *atomic.Bool
	tried *atomic.Int64
	err   error
}

func (n noLoads) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if stmts[0].Name == "load" {
		if n.tried.Add(1) > 3000 {
			time.Sleep(time.Second) // so that a test which has failed ends
		}
		if n.off.Load() {
			return nil, n.err
		}
	}
	return n.Engine.Query(ctx, level, stmts)
}

// An execution is suspended for an event that fails. The event is parked, even if the database is away
// between the two.
func TestHaltIsCutShort(t *testing.T) {
	testkit.Slow(t)
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		link := &wire.Wire{Engine: eng}
		f := fleetOn(t, link)
		var mended atomic.Bool
		var handled atomic.Int64
		handling(func(context.Context, *fleet.Step[order]) error {
			if !mended.Load() {
				return errors.New("no")
			}
			handled.Add(1)
			return nil
		}, fleet.WithHalt(), fleet.WithMaxAttempts(1))(f)
		run(t, f)
		time.Sleep(5 * time.Second)
		link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			for _, s := range stmts {
				if strings.Contains(s.Name, "defer") {
					return nil, wire.ErrNotTaken
				}
			}
			return send()
		})
		send(t, f, "a", "go", nil)
		time.Sleep(2 * time.Minute)
		link.OnWrite(nil)
		time.Sleep(7 * time.Minute)
		x, _ := load(t, f, "a")
		parked, err := f.Parked(t.Context(), 0, 0)
		must(t, err)
		if len(parked) != 1 {
			t.Errorf("the execution is %s, %q; parked are %v", x.Status, x.Error, parked)
		}
		mended.Store(true)
		left := inbox(t, f)
		for _, e := range append(left, parked...) {
			must(t, f.Replay(t.Context(), e.Seq))
		}
		time.Sleep(7 * time.Minute)
		if handled.Load() != 1 {
			t.Errorf("replayed, it is handled %d times", handled.Load())
		}
	})
}

// A process that handles an event in its owner's place pauses if the execution cannot be read.
func TestUnreadableForAGuest(t *testing.T) {
	testkit.Slow(t)
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		fine := func(context.Context, *fleet.Step[order], struct{}) error { return nil }
		s := storeOn(t, eng)
		defer process(t, s, func(f *fleet.Fleet) { fleet.On(fleet.Define[order](f, "order"), "old", fine) })()
		counting := noLoads{Engine: eng, off: new(atomic.Bool), tried: new(atomic.Int64)}
		defer process(t, storeOn(t, counting), func(f *fleet.Fleet) {
			orders := fleet.Define[order](f, "order", fleet.WithRetryPause(30*time.Second))
			fleet.On(orders, "new", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { return errors.New("not now") })
			fleet.On(orders, "old", fine)
		})()
		f, err := fleet.New(s)
		must(t, err)
		time.Sleep(5 * time.Second)
		for n := range 10 {
			send(t, f, fmt.Sprint(n), "old", nil)
			send(t, f, fmt.Sprint(n), "new", nil)
		}
		time.Sleep(5 * time.Second)
		_, err = eng.Exec(t.Context(), []engine.Statement{{SQL: `UPDATE executions SET data='{'`}})
		must(t, err)
		time.Sleep(2 * time.Minute)
		if n := counting.tried.Load(); n > 1000 {
			t.Errorf("%d loads", n)
		}
	})
}

// A short time limit is kept to.
func TestShortTimeout(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		var took atomic.Int64
		handling(func(ctx context.Context, s *fleet.Step[order]) error {
			began := time.Now()
			<-ctx.Done()
			took.CompareAndSwap(0, int64(time.Since(began)))
			return nil
		}, fleet.WithTimeout(100*time.Millisecond))(f)
		run(t, f)
		time.Sleep(5 * time.Second)
		send(t, f, "a", "go", nil)
		time.Sleep(time.Minute)
		if d := time.Duration(took.Load()); d > 100*time.Millisecond {
			t.Errorf("its context ended after %s", d)
		}
	})
}
