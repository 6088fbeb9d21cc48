//go:build extra

package executortest

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestValuesTravel(t *testing.T) {
	const tenant = "a\x00\"é"
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var mu sync.Mutex
		got := make(map[string]string)
		note := func(ctx context.Context, where string) {
			mu.Lock()
			defer mu.Unlock()
			got[where] = strings.Replace(fleet.Carried(ctx, "tenant"), tenant, "ours", 1) + "," + fleet.Carried(ctx, "hop")
		}
		job := harness.PlainJob(f.Fleet, "job", func(ctx context.Context, where string) error { note(ctx, where); return nil })
		d := fleet.Define[struct{}](f.Fleet, "d")
		call := fleet.OnCall(d, "go", func(ctx context.Context, s *fleet.Step[struct{}], _ struct{}) (struct{}, error) {
			note(ctx, "call")
			s.After("t", time.Hour)
			s.Send("job", "1", fleet.Start, map[string]string{"$value": "send"})
			s.Spawn("job", map[string]string{"$value": "child"})
			s.Publish("out", nil)
			return struct{}{}, fleet.SendTo(fleet.Carry(fleet.Carry(ctx, "tenant", ""), "hop", "own"), job, "2", "changed")
		}, fleet.WithMiddleware(func(ctx context.Context, next nextFunc) error { return next(fleet.Carry(ctx, "hop", "middle")) }))
		fleet.On(d, fleet.AnyKind, func(ctx context.Context, s *fleet.Step[struct{}], _ struct{}) error { note(ctx, s.Kind); return nil })
		fleet.OnCancel(d, func(ctx context.Context, s *fleet.Step[struct{}]) error { note(ctx, "cancel"); return nil })
		f.Publisher("out", func(ctx context.Context, _ []fleet.Message) error { note(ctx, "publisher"); return nil })
		f.Wait()

		ctx := fleet.Carry(t.Context(), "tenant", tenant)
		_, err := call.Call(ctx, "x", struct{}{}).Await(ctx)
		must(t, err)
		f.Send("d", "x", "plain", nil)
		stmts, err := job.SendStatements(ctx, "3", "statements")
		must(t, err)
		until(t, "the statements", func() bool { _, err := f.Store().Sync().Engine().Exec(ctx, stmts); return err == nil })
		f.Advance(2 * time.Hour)
		_, err = f.Cancel(fleet.Carry(ctx, "", "refused"), "d", "x").Await(ctx)
		must(t, err)
		f.Wait()
		for where, want := range map[string]string{
			"call": "ours,middle", "timer:t": "ours,middle", "send": "ours,middle", "child": "ours,middle", "child:job": "ours,middle",
			"changed": ",own", "plain": ",", "statements": "ours,", "cancel": "ours,", "publisher": ",",
		} {
			if got[where] != want {
				t.Errorf("%s has %q, want %q", where, got[where], want)
			}
		}
	}, withoutLog)
}

func TestValuesSurviveFailuresButNotReuse(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var seen harness.Lines
		f, ctx := open(t, eng), t.Context()
		job := harness.PlainJob(f, "job", func(ctx context.Context, fails int) error {
			seen.Addf("%q", fleet.Carried(ctx, "tenant"))
			if fails--; fails == 0 && len(seen.All()) < 3 {
				return errors.New("no")
			}
			return nil
		}, fleet.WithMaxAttempts(2))
		running, stop := context.WithCancel(fleet.Carry(ctx, "tenant", "of Run"))
		defer stop()
		go f.Run(running)
		harness.Send(t, fleet.Carry(ctx, "tenant", "a"), job, "j", 1)
		time.Sleep(5 * time.Second)
		parked, err := f.Parked(ctx, 0, 0)
		must(t, err)
		must(t, f.Replay(fleet.Carry(ctx, "tenant", "of the operator"), parked[0].Seq))
		harness.Send(t, ctx, job, "j", 0)
		time.Sleep(5 * time.Second)
		seen.Take(t, `"a"`, `"a"`, `"a"`, `""`)
	})
}

func TestRunKeepsTheValuesOfItsStart(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var seen harness.Lines
		child := harness.PlainJob(f.Fleet, "child", func(ctx context.Context, _ int) error {
			seen.Addf("child %s", fleet.Carried(ctx, "tenant"))
			return nil
		})
		note := func(ctx context.Context, _ string) (int, error) {
			seen.Addf("step %s", fleet.Carried(ctx, "tenant"))
			return 0, nil
		}
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, round int) (int, error) {
			if round == 0 {
				return 0, r.ContinueAsNew(1)
			}
			_, _ = flow.Do(r, "first", note)
			_, _ = flow.Receive(r, flow.Message[struct{}]("go"), time.Hour)
			_, _ = flow.Spawn(r, "child", child, 0).Await()
			_, _ = flow.Call(r, "call", child, "c", 0).Await()
			_, _ = flow.Do(r, "last", note)
			return 0, errors.New("failed")
		}, fleet.WithReuse())
		finish := func(tenant string) {
			t.Helper()
			f.Advance(time.Minute)
			_, err := f.Fleet.Send(fleet.Carry(t.Context(), "tenant", "of the message"), "w", "r", "go", nil).Await(t.Context())
			must(t, err)
			f.Wait()
			seen.Take(t, "step "+tenant, "child "+tenant, "child "+tenant, "step "+tenant)
		}
		harness.Send(t, fleet.Carry(t.Context(), "tenant", "a"), w, "r", 0)
		finish("a")
		must(t, f.Do(t.Context(), fleet.ActionRestart, store.Summary{ID: "r", DefinitionID: "w", Version: f.Execution("r").Version}))
		finish("a")
		harness.Send(t, t.Context(), w, "r", 0)
		finish("")
	}, withoutLog)
}

func TestRefusedValues(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f, ctx := open(t, eng), t.Context()
		job := fleet.NewMethod[int, int](f, "job", fleet.Start)
		full := fleet.Carry(ctx, "a", strings.Repeat("x", 4096-len(`{"a":""}`)))
		harness.Send(t, full, job, "j", 0)
		for want, ctx := range map[string]context.Context{
			"above the limit of 4096": fleet.Carry(full, "b", "x"),
			"has no name":             fleet.Carry(ctx, "", "x"),
			"is not UTF-8":            fleet.Carry(fleet.Carry(ctx, "a", "\xff"), "b", "fine"),
		} {
			_, sent := job.Send(ctx, "j", 0).Await(ctx)
			_, called := job.Call(ctx, "j", 0).Await(ctx)
			_, made := job.SendStatements(ctx, "j", 0)
			for _, err := range []error{sent, called, made} {
				if !errors.Is(err, store.ErrInvalid) || !strings.Contains(err.Error(), want) {
					t.Errorf("got %v, want an error that says %q", err, want)
				}
			}
		}
		if n := count(t, f, "quorate_inbox"); n != 1 {
			t.Errorf("%d events", n)
		}
	})
}
