//go:build extra

package control_test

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
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// link is an operator's connection to the database. Once it is armed, it breaks for good after some writes.
type link struct {
	engine.Engine
	delay      time.Duration // of each request
	writer     chan struct{} // if not nil, writes take turns
	isArmed    atomic.Bool
	writesLeft atomic.Int64
}

var errOutage = &engine.Error{Op: "connect", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable}

func (l *link) breakAfter(writes int) {
	l.writesLeft.Store(int64(writes))
	l.isArmed.Store(true)
}

func (l *link) isBroken() bool { return l.isArmed.Load() && l.writesLeft.Load() <= 0 }

func (l *link) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if l.writer != nil {
		select {
		case l.writer <- struct{}{}:
			defer func() { <-l.writer }()
		case <-ctx.Done():
			return nil, &engine.Error{Op: "exec", Outcome: engine.NotApplied, Err: ctx.Err()}
		}
	}
	time.Sleep(l.delay)
	if l.isArmed.Load() && l.writesLeft.Add(-1) < 0 {
		return nil, errOutage
	}
	return l.Engine.Exec(ctx, stmts)
}

func (l *link) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	time.Sleep(l.delay)
	if l.isBroken() {
		return nil, errOutage
	}
	return l.Engine.Query(ctx, level, stmts)
}

// scene is a worker whose only place for a job is taken, and an operator in another process.
type scene struct {
	worker, operator *fleet.Fleet
	link             *link
	job              *fleet.Method[string, none]
	release          func() // ends the job that has the place
	ran              notes  // the ids of the other jobs that have succeeded
}

func newScene(t *testing.T, eng engine.Engine, way *link) *scene {
	s := &scene{worker: harness.Open(t, eng), link: way}
	s.operator = harness.Open(t, s.link, fleet.WithStore(actor.WithStore(store.WithTimeLimit(5*time.Second))))
	released := make(chan struct{})
	s.release = sync.OnceFunc(func() { close(released) })
	s.job = fleet.Job(s.worker, "job", func(ctx context.Context, order string) (none, error) {
		switch order {
		case "block":
			<-released
		case "park":
			return none{}, errBroken
		case "retry":
			return none{}, errors.New("not yet")
		default:
			s.ran.add(fleet.Current(ctx).ID)
		}
		return none{}, nil
	}, fleet.WithConcurrency(1), fleet.WithRetryPause(time.Hour))
	harness.Run(t, s.worker)
	t.Cleanup(s.release)
	t.Cleanup(func() { s.link.isArmed.Store(false) })
	return s
}

// enqueue sends jobs, and gives the worker time to read them.
func (s *scene) enqueue(t *testing.T, order string, ids ...string) {
	for _, id := range ids {
		harness.SendJob(t, s.job, id, order)
	}
	time.Sleep(3 * time.Second)
}

func (s *scene) events(t *testing.T, ids ...string) (seqs []int64) {
	for _, id := range ids {
		in, err := s.worker.Inspect(t.Context(), id)
		if errors.Is(err, store.ErrNotFound) {
			continue
		}
		must(t, err)
		for _, e := range in.Waiting {
			seqs = append(seqs, e.Seq)
		}
	}
	return seqs
}

func asQueued(ids ...string) (list []store.Summary) {
	for _, id := range ids {
		list = append(list, store.Summary{DefinitionID: "job", ID: id, Status: fleet.StatusQueued})
	}
	return list
}

// removals are the ways to remove waiting jobs.
var removals = map[string]func(t *testing.T, ctx context.Context, s *scene, ids []string) error{
	"delete": func(_ *testing.T, ctx context.Context, s *scene, ids []string) error {
		_, err := s.operator.DoAll(ctx, fleet.ActionDelete, asQueued(ids...))
		return err
	},
	"discard": func(t *testing.T, ctx context.Context, s *scene, ids []string) error {
		return s.operator.Discard(ctx, s.events(t, ids...)...)
	},
}

// wantNoRemovedJobToRun lets the worker continue, and returns how many of the jobs were removed.
func (s *scene) wantNoRemovedJobToRun(t *testing.T, ids []string) (removed int) {
	t.Helper()
	time.Sleep(5 * time.Second)
	waiting := harness.Count(t, s.worker, `quorate_inbox WHERE execution_id LIKE 'x%' AND event LIKE '%wanted%'`)
	s.release()
	time.Sleep(time.Minute)
	s.ran.mu.Lock()
	defer s.ran.mu.Unlock()
	if len(s.ran.all) > waiting {
		t.Errorf("%d jobs have run, although only %d of %d were left", len(s.ran.all), waiting, len(ids))
	}
	return len(ids) - waiting
}

func TestRemovedJobsDoNotRunAfterAnOutage(t *testing.T) {
	for name, remove := range removals {
		for writes := 1; writes <= 2; writes++ {
			t.Run(fmt.Sprint(name, "/", writes), func(t *testing.T) {
				harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
					s := newScene(t, eng, &link{Engine: eng})
					s.enqueue(t, "block", "first")
					s.enqueue(t, "wanted", "x", "x")
					s.link.breakAfter(writes)
					_ = remove(t, t.Context(), s, []string{"x"})
					s.wantNoRemovedJobToRun(t, []string{"x", "x"})
				})
			})
		}
	}
}

