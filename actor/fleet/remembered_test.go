package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// What a process remembers of an execution that has ended keeps no event from the next one with that
// id, once it was deleted.
func TestEventAfterDelete(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		var handled atomic.Int64
		handling(func(_ context.Context, s *fleet.Step[order]) error { handled.Add(1); s.Finish("end"); return nil })(f)
		run(t, f)
		send(t, f, "a", "go", nil)
		time.Sleep(5 * time.Second)
		x, _ := load(t, f, "a")
		must(t, f.Do(t.Context(), fleet.ActionDelete, store.Summary{ID: "a", Version: x.Version}))
		send(t, f, "a", "go", nil)
		time.Sleep(time.Minute)
		if x, _ := load(t, f, "a"); handled.Load() != 2 || x.Version != 1 {
			t.Errorf("handled %d times, version %d", handled.Load(), x.Version)
		}
	})
}

// An event comes too early and is a stray. Those that come after somebody has created the execution are
// none.
func TestReopened(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		s := storeOn(t, eng)
		f, err := fleet.New(s)
		must(t, err)
		var handled atomic.Int64
		handling(func(_ context.Context, s *fleet.Step[order]) error { handled.Add(1); return nil }, fleet.WithCreatedBy("placed"))(f)
		run(t, f)
		send(t, f, "a", "go", nil) // too early: a stray
		time.Sleep(5 * time.Second)
		x := store.NewExecution("order")
		x.ID, x.Status = "a", store.StatusRunning
		_, err = s.Save(t.Context(), x).Await(t.Context())
		must(t, err)
		send(t, f, "a", "go", nil)
		time.Sleep(time.Minute)
		if handled.Load() != 1 {
			t.Errorf("handled %d times", handled.Load())
		}
	})
}

// Somebody lets a suspended execution go on in a way that tells nobody. That is noticed.
func TestResumedWithoutTelling(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		s := storeOn(t, eng)
		f, err := fleet.New(s)
		must(t, err)
		var handled atomic.Int64
		handling(func(_ context.Context, s *fleet.Step[order]) error { handled.Add(1); return nil })(f)
		x := store.NewExecution("order")
		x.ID, x.Status = "a", store.StatusSuspended
		_, err = s.Save(t.Context(), x).Await(t.Context())
		must(t, err)
		run(t, f)
		send(t, f, "a", "go", nil)
		time.Sleep(5 * time.Second)
		_, err = s.Update(t.Context(), "a", func(c *store.Commit) error { c.Execution.Status = store.StatusRunning; return nil }).Await(t.Context())
		must(t, err)
		time.Sleep(7 * time.Minute)
		if handled.Load() != 1 {
			t.Errorf("handled %d times", handled.Load())
		}
	})
}

// An execution that is resumed goes on, also if another process than its owner handles its event.
func TestResumeForAGuest(t *testing.T) {
	testkit.Slow(t)
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var mended atomic.Bool
		var tried, handled atomic.Int64
		fine := func(context.Context, *fleet.Step[order], struct{}) error { return nil }
		s := storeOn(t, eng)
		defer process(t, s, func(f *fleet.Fleet) { fleet.On(fleet.Define[order](f, "order"), "old", fine) })()
		defer process(t, storeOn(t, eng), func(f *fleet.Fleet) {
			orders := fleet.Define[order](f, "order", fleet.WithRetryPause(4*time.Second))
			fleet.On(orders, "old", fine)
			fleet.On(orders, "new", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
				tried.Add(1)
				if !mended.Load() {
					return errors.New("not now")
				}
				handled.Add(1)
				return nil
			})
		})()
		f, err := fleet.New(s)
		must(t, err)
		time.Sleep(5 * time.Second)
		const n = 10
		for i := range n {
			send(t, f, fmt.Sprint(i), "old", nil)
		}
		time.Sleep(time.Second)
		for i := range n {
			send(t, f, fmt.Sprint(i), "new", nil)
		}
		time.Sleep(time.Second)
		for i := range n {
			must(t, f.Suspend(t.Context(), fmt.Sprint(i)))
		}
		time.Sleep(time.Minute)
		mended.Store(true)
		for i := range n {
			must(t, f.Resume(t.Context(), fmt.Sprint(i)))
		}
		time.Sleep(7 * time.Minute)
		if handled.Load() != n {
			t.Errorf("%d of %d are handled", handled.Load(), n)
		}
	})
}

// An event for an id that another definition uses is parked, whether or not that execution has ended.
func TestSameIDInTwoDefinitions(t *testing.T) {
	for _, finish := range []bool{false, true} {
		t.Run(fmt.Sprint(finish), func(t *testing.T) {
			onSQLite(t, func(t *testing.T, eng engine.Engine) {
				f := fleetOn(t, eng)
				var handled atomic.Int64
				handling(func(_ context.Context, s *fleet.Step[order]) error {
					if finish {
						s.Finish("end")
					}
					return nil
				})(f)
				fleet.On(fleet.Define[order](f, "invoice"), "go", func(context.Context, *fleet.Step[order], struct{}) error { handled.Add(1); return nil })
				run(t, f)
				send(t, f, "17", "go", nil)
				time.Sleep(5 * time.Second)
				_, err := f.Send(t.Context(), "invoice", "17", "go", nil).Await(t.Context())
				must(t, err)
				time.Sleep(time.Minute)
				parked, err := f.Parked(t.Context(), 0, 0)
				must(t, err)
				if handled.Load() != 0 || len(parked) != 1 {
					t.Errorf("handled %d, parked %d", handled.Load(), len(parked))
				}
			})
		})
	}
}
