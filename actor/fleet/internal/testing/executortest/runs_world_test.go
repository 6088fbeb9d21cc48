//go:build extra

package executortest

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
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

const (
	ms  = time.Millisecond
	sec = time.Second

	note  = flow.Message[string]("note")
	other = flow.Message[string]("other")
)

var errDown = errors.New("the service is down")

type workflow = fleet.Method[string, string]

// notes is a list that handlers may add to.
type notes struct {
	mu  sync.Mutex
	all []string
}

func (n *notes) add(s string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.all = append(n.all, s)
}

func (n *notes) Write(p []byte) (int, error) {
	n.add(string(p))
	return len(p), nil
}

func (n *notes) String() string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return strings.Join(n.all, " ")
}

// world is a database with its processes. f is the first of them.
type world struct {
	*testing.T
	ctx      context.Context
	eng      engine.Engine
	f        *fleet.Fleet
	did, log notes
	fixed    atomic.Bool
}

// silent has no notifications, so a process learns of the sends of others only by its polls.
type silent struct{ engine.Engine }

func try(t *testing.T, test func(w *world)) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		w := &world{T: t, ctx: t.Context(), eng: silent{eng}}
		w.f = w.open()
		defer func() {
			if t.Failed() {
				t.Logf("warnings: %.900s", w.log.String())
			}
		}()
		test(w)
	})
}

func (w *world) open() *fleet.Fleet {
	log := slog.New(slog.NewTextHandler(&w.log, &slog.HandlerOptions{Level: slog.LevelWarn}))
	return harness.Open(w.T, w.eng, fleet.WithLogger(log))
}

func (w *world) run(f *fleet.Fleet) (stop func()) {
	stop = harness.Run(w.T, f)
	time.Sleep(2 * sec)
	return stop
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

func (w *world) sent(f *actor.DoneFuture) {
	w.Helper()
	_, err := f.Await(w.ctx)
	w.must(err)
}

func (w *world) want(what string, got any, want string) {
	w.Helper()
	if s := fmt.Sprint(got); s != want {
		w.Errorf("%s: got %q, want %q", what, s, want)
	}
}

func (w *world) wantWarning(text string) {
	w.Helper()
	if !strings.Contains(w.log.String(), text) {
		w.Errorf("no warning says %q", text)
	}
}

// outcome has a value, the code of a rejection, or an error.
func outcome(value string, err error) string {
	if rejected, ok := errors.AsType[*fleet.RejectedError](err); ok {
		return rejected.Code
	} else if err != nil {
		return "error: " + err.Error()
	}
	return value
}

func (w *world) result(m *workflow, id string) string {
	ctx, cancel := context.WithTimeout(w.ctx, 90*sec)
	defer cancel()
	return outcome(flow.Result(ctx, m, id))
}

func (w *world) reply(c *fleet.CallFuture[string]) string {
	ctx, cancel := context.WithTimeout(w.ctx, 60*sec)
	defer cancel()
	return outcome(c.Await(ctx))
}

func (w *world) load(id string) *store.Execution {
	w.Helper()
	x, err := w.f.Store().Sync().Load(w.ctx, id)
	w.must(err)
	return x
}

func (w *world) summary(id string) store.Summary {
	x := w.load(id)
	return store.Summary{ID: id, DefinitionID: x.DefinitionID, Version: x.Version, Status: x.Status}
}

func (w *world) awaitFailure(id string) {
	w.Helper()
	harness.Until(w.T, "the failure", func() bool {
		x, err := w.f.Store().Sync().Load(w.ctx, id)
		return err == nil && x.Status == store.StatusFailed
	})
}

// again ends the outage, and mends or restarts an execution.
func (w *world) again(a fleet.Action, id string) {
	w.Helper()
	w.fixed.Store(true)
	w.must(w.f.Do(w.ctx, a, w.summary(id)))
}

// fragile is a step that fails until the outage has ended.
func (w *world) fragile(r *flow.Run, opts ...fleet.Option) error {
	_, err := flow.Do(r, "fragile", func(context.Context, string) (int, error) {
		if !w.fixed.Load() {
			return 0, errDown
		}
		return 0, nil
	}, opts...)
	return err
}

func once() fleet.Option { return fleet.WithMaxAttempts(1) }

func slowStep(r *flow.Run, d time.Duration) error {
	_, err := flow.Do(r, "slow", func(context.Context, string) (int, error) { time.Sleep(d); return 0, nil })
	return err
}

func (w *world) job(f *fleet.Fleet, opts ...fleet.Option) *workflow {
	return fleet.Job(f, "job", func(_ context.Context, in string) (string, error) { w.did.add(in); return in, nil }, opts...)
}

func accept(in string) (string, error) { return "ok " + in, nil }

// drain receives notes until there has been none for 3 seconds.
func drain(r *flow.Run) (all string) {
	for {
		s, err := flow.Receive(r, note, 3*sec)
		if err != nil {
			return all
		}
		all += s
	}
}

// shown returns what a reader shows who follows the rules of streams.md.
func (w *world) shown(id string) (text string) {
	ctx, cancel := context.WithTimeout(w.ctx, 60*sec)
	defer cancel()
	var kept []fleet.Entry[string]
	for e, err := range fleet.Follow[string](ctx, w.f, id, "") {
		w.must(err)
		var next []fleet.Entry[string]
		for _, k := range kept {
			if k.Key != e.Key || k.Attempt == e.Attempt {
				next = append(next, k)
			}
		}
		kept = append(next, e)
	}
	for _, e := range kept {
		text += e.Data
	}
	return text
}
