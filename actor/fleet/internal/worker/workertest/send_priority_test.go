//go:build extra

package workertest_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// startOrder has the inputs of a job's attempts, as they have begun.
type startOrder struct {
	mu     sync.Mutex
	inputs []string
}

// job takes a second. Its first attempt fails for the input "flaky".
func (o *startOrder) job(ctx context.Context, in string) (none, error) {
	o.mu.Lock()
	o.inputs = append(o.inputs, in)
	o.mu.Unlock()
	time.Sleep(time.Second)
	if in == "flaky" && fleet.Current(ctx).Attempt == 1 {
		return none{}, errors.New("not yet")
	}
	return none{}, nil
}

// named returns the inputs other than "" so far.
func (o *startOrder) named() []string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(o.inputs), func(in string) bool { return in == "" })
}

func sendNamed(t *testing.T, job *fleet.Method[string, none], id, in string, opts ...fleet.SendOption) {
	t.Helper()
	_, err := job.Send(t.Context(), id, in, opts...).Await(t.Context())
	must(t, err)
}

var emptyInput = map[string]string{"$value": ""}

func TestPriorityOfASend(t *testing.T) {
	for name, scarce := range map[string]fleet.Option{
		"workers": fleet.WithConcurrency(1),
		"permits": fleet.WithLimit(fleet.Limit{Running: 1}),
		"rate":    fleet.WithLimit(fleet.Limit{Rate: 1, Per: time.Second}),
	} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				var order startOrder
				f := open(t, eng)
				job := fleet.Job(f, "job", order.job, scarce, fleet.WithPriority(1))
				sendNamed(t, job, "low", "low", fleet.Priority(0), fleet.At(time.Now().Add(time.Hour)))
				harness.Flood(t, f, "job", "job/%d", fleet.Start, 100, emptyInput)
				run(t, f)
				time.Sleep(2 * time.Second)
				sendNamed(t, job, "a", "earlier")
				sendNamed(t, job, "a", "urgent", fleet.Priority(4))
				sendNamed(t, job, "b", "flaky", fleet.Priority(4))
				sendNamed(t, job, "c", "before the delayed")
				sendNamed(t, job, "c", "delayed", fleet.Priority(4), fleet.At(time.Now().Add(5*time.Second)))
				sendNamed(t, job, "d", "ordinary")
				time.Sleep(14 * time.Second)
				got := order.named()
				if slices.Index(got, "earlier") > slices.Index(got, "urgent") {
					t.Errorf("the events of an id have changed places: %q", got)
				}
				if slices.Sort(got); !slices.Equal(got, []string{"before the delayed", "delayed", "earlier", "flaky", "flaky", "urgent"}) {
					t.Errorf("these have passed the backlog: %q", got)
				}
			})
		})
	}
}

func TestPriorityBelowTheDefinitions(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var order startOrder
		f := open(t, eng)
		job := fleet.Job(f, "job", order.job, fleet.WithConcurrency(1), fleet.WithPriority(4))
		for i := range 20 {
			sendNamed(t, job, fmt.Sprint(i), "", fleet.Priority(0))
		}
		sendNamed(t, job, "a", "ordinary")
		run(t, f)
		time.Sleep(4 * time.Second)
		if got := order.named(); len(got) != 1 {
			t.Errorf("the job without a priority waits: %q", got)
		}
	})
}

// A process that starts reads 5,000 jobs of a backlog, and more only as it works them off.
func TestPriorityPassesABacklogThatIsNotRead(t *testing.T) {
	harness.Engines{Calm: true}.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		var order startOrder
		f := open(t, eng)
		job := fleet.Job(f, "job", order.job, fleet.WithConcurrency(2))
		harness.Flood(t, f, "job", "job/%d", fleet.Start, 7000, emptyInput)
		sendNamed(t, job, "a", "earlier")
		run(t, f)
		sendNamed(t, job, "a", "urgent", fleet.Priority(1))
		sendNamed(t, job, "a", "delayed", fleet.Priority(4), fleet.At(time.Now().Add(time.Second)))
		until(t, "the urgent jobs have begun", func() bool { return len(order.named()) == 3 })
		if got := order.named(); !slices.Equal(got, []string{"earlier", "urgent", "delayed"}) {
			t.Errorf("they have begun as %q", got)
		}
		if left := count(t, f, "quorate_inbox"); left < 6000 {
			t.Errorf("only %d jobs of the backlog were passed", left)
		}
	})
}

