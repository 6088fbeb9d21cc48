//go:build extra

package jobstest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// awaitState waits until a job is in a state, and checks that a process without its definition says the same.
func awaitState(t *testing.T, operator *fleet.Fleet, definition, id string, want fleet.JobState) (info fleet.JobInfo) {
	t.Helper()
	job := fleet.NewMethod[struct{}, struct{}](operator, definition, fleet.Start)
	until(t, fmt.Sprint(id, " is ", want), func() bool {
		var err error
		info, err = job.Info(t.Context(), id)
		return err == nil && info.State == want
	})
	in, err := operator.Inspect(t.Context(), id)
	must(t, err)
	if in.Job == nil || in.Job.State != want {
		t.Fatalf("Inspect says %+v of a job that is %s", in.Job, want)
	}
	return info
}

func mendJob(f *fleet.Fleet, definition, id string) error {
	return f.Do(context.Background(), fleet.ActionMend, store.Summary{DefinitionID: definition, ID: id})
}

func TestAJobGoesThroughEachState(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, worker, operator := t.Context(), open(t, eng), open(t, eng)
		outcomes := make(chan error)
		job := fleet.Job(worker, "resize", func(ctx context.Context, width int) (int, error) {
			select {
			case err := <-outcomes:
				return width / 10, err
			case <-ctx.Done():
				return 0, ctx.Err()
			}
		}, fleet.WithMaxAttempts(2), fleet.WithBackoff(func(int, error) time.Duration { return 10 * time.Second }))
		want := func(state fleet.JobState, attempts int, lastError string) fleet.JobInfo {
			t.Helper()
			info := awaitState(t, operator, "resize", "photo", state)
			if info.Attempts != attempts || info.Error != lastError || string(info.Input) != "4000" || info.SentAt.IsZero() {
				t.Fatalf("the job is %+v, want %d attempts and the error %q", info, attempts, lastError)
			}
			return info
		}
		if _, err := job.Info(ctx, "photo"); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("before the send: %v", err)
		}

		due := time.Now().Add(5 * time.Second)
		harness.Send(t, ctx, job, "photo", 4000, fleet.At(due))
		if info := want(fleet.JobScheduled, 0, ""); !info.NextAttempt.Equal(due) {
			t.Errorf("it is due at %v, want %v", info.NextAttempt, due)
		}
		want(fleet.JobQueued, 0, "")
		run(t, worker)
		want(fleet.JobRunning, 0, "")
		outcomes <- errors.New("first")
		if info := want(fleet.JobRetrying, 1, "first"); !info.NextAttempt.After(time.Now()) {
			t.Errorf("its next attempt is at %v", info.NextAttempt)
		}
		want(fleet.JobRunning, 1, "first")
		outcomes <- errors.New("second")
		want(fleet.JobParked, 2, "second")
		must(t, mendJob(operator, "resize", "photo"))
		outcomes <- errors.New("third")
		want(fleet.JobRetrying, 1, "third")
		outcomes <- nil
		if info := want(fleet.JobDone, 2, "third"); string(info.Result) != "400" || info.FinishedAt.IsZero() {
			t.Errorf("the job is %+v", info)
		}

		// The id's next job does not show the result of the one before.
		harness.Send(t, ctx, job, "photo", 4000)
		if info := want(fleet.JobRunning, 0, ""); info.Result != nil {
			t.Errorf("the next job has the result %s", info.Result)
		}
		_, err := operator.Cancel(ctx, "resize", "photo").Await(ctx)
		must(t, err)
		want(fleet.JobCancelled, 0, "")
	})
}

func TestAJobOfADeadProcessStopsBeingRunning(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		harness.Send(t, t.Context(), fleet.NewMethod[int, int](f, "resize", fleet.Start), "photo", 1)
		note := "running since 2000-01-01T00:00:00Z in process 7 on gone,until=2000-01-01T00:01:00Z"
		_, err := eng.Exec(t.Context(), []engine.Statement{{SQL: "UPDATE quorate_inbox SET error=?", Args: []engine.Value{engine.Text(note)}}})
		must(t, err)
		began := time.Now()
		awaitState(t, f, "resize", "photo", fleet.JobQueued)
		if waited := time.Since(began); waited > time.Second {
			t.Errorf("the job of a process without a lease was running for %v", waited)
		}
	})
}

// flaky is a job that ends as failed while it is broken, and publishes how each try has ended.
type flaky struct {
	*fleet.Method[string, string]
	broken atomic.Bool

	mu       sync.Mutex
	tries    []string // the key, the input and a carried value of each
	messages map[string]bool
}

