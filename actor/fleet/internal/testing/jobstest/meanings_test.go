//go:build extra

package jobstest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
)

func TestParentLearnsTheRealStatusOfItsChild(t *testing.T) {
	type ending struct {
		Status  store.Status
		Outcome string
	}
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		child := fleet.OnCall(fleet.Define[none](f.Fleet, "child"), fleet.Start, func(_ context.Context, s *fleet.Step[none], e ending) (none, error) {
			switch e.Status {
			case store.StatusCancelled:
				s.Cancel(e.Outcome)
			case store.StatusFailed:
				s.Fail(errors.New("broken"))
			default:
				s.Finish(e.Outcome)
			}
			return none{}, nil
		})
		workflow := flow.Define(f.Fleet, "run", func(r *flow.Run, e ending) (store.Status, error) {
			switch _, err := flow.Spawn(r, "child", child, e).Await(); {
			case errors.Is(err, flow.ErrCancelled):
				return store.StatusCancelled, nil
			case err != nil:
				return store.StatusFailed, nil
			}
			return store.StatusDone, nil
		})
		parent := fleet.Define[ending](f.Fleet, "parent")
		fleet.On(parent, "go", func(_ context.Context, s *fleet.Step[ending], e ending) error { s.Spawn("child", e); return nil })
		fleet.OnChild(parent, "child", func(_ context.Context, s *fleet.Step[ending], c fleet.Child) error {
			s.State = ending{c.Status, c.Outcome}
			return nil
		})
		f.Wait()
		for _, e := range []ending{
			{store.StatusCancelled, "out of stock"}, {store.StatusCancelled, "failed"}, {store.StatusFailed, "failed"},
			{store.StatusDone, "deleted"}, {store.StatusDone, "failed"}, {store.StatusDone, "cancelled"},
		} {
			if got, err := workflow.Call(t.Context(), fleet.NewID(), e).Await(t.Context()); got != e.Status || err != nil {
				t.Errorf("%v: the run sees %s, %v", e, got, err)
			}
			f.Send("parent", "p", "go", e)
			if got := fleettest.State[ending](f, "p"); got != e {
				t.Errorf("%v: the handler sees %v", e, got)
			}
		}
	})
}

func TestAnyNameOfADefinitionWorks(t *testing.T) {
	names := []string{"send email", "send_email", "Rückruf #1", "请求", "a+b/c"}
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var jobs []*fleet.Method[none, string]
		for _, name := range names {
			jobs = append(jobs, fleet.Job(f.Fleet, name, func(context.Context, none) (string, error) { return name, nil }, fleet.WithLimit(fleet.Limit{Running: 1})))
		}
		var published atomic.Int64
		f.Publisher("mail server", func(context.Context, []fleet.Message) error { published.Add(1); return nil })
		fleet.On(fleet.Define[none](f.Fleet, "sender"), "go", func(_ context.Context, s *fleet.Step[none], _ none) error { s.Publish("mail server", nil); return nil })
		if f.Send("sender", "s", "go", nil); published.Load() != 1 {
			t.Errorf("%d messages were published", published.Load())
		}
		for i, job := range jobs {
			if got, err := job.Call(t.Context(), fleet.NewID(), none{}).Await(t.Context()); got != names[i] || err != nil {
				t.Errorf("%s: %q, %v", names[i], got, err)
			}
		}
		all, err := f.Status(t.Context())
		must(t, err)
		for _, s := range all {
			if s.Processes != 1 || !slices.Contains(append(names, "sender", "publisher:mail server"), s.DefinitionID) {
				t.Errorf("the status has %q, in %d processes", s.DefinitionID, s.Processes)
			}
		}
		if len(all) != len(names)+2 {
			t.Errorf("the status has %d definitions", len(all))
		}
	})
}