func TestUrgentJobPassesABacklogSoon(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		began := make(chan struct{})
		f := open(t, eng)
		job := fleet.Job(f, "job", func(_ context.Context, in string) (none, error) {
			if in == "urgent" {
				began <- struct{}{}
			}
			time.Sleep(10 * time.Millisecond)
			return none{}, nil
		}, fleet.WithConcurrency(1))
		harness.Flood(t, f, "job", "job/%d", fleet.Start, 7000, emptyInput)
		run(t, f)
		time.Sleep(time.Second)
		for i := range 5 {
			time.Sleep(time.Duration(i) * 13 * time.Millisecond)
			sent := time.Now()
			sendNamed(t, job, fmt.Sprint("urgent/", i), "urgent", fleet.Priority(4))
			<-began
			if waited := time.Since(sent); waited > 100*time.Millisecond {
				t.Errorf("urgent job %d has waited %v", i, waited)
			}
		}
	})
}

// Only Enqueue knows that no message is on its way to the run before the start.
func TestEnqueuedRunPassesABacklogThatIsNotRead(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var order startOrder
		f := open(t, eng, fleet.WithConcurrency(2))
		workflow := flow.Define(f, "workflow", func(r *flow.Run, in string) (none, error) {
			return flow.Do(r, "work", func(ctx context.Context, _ string) (none, error) { return order.job(ctx, in) })
		})
		harness.Flood(t, f, "workflow", "run/%d", fleet.Start, 7000, emptyInput)
		sendNamed(t, workflow, "a", "sent", fleet.Priority(4))
		run(t, f)
		for in, opts := range map[string][]fleet.SendOption{"urgent": {fleet.Priority(4)}, "ordinary": nil} {
			_, err := workflow.Enqueue(t.Context(), in, opts...).Await(t.Context())
			must(t, err)
		}
		time.Sleep(5 * time.Second)
		if got := order.named(); !slices.Equal(got, []string{"urgent"}) {
			t.Errorf("these have passed the backlog: %q", got)
		}
	})
}

// With WithReuse, a start must not overtake the messages for the previous run of its subject.
func TestRunForASubjectPassesABacklogUnlessItsIDIsReused(t *testing.T) {
	testkit.Slow(t)
	for _, reuse := range []fleet.Option{nil, fleet.WithReuse()} {
		inMemory(t, func(t *testing.T, eng engine.Engine) {
			var order startOrder
			f := open(t, eng, fleet.WithConcurrency(2))
			workflow := flow.Define(f, "workflow", func(r *flow.Run, in string) (none, error) {
				return flow.Do(r, "work", func(ctx context.Context, _ string) (none, error) { return order.job(ctx, in) })
			}, reuse)
			enqueue := func(subject string) {
				_, err := workflow.Enqueue(t.Context(), subject, fleet.For(subject), fleet.Priority(4)).Await(t.Context())
				must(t, err)
			}
			harness.Flood(t, f, "workflow", "early/%d", fleet.Start, 500, emptyInput)
			enqueue("read")
			harness.Flood(t, f, "workflow", "late/%d", fleet.Start, 6500, emptyInput)
			enqueue("unread")
			run(t, f)
			time.Sleep(5 * time.Second)
			if got := order.named(); !slices.Contains(got, "read") || slices.Contains(got, "unread") != (reuse == nil) {
				t.Errorf("these have passed the backlog: %q", got)
			}
		})
	}
}

func TestReplyHasThePriorityOfItsCall(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		caller, callee := open(t, eng), open(t, eng)
		job := fleet.NewMethod[string, none](caller, "job", fleet.Start)
		workflow := flow.Define(caller, "workflow", func(r *flow.Run, _ string) (none, error) {
			return flow.Call(r, "call", job, "callee", "").Await()
		})
		sendNamed(t, workflow, "run", "", fleet.Priority(3))
		stop := run(t, caller)
		time.Sleep(5 * time.Second)
		stop()
		fleet.Job(callee, "job", new(startOrder).job)
		run(t, callee)
		time.Sleep(5 * time.Second)
		found, err := callee.Inspect(t.Context(), "run")
		must(t, err)
		isUrgentReply := func(e store.InboxEntry) bool {
			return e.Event.Kind == record.ReplyKind && record.PriorityOf(&e.Event).Or(0) == 3
		}
		if !slices.ContainsFunc(found.Waiting, isUrgentReply) {
			t.Errorf("these wait for the run: %+v", found.Waiting)
		}
	})
}