func newFlaky(f *fleet.Fleet, opts ...fleet.Option) *flaky {
	j := &flaky{messages: make(map[string]bool)}
	j.broken.Store(true)
	j.Method = fleet.Job(f, "flaky", func(ctx context.Context, in string) (string, error) {
		j.mu.Lock()
		defer j.mu.Unlock()
		j.tries = append(j.tries, fleet.Current(ctx).Key+" "+in+" "+fleet.Carried(ctx, "tenant"))
		if j.broken.Load() {
			return "", fleet.Permanent(harness.ErrOutage)
		}
		return "sent", fleet.Publish(ctx, "out", nil)
	}, opts...)
	fleet.OnJobFailure(j.Method, func(ctx context.Context, _ string, _ fleet.Failure) error { return fleet.Publish(ctx, "out", nil) })
	f.Publisher("out", j.Publish)
	return j
}

func (j *flaky) Publish(_ context.Context, messages []fleet.Message) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	for _, m := range messages {
		j.messages[m.ID] = true
	}
	return nil
}

func TestAFailedJobRunsAgainWithItsInputAndKey(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, worker, operator := fleet.Carry(t.Context(), "tenant", "acme"), open(t, eng), open(t, eng)
		j := newFlaky(worker, fleet.WithoutRecord())
		stop := run(t, worker)
		if _, err := j.Call(ctx, "mail", "ann", fleet.Once("k")).Await(ctx); !errors.Is(err, fleet.ErrFailed) {
			t.Fatalf("the call: %v", err)
		}
		info := awaitState(t, operator, "flaky", "mail", fleet.JobFailed)
		if info.Attempts != 1 || info.Error != harness.ErrOutage.Error() || string(info.Input) != `"ann"` {
			t.Errorf("the job is %+v", info)
		}
		must(t, mendJob(operator, "flaky", "mail"))
		harness.AwaitEmptyInbox(t, worker)
		awaitState(t, operator, "flaky", "mail", fleet.JobFailed)

		stop()
		j.broken.Store(false)
		must(t, mendJob(operator, "flaky", "mail"))
		if err := mendJob(operator, "flaky", "mail"); !errors.Is(err, store.ErrConflict) {
			t.Errorf("the mend of a job that is on its way: %v", err)
		}
		awaitState(t, operator, "flaky", "mail", fleet.JobQueued)
		run(t, worker)
		if reply, err := j.Call(ctx, "mail", "ann", fleet.Once("k")).Await(ctx); reply != "sent" {
			t.Errorf("the repeated call gets %q, %v", reply, err)
		}
		harness.AwaitEmptyInbox(t, worker)

		j.mu.Lock()
		defer j.mu.Unlock()
		isSame := len(j.tries) == 3 && j.tries[1] == j.tries[0] && j.tries[2] == j.tries[0]
		if !isSame || !strings.HasSuffix(j.tries[0], " ann acme") {
			t.Errorf("the tries were %q", j.tries)
		}
		if len(j.messages) != 3 {
			t.Errorf("the messages of three tries have %d ids", len(j.messages))
		}
	})
}

func TestAMendedChildStaysAChildAndTellsItsParentNothing(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		j := newFlaky(f)
		parents := fleet.Define[struct{}](f, "parent")
		fleet.On(parents, "go", func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
			fleet.SpawnAs(s, j.Method, "chosen", "ann")
			s.Spawn("flaky", map[string]string{"$value": "bob"})
			return nil
		})
		fleet.OnChild(parents, "flaky", func(context.Context, *fleet.Step[struct{}], fleet.Child) error { return nil })
		children := func(status store.Status) []store.Summary {
			harness.AwaitEmptyInbox(t, f)
			found, _, err := f.Find(ctx, store.ListQuery{ParentID: "p", Status: []store.Status{status}}, 10)
			must(t, err)
			return found
		}
		run(t, f)
		_, err := f.Send(ctx, "parent", "p", "go", nil).Await(ctx)
		must(t, err)
		failed := children(store.StatusFailed)
		_, before, err := parents.Load(ctx, "p")
		must(t, err)

		j.broken.Store(false)
		n, err := f.DoAll(ctx, fleet.ActionMend, failed)
		must(t, err)
		done := children(store.StatusDone)
		_, after, err := parents.Load(ctx, "p")
		must(t, err)
		if n != 2 || len(done) != 2 || after.Version != before.Version {
			t.Errorf("%d were mended, and %d children are done; the parent has gone from version %d to %d", n, len(done), before.Version, after.Version)
		}
		_, err = f.Erase(ctx, "p")
		must(t, err)
		if left := count(t, f, "executions WHERE definition_id='flaky'"); left != 0 {
			t.Errorf("%d children have outlasted the erasure of their parent", left)
		}
	})
}