func TestDeletedJobsDoNotRunAfterADeadline(t *testing.T) {
	testkit.Slow(t)
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		s := newScene(t, eng, &link{Engine: eng, delay: 60 * time.Millisecond, writer: make(chan struct{}, 1)})
		var ids []string
		for i := range 250 {
			ids = append(ids, fmt.Sprint("x", i))
		}
		s.enqueue(t, "block", "first")
		s.enqueue(t, "wanted", ids...)
		if err := removals["delete"](t, within(t, 1400*time.Millisecond), s, ids); !errors.Is(err, store.ErrOutcomeUnknown) {
			t.Errorf("the error is %v", err)
		}
		if s.wantNoRemovedJobToRun(t, ids) == 0 {
			t.Error("no job was removed")
		}
	})
}

func TestHandlersDoNotRunForADeletedExecutionAfterAnOutage(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		worker, way := harness.Open(t, eng), &link{Engine: eng}
		operator := harness.Open(t, way)
		var handled notes
		released := make(chan struct{})
		till := fleet.Define[none](worker, "till", fleet.WithConcurrency(1))
		add := fleet.OnCall(till, "add", func(_ context.Context, _ *fleet.Step[none], what string) (none, error) {
			if what == "block" {
				<-released
			}
			handled.add(what)
			return none{}, nil
		})
		harness.Run(t, worker)
		for _, sent := range [][2]string{{"a", "begin"}, {"b", "block"}, {"a", "deleted"}} {
			harness.SendJob(t, add, sent[0], sent[1])
			time.Sleep(3 * time.Second)
		}
		x, err := worker.Store().Sync().Load(t.Context(), "a")
		must(t, err)

		way.breakAfter(1)
		_ = operator.Do(t.Context(), fleet.ActionDelete, store.Summary{DefinitionID: "till", ID: "a", Version: x.Version})
		way.isArmed.Store(false)
		time.Sleep(5 * time.Second)
		close(released)
		time.Sleep(time.Minute)
		handled.want(t, "begin", "block")
	})
}

// snapshot returns what an operator's action can change. It leaves out the notes of running attempts.
func snapshot(t *testing.T, eng engine.Engine) string {
	results, err := eng.Query(t.Context(), engine.Linearizable, []engine.Statement{
		{SQL: `SELECT id||version FROM executions ORDER BY id`},
		{SQL: `SELECT execution_id||seq||parked||attempts FROM quorate_inbox ORDER BY seq`},
		{SQL: `SELECT execution_id||place FROM quorate_history ORDER BY 1`},
	})
	must(t, err)
	var all strings.Builder
	for _, result := range results {
		for i := range result.Len() {
			fmt.Fprintln(&all, result.Row(i)[0])
		}
	}
	return all.String()
}

func TestNotAppliedMeansThatNothingHasChanged(t *testing.T) {
	testkit.Slow(t)
	ids := []string{"parked", "retrying", "later", "both"}
	all := fleet.JobQuery{Definition: "job"}
	doAll := func(a fleet.Action) func(context.Context, *fleet.Fleet, []int64) error {
		return func(ctx context.Context, f *fleet.Fleet, _ []int64) error {
			_, err := f.DoAll(ctx, a, asQueued(ids...))
			return err
		}
	}
	actions := map[string]func(ctx context.Context, f *fleet.Fleet, seqs []int64) error{
		"discard":   func(ctx context.Context, f *fleet.Fleet, seqs []int64) error { return f.Discard(ctx, seqs...) },
		"replay":    func(ctx context.Context, f *fleet.Fleet, seqs []int64) error { return f.Replay(ctx, seqs...) },
		"pause":     func(ctx context.Context, f *fleet.Fleet, _ []int64) error { return f.Pause(ctx, "job") },
		"mend":      doAll(fleet.ActionMend),
		"delete":    doAll(fleet.ActionDelete),
		"cancel":    doAll(fleet.ActionCancel),
		"terminate": doAll(fleet.ActionTerminate),
		"suspend":   doAll(fleet.ActionSuspend),
		"retry jobs": func(ctx context.Context, f *fleet.Fleet, _ []int64) error {
			_, err := f.RetryJobs(ctx, all)
			return err
		},
		"cancel jobs": func(ctx context.Context, f *fleet.Fleet, _ []int64) error {
			_, err := f.CancelJobs(ctx, all)
			return err
		},
		"erase": func(ctx context.Context, f *fleet.Fleet, _ []int64) error {
			_, err := f.Erase(ctx, "both")
			return err
		},
	}
	for name, act := range actions {
		t.Run(name, func(t *testing.T) {
			for writes, isDone := 0, false; !isDone && !t.Failed(); writes++ {
				harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
					s := newScene(t, eng, &link{Engine: eng})
					s.enqueue(t, "park", "parked", "both")
					s.enqueue(t, "retry", "retrying", "both")
					_, err := s.job.Send(t.Context(), "later", "wanted", in(time.Hour)).Await(t.Context())
					must(t, err)
					seqs, before := s.events(t, ids...), snapshot(t, eng)

					s.link.breakAfter(writes)
					err = act(context.Background(), s.operator, seqs)
					isDone = err == nil
					time.Sleep(5 * time.Second)
					if errors.Is(err, engine.ErrNotApplied) && snapshot(t, eng) != before {
						t.Errorf("after %d writes, the error says that nothing was applied: %v", writes, err)
					}
					if writes == 0 && (isDone || errors.Is(err, store.ErrOutcomeUnknown)) {
						t.Errorf("without a write, the error is %v", err)
					}
				})
			}
		})
	}
}
