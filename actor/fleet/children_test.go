package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// A parent starts children, hears of the end of each, and ends when the last one has.
func TestParentJoinsItsChildren(t *testing.T) {
	const children = 30
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		orders := fleet.Define[order](f, "order")
		fleet.On(orders, "place", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			for n := range children {
				s.Spawn("parcel", item{n})
			}
			return nil
		})
		fleet.OnChild(orders, "parcel", func(_ context.Context, s *fleet.Step[order], c fleet.Child) error {
			var i item
			if err := c.Result.Decode(&i); err != nil {
				return err
			}
			if want := fmt.Sprint("sent ", i.N); c.Outcome != want && i.N != 7 || i.N == 7 && c.Error != "broken" {
				t.Errorf("child %d ended as %q, %q", i.N, c.Outcome, c.Error)
			}
			s.State.Items = append(s.State.Items, i.N)
			if s.Running() == 0 {
				s.Finish("all sent")
			}
			return nil
		})
		fleet.On(fleet.Define[item](f, "parcel"), fleet.Start, func(_ context.Context, s *fleet.Step[item], i item) error {
			s.Result(i)
			if i.N == 7 {
				s.Fail(errors.New("broken"))
				return nil
			}
			s.Finish(fmt.Sprint("sent ", i.N))
			return nil
		})
		run(t, f)
		send(t, f, "a", "place", nil)
		until(t, "the parent ends", func() bool { e, _ := load(t, f, "a"); return e.Outcome == "all sent" })
		e, o := load(t, f, "a")
		if len(o.Items) != children {
			t.Errorf("it heard of %v", o.Items)
		}
		for _, id := range e.Children.Keys() {
			c, _, err := e.Child(id)
			child, _ := load(t, f, id)
			if err != nil || !c.Finished || c.RootPath != "parcel" || child.ParentID != "a" || !child.Status.Finished() {
				t.Fatalf("child %+v, %v, stored as %+v", c, err, child)
			}
		}
	})
}

// In every step, and each time that it runs, its handler sees the same children.
func TestChildrenInAStep(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		orders := fleet.Define[order](f.Fleet, "order")
		check := func(s *fleet.Step[order], want int) {
			t.Helper()
			running := 0
			for _, c := range s.Children() {
				if !c.Finished {
					running++
				}
			}
			if all := len(s.Children()); all != want || running != s.Running() {
				t.Errorf("%s, attempt %d: %d children, not %d; %d run, not %d", s.Kind, s.Attempt, all, want, running, s.Running())
			}
		}
		fleet.On(orders, "go", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			check(s, 0)
			for n := range 5 {
				s.Spawn("parcel", nil)
				check(s, n+1)
			}
			return onceMore(s.Attempt)
		})
		fleet.OnChild(orders, "parcel", func(_ context.Context, s *fleet.Step[order], c fleet.Child) error {
			check(s, 5+len(s.State.Items))
			if len(s.State.Items) < 3 {
				s.Spawn("parcel", nil)
				s.State.Items = append(s.State.Items, 0)
				check(s, 5+len(s.State.Items))
			}
			if s.Running() == 0 {
				s.Finish("all sent")
			}
			return onceMore(s.Attempt)
		})
		fleet.On(fleet.Define[item](f.Fleet, "parcel"), fleet.Start, func(_ context.Context, s *fleet.Step[item], _ struct{}) error {
			s.Finish("sent")
			return nil
		})
		f.Send("order", "a", "go", nil)
		f.Advance(time.Hour)
		if x := f.Execution("a"); x.Outcome != "all sent" || x.Children.Len() != 8 {
			t.Errorf("%q with %d children", x.Outcome, x.Children.Len())
		}
	})
}

// onceMore fails the first attempt.
func onceMore(attempt int) error {
	if attempt == 1 {
		return errors.New("once more")
	}
	return nil
}

// Whoever cancels a parent cancels its children, and theirs.
func TestCancelReachesChildren(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		orders := fleet.Define[order](f, "order")
		fleet.On(orders, "item", func(_ context.Context, s *fleet.Step[order], e item) error {
			if e.N > 0 {
				s.State.Items = append(s.State.Items, e.N)
				s.Spawn("order", item{e.N - 1})
			}
			return nil
		})
		fleet.On(orders, fleet.Start, func(_ context.Context, s *fleet.Step[order], e item) error {
			if e.N > 0 {
				s.Spawn("order", item{e.N - 1})
			}
			return nil
		})
		run(t, f)
		send(t, f, "a", "item", item{2})
		running := func() (n int) {
			page, err := f.Store().List(t.Context(), store.ListQuery{Status: []store.Status{store.StatusRunning}}).Await(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			return len(page.Items)
		}
		until(t, "three generations run", func() bool { return running() == 3 })
		if _, err := f.Cancel(t.Context(), "order", "a").Await(t.Context()); err != nil {
			t.Fatal(err)
		}
		until(t, "none of them does", func() bool { return running() == 0 })
		if e, _ := load(t, f, "a"); e.Status != store.StatusCancelled || e.Outcome != "cancelled" {
			t.Errorf("%s, %q", e.Status, e.Outcome)
		}
	})
}