func TestRunGivesItsPriorityToItsChildren(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var order startOrder
		f := open(t, eng, fleet.WithConcurrency(1))
		job := fleet.Job(f, "job", order.job)
		workflow := flow.Define(f, "workflow", func(r *flow.Run, _ string) (none, error) {
			if _, err := flow.Spawn(r, "first", job, "child").Await(); err != nil {
				return none{}, err
			}
			if err := flow.Sleep(r, "pause", time.Second); err != nil {
				return none{}, err
			}
			return flow.Call(r, "second", job, "callee", "call").Await()
		})
		relay := fleet.Job(f, "relay", func(ctx context.Context, in string) (none, error) {
			return none{}, fleet.SendTo(ctx, workflow, "run", in, fleet.Priority(4))
		})
		harness.Flood(t, f, "job", "job/%d", fleet.Start, 100, emptyInput)
		sendNamed(t, relay, "relay", "")
		run(t, f)
		time.Sleep(15 * time.Second)
		if got := order.named(); !slices.Equal(got, []string{"child", "call"}) {
			t.Errorf("these have passed the backlog: %q", got)
		}
	})
}

func TestPriorityOutOfRangeIsRefused(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		for _, n := range []int{-1, 5, 256} {
			if _, err := f.Send(t.Context(), "job", "a", fleet.Start, nil, fleet.Priority(n)).Await(t.Context()); !errors.Is(err, store.ErrInvalid) {
				t.Errorf("priority %d: %v", n, err)
			}
		}
		if n := count(t, f, "quorate_inbox"); n != 0 {
			t.Errorf("%d events were sent", n)
		}
	})
}

func takeASecond(r *flow.Run) (none, error) {
	return flow.Do(r, "work", func(ctx context.Context, _ string) (none, error) { return hold(ctx, time.Second) })
}

func TestRunKeepsItsPriorityWhateverWakesIt(t *testing.T) {
	testkit.Slow(t)
	const approval = flow.Message[none]("approval")
	for bound, scarce := range map[string]fleet.Option{
		"workers": fleet.WithConcurrency(1),
		"permits": fleet.WithLimit(fleet.Limit{Running: 1}),
	} {
		for _, cause := range []string{"message", "mend", "restart", "resume"} {
			t.Run(bound+"/"+cause, func(t *testing.T) {
				inMemory(t, func(t *testing.T, eng engine.Engine) {
					var isUp, isDone atomic.Bool
					ctx, f := t.Context(), open(t, eng)
					w := flow.Define(f, "d", func(r *flow.Run, _ none) (none, error) {
						if r.ID() != "urgent" {
							return takeASecond(r)
						}
						if cause == "message" {
							if _, err := flow.Receive(r, approval, time.Hour); err != nil {
								return none{}, err
							}
						}
						return flow.Do(r, "pay", func(context.Context, string) (none, error) {
							switch {
							case isUp.Load():
								isDone.Store(true)
								return none{}, nil
							case cause == "resume":
								return none{}, errDown
							}
							return none{}, fleet.Permanent(errDown)
						})
					}, scarce, retryAfter(time.Hour))
					run(t, f)
					harness.Send(t, ctx, w, "urgent", none{}, fleet.Priority(4))
					time.Sleep(2 * time.Second)
					harness.Flood(t, f, "d", "%d", fleet.Start, 30, none{})
					time.Sleep(time.Second)
					isUp.Store(true)
					switch cause {
					case "message":
						_, err := flow.Send(ctx, w, "urgent", approval, none{}).Await(ctx)
						must(t, err)
					case "mend":
						mend(t, f, "urgent")
					case "restart":
						x, err := f.Store().Load(ctx, "urgent").Await(ctx)
						must(t, err)
						must(t, f.Do(ctx, fleet.ActionRestart, store.Summary{ID: x.ID, DefinitionID: "d", Version: x.Version}))
					case "resume":
						must(t, f.Resume(ctx, "urgent"))
					}
					time.Sleep(2500 * time.Millisecond)
					if !isDone.Load() {
						t.Error("the run still waits behind the backlog")
					}
				})
			})
		}
	}
}
