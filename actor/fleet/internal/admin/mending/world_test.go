//go:build extra

package mending_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

var (
	must    = harness.Must
	errDown = errors.New("down")
)

const sec = time.Second

// world has the job "j". Until fixed is set, an input that begins with "fail" ends as failed, one with "park" is parked,
// and one with "retry" returns an error. One with "slow" in it first takes 20 s.
type world struct {
	*testing.T
	ctx   context.Context
	eng   engine.Engine
	f, op *fleet.Fleet
	job   *fleet.Method[string, string]
	opts  []fleet.Option
	stop  func()
	fixed atomic.Bool
	// body and onFailure take the place of the usual behaviour.
	body      func(ctx context.Context, in string) (string, error)
	onFailure func(ctx context.Context, in string) error

	mu   sync.Mutex
	runs []string
}

func try(t *testing.T, test func(w *world), opts ...fleet.Option) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		w := &world{T: t, ctx: t.Context(), eng: eng, op: harness.Open(t, eng), opts: opts}
		w.define()
		test(w)
	})
}

func (w *world) define() {
	w.f = harness.Open(w.T, w.eng)
	w.job = fleet.Job(w.f, "j", func(ctx context.Context, in string) (string, error) {
		w.note(in)
		if w.body != nil {
			return w.body(ctx, in)
		}
		if strings.Contains(in, "slow") {
			select {
			case <-time.After(20 * sec):
			case <-ctx.Done():
				return "", ctx.Err()
			}
		}
		switch {
		case w.fixed.Load():
		case strings.HasPrefix(in, "fail"), strings.HasPrefix(in, "park"):
			return "", fleet.Permanent(errDown)
		case strings.HasPrefix(in, "retry"):
			return "", errDown
		}
		return "did " + in, nil
	}, w.opts...)
	fleet.OnJobFailure(w.job, func(ctx context.Context, in string, f fleet.Failure) error {
		if w.onFailure != nil {
			return w.onFailure(ctx, in)
		}
		if strings.HasPrefix(in, "park") {
			return f
		}
		return nil
	}, fleet.WithMaxAttempts(1))
}

func (w *world) note(s string) { w.mu.Lock(); defer w.mu.Unlock(); w.runs = append(w.runs, s) }
func (w *world) ran() []string { w.mu.Lock(); defer w.mu.Unlock(); return slices.Clone(w.runs) }
func (w *world) run()          { w.stop = harness.Run(w.T, w.f); settle() }
func (w *world) restart()      { w.stop(); w.define(); w.run() }
func (w *world) ok(err error)  { w.Helper(); must(w.T, err) }

// settle lets the workers act. Only the wait tells the race detector that what they did comes first.
func settle() {
	time.Sleep(3 * sec)
	synctest.Wait()
}

func (w *world) send(id, in string, opts ...fleet.SendOption) {
	w.Helper()
	_, err := w.job.Send(w.ctx, id, in, opts...).Await(w.ctx)
	w.ok(err)
	settle()
}

func (w *world) cancel(id string) {
	w.Helper()
	_, err := w.op.Cancel(w.ctx, "j", id).Await(w.ctx)
	w.ok(err)
	settle()
}

func (w *world) mend(id string) error {
	defer settle()
	return w.op.Do(w.ctx, fleet.ActionMend, store.Summary{DefinitionID: "j", ID: id})
}

// want checks the state, and that Inspect agrees with and without the definition.
func (w *world) want(id string, states ...fleet.JobState) fleet.JobInfo {
	w.Helper()
	info, err := w.job.Info(w.ctx, id)
	if err != nil || !slices.Contains(states, info.State) {
		w.Errorf("%s is %q (input %s, attempts %d, error %q, %v), want %v", id, info.State, info.Input, info.Attempts, info.Error, err, states)
	}
	for name, f := range map[string]*fleet.Fleet{"worker": w.f, "operator": w.op} {
		in, err := f.Inspect(w.ctx, id)
		if err != nil {
			w.Errorf("Inspect: %v", err)
		} else if in.Job == nil || in.Job.State != info.State || string(in.Job.Input) != string(info.Input) {
			w.Errorf("the %s's Inspect says %+v, and Info %s %s", name, in.Job, info.State, info.Input)
		}
	}
	return info
}

func (w *world) wantRuns(want ...string) {
	w.Helper()
	if got := w.ran(); !slices.Equal(got, want) {
		w.Errorf("ran %q, want %q", got, want)
	}
}

func (w *world) wantInput(info fleet.JobInfo, in string) {
	w.Helper()
	if string(info.Input) != `"`+in+`"` {
		w.Errorf("the %s job has the input %s, want %q", info.State, info.Input, in)
	}
}

func (w *world) discardAll(id string) {
	w.Helper()
	in, err := w.op.Inspect(w.ctx, id)
	w.ok(err)
	for _, e := range in.Waiting {
		w.ok(w.op.Discard(w.ctx, e.Seq))
	}
	settle()
}

func pause(d time.Duration) fleet.Option {
	return fleet.WithBackoff(func(int, error) time.Duration { return d })
}

func after(d time.Duration) fleet.SendOption { return fleet.At(time.Now().Add(d)) }

// pause and unpause wait until the workers have noticed.
func (w *world) pause(definition string) { w.ok(w.op.Pause(w.ctx, definition)); time.Sleep(12 * sec) }
func (w *world) unpause(definition string) {
	w.ok(w.op.Unpause(w.ctx, definition))
	time.Sleep(12 * sec)
}