func TestNilArguments(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		d := fleet.Define[none](f.Fleet, "thing")
		job := fleet.Job(f.Fleet, "job", func(context.Context, none) (int, error) { return 1, nil })
		for name, define := range map[string]func(){
			"On":           func() { fleet.On[none, none](d, "a", nil) },
			"OnCall":       func() { fleet.OnCall[none, none, none](d, "b", nil) },
			"OnTimer":      func() { fleet.OnTimer(d, "c", nil) },
			"OnChild":      func() { fleet.OnChild(d, "d", nil) },
			"OnCancel":     func() { fleet.OnCancel(d, nil) },
			"OnFailure":    func() { fleet.OnFailure(d, nil) },
			"OnJobFailure": func() { fleet.OnJobFailure(job, nil) },
			"Job":          func() { fleet.Job[none, none](f.Fleet, "e", nil) },
			"Debounce":     func() { fleet.Debounce[none](f.Fleet, "f", time.Second, nil) },
		} {
			func() {
				defer func() {
					if v := recover(); !strings.Contains(fmt.Sprint(v), "function is nil") {
						t.Errorf("%s with a nil function: %v", name, v)
					}
				}()
				define()
			}()
		}
		f.Send("job", "a", fleet.Start, nil, nil)
		if n, err := job.Call(ctx, "a", none{}, nil).Await(ctx); n != 1 || err != nil {
			t.Errorf("a call with a nil option: %d, %v", n, err)
		}
		if _, err := flow.Send[int, none, none](ctx, nil, "a", "paid", 1).Await(ctx); !errors.Is(err, store.ErrInvalid) {
			t.Errorf("a message to a nil workflow: %v", err)
		}
	})
}

func TestCallInAStepFailsAtOnce(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var attempts atomic.Int64
		job := fleet.Job(f.Fleet, "job", func(context.Context, none) (int, error) { return 1, nil })
		workflow := flow.Define(f.Fleet, "run", func(r *flow.Run, _ none) (int, error) {
			return flow.Do(r, "ask", func(ctx context.Context, key string) (int, error) {
				attempts.Add(1)
				return job.Call(ctx, key, none{}).Await(ctx)
			})
		})
		harness.SendJob(t, workflow, "a", none{})
		f.Wait()
		if x := f.Execution("a"); x.Status != store.StatusFailed || !strings.Contains(x.Error, "flow.Spawn") || attempts.Load() != 1 {
			t.Errorf("after %d attempts it is %s: %s", attempts.Load(), x.Status, x.Error)
		}
	})
}

func TestPayloadOfWhichNoFieldIsKnown(t *testing.T) {
	type payment struct{ Amount, Fee int }
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var ran harness.Recorder[int]
		fleet.Job(f.Fleet, "charge", func(_ context.Context, p *payment) (none, error) { ran.Add(p.Amount); return none{}, nil })
		fleet.Debounce(f.Fleet, "later", time.Second, func(_ context.Context, p payment) error { ran.Add(p.Amount); return nil })
		fleet.Job(f.Fleet, "anything", func(context.Context, none) (none, error) { ran.Add(-1); return none{}, nil })
		fleet.On(fleet.Define[none](f.Fleet, "account"), "pay", func(_ context.Context, _ *fleet.Step[none], p payment) error { ran.Add(-2); return nil })
		old := map[string]int{"Cents": 500}
		for _, definition := range []string{"charge", "later"} {
			f.Send(definition, definition, fleet.Start, old)
			f.Advance(2 * time.Second)
			if w := f.Waiting(definition); len(w) != 1 || !w[0].Parked || !strings.Contains(w[0].Error, "Cents") {
				t.Errorf("%s: %v waits", definition, w)
			}
		}
		f.Send("charge", "b", fleet.Start, map[string]int{"amount": 3, "Cents": 500})
		f.Send("charge", "c", fleet.Start, map[string]int{"Fee": 0})
		f.Send("charge", "d", fleet.Start, nil)
		f.Send("anything", "e", fleet.Start, old)
		f.Send("account", "f", "pay", old)
		f.Send("account", "g", "pay", old)
		if got := ran.All(); !slices.Equal(got, []int{3, 0, 0, -1, -2, -2}) {
			t.Errorf("ran %v", got)
		}
	})
}
