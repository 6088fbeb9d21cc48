//go:build extra

package executortest

import (
	"context"
	"errors"
	"runtime"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

type nextFunc = func(context.Context) error

func TestMiddlewareNests(t *testing.T) {
	var seen harness.Lines
	named := func(name string) fleet.Option {
		return fleet.WithMiddleware(func(ctx context.Context, next nextFunc) error {
			seen.Addf("%s %s", name, fleet.Current(ctx).Kind)
			defer seen.Addf("/%s", name)
			return next(ctx)
		})
	}
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		d := fleet.Define[struct{}](f.Fleet, "d", named("definition"))
		handle := func(context.Context, *fleet.Step[struct{}], struct{}) error { seen.Addf("code"); return nil }
		fleet.On(d, "a", handle, named("handler"))
		fleet.On(d, "b", handle)
		later := fleet.Debounce(f.Fleet, "later", time.Second, func(context.Context, int) error { return nil })
		fleet.Periodic(f.Fleet, "yearly", "@yearly", func(context.Context, time.Time) error { return nil })
		f.Send("d", "x", "a", nil)
		seen.Take(t, "fleet a", "definition a", "handler a", "code", "/handler", "/definition", "/fleet")
		f.Send("d", "x", "b", nil)
		seen.Take(t, "fleet b", "definition b", "code", "/definition", "/fleet")
		harness.Send(t, t.Context(), later, "l", 1)
		f.Advance(2 * time.Second)
		seen.Take(t, "fleet timer:quiet", "/fleet")
	}, named("fleet"))

	if _, err := fleet.Open(t.Context(), sqlite.File(":memory:"), fleet.WithMiddleware(nil)); !errors.Is(err, store.ErrInvalid) {
		t.Errorf("a nil middleware: %v", err)
	}
}

// Whatever a middleware does, a job is done only if its function has succeeded, and then with all that it asked for.
func TestMiddlewareMisbehaves(t *testing.T) {
	testkit.SlowConcurrent(t)
	succeed := func() error { return nil }
	cases := map[string]struct {
		around func(context.Context, nextFunc) error
		code   func() error
		runs   int
		parked string // "" if it is done
	}{
		"skips":    {func(context.Context, nextFunc) error { return nil }, succeed, 0, "without calling next"},
		"refuses":  {func(context.Context, nextFunc) error { return errors.New("no tenant") }, succeed, 0, "no tenant"},
		"panics":   {func(context.Context, nextFunc) error { panic("before") }, succeed, 0, "before"},
		"spoils":   {func(ctx context.Context, next nextFunc) error { _ = next(ctx); panic("after") }, succeed, 1, "after"},
		"vetoes":   {func(ctx context.Context, next nextFunc) error { _ = next(ctx); return errors.New("veto") }, succeed, 1, "veto"},
		"swallows": {func(ctx context.Context, next nextFunc) error { _ = next(ctx); return nil }, func() error { return errors.New("own") }, 1, "own"},
		"repeats":  {func(ctx context.Context, next nextFunc) error { _ = next(ctx); return next(ctx) }, succeed, 1, "twice"},
		"strays":   {func(_ context.Context, next nextFunc) error { return next(context.Background()) }, succeed, 0, "not derived"},
		"exits":    {func(ctx context.Context, next nextFunc) error { return next(ctx) }, func() error { runtime.Goexit(); return nil }, 1, "ended its goroutine"},
		"reports": {func(ctx context.Context, next nextFunc) error {
			if p, ok := errors.AsType[*actor.PanicError](next(ctx)); ok {
				return errors.New("reported " + p.Value.(string))
			}
			return nil
		}, func() error { panic("boom") }, 1, "reported boom"},
		"leaves": {func(ctx context.Context, next nextFunc) error {
			go next(ctx)
			time.Sleep(time.Millisecond)
			return nil
		}, func() error { time.Sleep(time.Second); return nil }, 1, ""},
		"lingers": {func(ctx context.Context, next nextFunc) error {
			time.AfterFunc(time.Millisecond, func() { _ = next(ctx) })
			return nil
		}, succeed, 0, "without calling next"},
	}
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		runs := make(map[string]int)
		for name, c := range cases {
			harness.PlainJob(f.Fleet, name, func(ctx context.Context, _ struct{}) error {
				runs[name]++
				return errors.Join(fleet.Label(ctx, "ran", name), c.code())
			}, fleet.WithMiddleware(c.around), fleet.WithMaxAttempts(1))
		}
		for name, c := range cases {
			f.Send(name, name, fleet.Start, nil)
			f.Advance(2 * time.Second)
			labels := 1
			if c.parked != "" {
				labels = 0
				harness.ParkedWith(t, f, name, c.parked)
			}
			if n := count(t, f.Fleet, "quorate_labels WHERE name='ran' AND value='"+name+"'"); n != labels || runs[name] != c.runs {
				t.Errorf("%s: %d runs and %d labels", name, runs[name], n)
			}
		}
	}, withoutLog)
}

func TestMiddlewareLeavesEventsToOtherPrograms(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		type state struct{ N int }
		fleet.On(fleet.Define[state](f.Fleet, "d", fleet.WithStraysDropped()), "go", func(context.Context, *fleet.Step[state], struct{}) error { return nil })
		x := &store.Execution{ID: "x", DefinitionID: "d", Status: store.StatusRunning}
		must(t, x.Context.Set("N", "of a newer program"))
		_, err := f.Store().Save(ctx, x).Await(ctx)
		must(t, err)
		f.Wait()
		_, err = f.Fleet.Send(ctx, "d", "x", "go", nil).Await(ctx)
		must(t, err)
		time.Sleep(time.Second)
		if n := count(t, f.Fleet, "quorate_inbox WHERE parked=0 AND attempts=0"); n != 1 {
			t.Errorf("the event does not wait: %+v", f.Waiting("x"))
		}
		must(t, f.Terminate(ctx, "x"))
	}, withoutLog, fleet.WithMiddleware(func(ctx context.Context, next nextFunc) error {
		return fleet.Permanent(errors.New(next(ctx).Error()))
	}))
}