// A parent gets the result that its child has set, also if that ends in a later step.
func TestResultBeforeFinish(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		orders := fleet.Define[order](f, "order")
		fleet.On(orders, "go", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.Spawn("child", nil); return nil })
		var got atomic.Value
		fleet.OnChild(orders, "child", func(_ context.Context, s *fleet.Step[order], c fleet.Child) error {
			got.Store(c.Result.Raw())
			return nil
		})
		children := fleet.Define[order](f, "child")
		fleet.On(children, fleet.Start, func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.Result(item{7})
			s.After("end", time.Second)
			return nil
		})
		fleet.OnTimer(children, "end", func(_ context.Context, s *fleet.Step[order]) error { s.Finish("end"); return nil })
		run(t, f)
		send(t, f, "a", "go", nil)
		time.Sleep(20 * time.Second)
		if got.Load() != `{"N":7}` {
			t.Errorf("the result is %v", got.Load())
		}
	})
}

// Of many children that end at once, one is the last.
func TestManyChildrenEndAtOnce(t *testing.T) {
	testkit.SlowConcurrent(t)
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		const children = 300
		last := 0
		orders := fleet.Define[item](f.Fleet, "order")
		fleet.On(orders, "go", func(_ context.Context, s *fleet.Step[item], _ struct{}) error {
			for range children {
				s.Spawn("shipment", nil)
			}
			return nil
		})
		fleet.OnChild(orders, "shipment", func(_ context.Context, s *fleet.Step[item], _ fleet.Child) error {
			if s.State.N++; s.Running() == 0 {
				last++
			}
			return nil
		})
		mended := false
		fleet.On(fleet.Define[order](f.Fleet, "shipment"), fleet.Start, func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			if !mended && s.ID < "1" { // one of 16
				return fleet.Permanent(errors.New("no truck"))
			}
			s.Finish("arrived")
			return nil
		})
		f.Send("order", "a", "go", nil)
		parked, err := f.Parked(t.Context(), 0, children)
		if err != nil || len(parked) == 0 || last != 0 {
			t.Fatalf("%d are parked, %v; joined %d times", len(parked), err, last)
		}
		mended = true
		seqs := make([]int64, len(parked))
		for i := range parked {
			seqs[i] = parked[i].Seq
		}
		surely(t, func() error { return f.Replay(t.Context(), seqs...) })
		f.Wait()
		if s := fleettest.State[item](f, "a"); s.N != children || last != 1 {
			t.Errorf("heard of %d children, joined %d times", s.N, last)
		}
	})
}

// An execution hears only of children that it has spawned itself, not of those of an earlier one
// that had its id.
func TestChildOfAnEarlierExecution(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		orders := fleet.Define[order](f.Fleet, "order")
		fleet.On(orders, "go", func(_ context.Context, s *fleet.Step[order], e item) error {
			if e.N > 0 {
				s.Spawn("shipment", nil)
			}
			return nil
		})
		fleet.OnChild(orders, "shipment", func(_ context.Context, s *fleet.Step[order], _ fleet.Child) error { s.Finish("all sent"); return nil })
		shipments := fleet.Define[order](f.Fleet, "shipment")
		fleet.On(shipments, fleet.Start, func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.After("arrive", time.Hour)
			return nil
		})
		fleet.OnTimer(shipments, "arrive", func(_ context.Context, s *fleet.Step[order]) error { s.Finish("arrived"); return nil })
		f.Send("order", "a", "go", item{1})
		remove(t, f, f.Execution("a"))
		f.Send("order", "a", "go", item{0})
		f.Advance(2 * time.Hour)
		if x := f.Execution("a"); x.Status != store.StatusRunning {
			t.Errorf("it is %s, %q", x.Status, x.Outcome)
		}
	})
}

// A child that is cancelled before its first event was handled has ended, and its parent hears
// of that.
func TestChildThatIsCancelledBeforeItBegins(t *testing.T) {
	for name, opts := range map[string][]fleet.Option{"by any event": nil, "by its start": {fleet.WithCreatedBy(fleet.Start)}} {
		t.Run(name, func(t *testing.T) {
			fleets(t, func(t *testing.T, f *fleettest.Fleet) {
				var child string
				started := 0
				orders := fleet.Define[order](f.Fleet, "order")
				fleet.On(orders, "go", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
					child = s.Spawn("shipment", nil)
					return nil
				})
				fleet.OnChild(orders, "shipment", func(_ context.Context, s *fleet.Step[order], c fleet.Child) error {
					s.Finish(fmt.Sprint(c.Outcome, s.Running()))
					return nil
				})
				fleet.On(fleet.Define[order](f.Fleet, "shipment", opts...), fleet.Start, func(context.Context, *fleet.Step[order], struct{}) error {
					started++
					return nil
				})
				must(t, f.Pause(t.Context(), "shipment"))
				f.Advance(time.Minute)
				f.Send("order", "a", "go", nil)
				f.Cancel(t.Context(), "shipment", child)
				must(t, f.Unpause(t.Context(), "shipment"))
				f.Advance(time.Minute)
				if x := f.Execution("a"); x.Outcome != "cancelled0" || started != 0 {
					t.Errorf("the parent is %q; the child has started %d times", x.Outcome, started)
				}
			})
		})
	}
}
