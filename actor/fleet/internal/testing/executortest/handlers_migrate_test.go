//go:build extra

package executortest

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

type purse struct{ Cents int }

// toCents adds a fee too, so that it shows if it runs twice or on a new state.
func toCents(state *store.Object) error {
	var n int
	if _, err := state.Get("Cents", &n); err != nil {
		return err
	}
	return state.Set("Cents", 100*n+10)
}

func definePurse(f *fleet.Fleet, second ...func(*store.Object) error) *fleet.Definition[purse] {
	d := fleet.Define[purse](f, "purse")
	d.Migrate(1, fleet.RenameField("Euros", "Cents"))
	for _, change := range second {
		d.Migrate(2, change)
	}
	fleet.On(d, "add", func(_ context.Context, s *fleet.Step[purse], _ struct{}) error { s.State.Cents++; return nil })
	return d
}

func storeOldPurse(t *testing.T, f *fleet.Fleet) {
	t.Helper()
	state, err := store.ParseObject(`{"Euros":2,"Other":9007199254740993}`)
	must(t, err)
	surely(t, func() error {
		_, err := f.Store().Save(t.Context(), &store.Execution{ID: "p", DefinitionID: "purse", Status: store.StatusRunning, Context: state}).Await(t.Context())
		return err
	})
}

func TestMigrationsRunOnceAndNotOnNewStates(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		d := definePurse(f.Fleet, toCents)
		storeOldPurse(t, f.Fleet)
		p, x, err := d.Wait(t.Context(), "p", func(purse, *store.Execution) bool { return true })
		if must(t, err); p.Cents != 210 || fleettest.State[purse](f, "p") != p || !x.Context.Has("Euros") {
			t.Errorf("read %v from %s", p, x.Context.Raw())
		}
		for _, id := range []string{"p", "p", "new", "new"} {
			_, err := f.Fleet.Send(t.Context(), "purse", id, "add", nil).Await(t.Context())
			must(t, err)
		}
		must(t, f.Suspend(t.Context(), "new")) // stores it before its first step
		must(t, f.Resume(t.Context(), "new"))
		f.Wait()
		x = f.Execution("p")
		if fleettest.State[purse](f, "p").Cents != 212 || x.Context.Has("Euros") || !strings.Contains(x.Context.Raw(), "9007199254740993") {
			t.Errorf("stored %s", x.Context.Raw())
		}
		if p := fleettest.State[purse](f, "new"); p.Cents != 2 {
			t.Errorf("the new state is %v", p)
		}
	})
}

func TestMigrationLeavesEventsToAProgramThatCan(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		broken, older, good := open(t, eng), open(t, eng), open(t, eng)
		unfit := []*fleet.Definition[purse]{definePurse(broken, func(*store.Object) error { panic("oops") }), definePurse(older)}
		d := definePurse(good, toCents)
		storeOldPurse(t, good)
		for i, f := range []*fleet.Fleet{broken, older} {
			reason := []string{"to version 2", "has version 2"}[i]
			stop := run(t, f)
			_, err := f.Send(t.Context(), "purse", "p", "add", nil).Await(t.Context())
			must(t, err)
			until(t, reason, func() bool {
				in, err := f.Inspect(t.Context(), "p")
				return err == nil && strings.Contains(in.Why, reason) && in.Waiting[0].Attempts == 0
			})
			if _, _, err := unfit[i].Load(t.Context(), "p"); !strings.Contains(fmt.Sprint(err), reason) {
				t.Errorf("Load: %v", err)
			}
			stopGood := run(t, good)
			until(t, "the step", func() bool { p, _, _ := d.Load(t.Context(), "p"); return p.Cents == 211+i })
			stop()
			stopGood()
		}
	})
}

func TestRenameFieldOverwritesNothing(t *testing.T) {
	for text, fails := range map[string]bool{`{"a":1,"b":2}`: true, `{"b":2}`: false} {
		state, err := store.ParseObject(text)
		must(t, err)
		if err := fleet.RenameField("a", "b")(&state); err != nil != fails || state.Raw() != text {
			t.Errorf("%s became %s: %v", text, state.Raw(), err)
		}
	}
}

func TestMigrateAndPeriodicRefuseMistakes(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		d := definePurse(f.Fleet)
		for word, define := range map[string]func(){
			"the next is 2":   func() { d.Migrate(3, toCents) },
			"change":          func() { d.Migrate(2, nil) },
			"cron expression": func() { fleet.Periodic(f.Fleet, "p", "", nil) },
			"job":             func() { fleet.Periodic(f.Fleet, "p", "@daily", nil) },
		} {
			func() {
				defer func() {
					if v := recover(); !strings.Contains(fmt.Sprint(v), word) {
						t.Errorf("%s: %v", word, v)
					}
				}()
				define()
			}()
		}
	})
}

func TestMigrationAfterARejectionAndAReuse(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		d := fleet.Define[purse](f.Fleet, "purse", fleet.WithReuse())
		d.Migrate(1, fleet.RenameField("Euros", "Cents"))
		d.Migrate(2, toCents)
		empty := fleet.OnCall(d, "empty", func(_ context.Context, s *fleet.Step[purse], allowed bool) (int, error) {
			if !allowed {
				return 0, fleet.Reject("denied", "not allowed")
			}
			s.Finish("done")
			return s.State.Cents, nil
		})
		storeOldPurse(t, f.Fleet)
		f.Wait()
		for i, id := range []string{"p", "p", "new"} {
			rejected, accepted := empty.Call(t.Context(), id, false), empty.Call(t.Context(), id, true)
			if _, err := rejected.Await(t.Context()); err == nil {
				t.Errorf("call %d was not rejected", i)
			}
			if cents, err := accepted.Await(t.Context()); err != nil || cents != []int{210, 0, 0}[i] {
				t.Errorf("call %d: %d, %v", i, cents, err)
			}
		}
	})
}