func TestAJobThatARunHasCalledIsNotMended(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		charge := harness.PlainJob(f, "charge", func(context.Context, int) error { return fleet.Permanent(harness.ErrOutage) })
		order := flow.Define(f, "order", func(r *flow.Run, cents int) (struct{}, error) {
			return flow.Call(r, "charge", charge, "charge/1", cents).Await()
		})
		run(t, f)
		harness.Send(t, t.Context(), order, "order/1", 500)
		if info := awaitState(t, f, "charge", "charge/1", fleet.JobFailed); info.Attempts != 1 || string(info.Input) != "500" {
			t.Errorf("the job is %+v", info)
		}
		if err := mendJob(f, "charge", "charge/1"); !errors.Is(err, store.ErrConflict) || !strings.Contains(err.Error(), "order/1") {
			t.Errorf("the mend: %v", err)
		}
		if _, err := order.Info(t.Context(), "order/1"); !errors.Is(err, store.ErrInvalid) {
			t.Errorf("Info of a workflow: %v", err)
		}
	})
}

func TestAJobNeverFailsForTheSizeOfItsRecord(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng, fleet.WithStore(actor.WithStore(store.WithLimits(store.Limits{MaxState: 400 << 10}))))
		j := newFlaky(f)
		run(t, f)
		for _, c := range []struct {
			size  int
			state fleet.JobState
			kept  bool
		}{
			{60 << 10, fleet.JobDone, true},
			{70 << 10, fleet.JobDone, false},
			{150 << 10, fleet.JobFailed, true},
			{399 << 10, fleet.JobFailed, false},
		} {
			id := fmt.Sprint("mail/", c.size)
			j.broken.Store(c.state == fleet.JobFailed)
			harness.Send(t, t.Context(), j.Method, id, strings.Repeat("x", c.size))
			if info := awaitState(t, f, "flaky", id, c.state); (info.Input != nil) != c.kept || info.Attempts != 1 {
				t.Errorf("a job with %d bytes that is %s has kept %d, and %d attempts", c.size, c.state, len(info.Input), info.Attempts)
			}
		}
		if err := mendJob(f, "flaky", fmt.Sprint("mail/", 399<<10)); !errors.Is(err, store.ErrConflict) {
			t.Errorf("the mend of a job without its input: %v", err)
		}
	})
}

func TestInfoOfARunAgreesWithTheList(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, worker, sender := t.Context(), open(t, eng), open(t, eng)
		flow.Define(worker, "order", func(r *flow.Run, _ int) (int, error) {
			if r.ID() == "slow" {
				return flow.Do(r, "pack", func(context.Context, string) (int, error) {
					time.Sleep(500 * time.Millisecond)
					return 0, nil
				})
			}
			charge := func(context.Context, string) (int, error) { return 0, harness.ErrOutage }
			return flow.Do(r, "charge", charge, fleet.WithMaxAttempts(3), fleet.WithRetryPause(time.Hour))
		})
		run(t, worker)
		order := fleet.NewMethod[int, int](sender, "order", fleet.Start)
		agrees := func(id string, want fleet.JobState) {
			t.Helper()
			var listed fleet.JobInfo
			until(t, fmt.Sprint(id, " is listed as ", want), func() bool {
				page, err := sender.Jobs(ctx, fleet.JobQuery{ID: id})
				must(t, err)
				for _, job := range page.Jobs {
					listed = job.JobInfo
				}
				return listed.State == want
			})
			info, err := order.Info(ctx, id)
			must(t, err)
			if info.State != want || info.Error != listed.Error || info.Attempts != listed.Attempts || info.AttemptsLeft != listed.AttemptsLeft {
				t.Errorf("Info of %s is %+v, but the list has %+v", id, info, listed)
			}
		}
		harness.Send(t, ctx, order, "slow", 1)
		agrees("slow", fleet.JobRunning)
		agrees("slow", fleet.JobDone)
		harness.Send(t, ctx, order, "failing", 1)
		agrees("failing", fleet.JobRetrying)
		must(t, sender.Do(ctx, fleet.ActionSuspend, store.Summary{DefinitionID: "order", ID: "failing"}))
		agrees("failing", fleet.JobSuspended)
	})
}
