//go:build extra

package executortest

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// uniqueJob notes its payloads, takes a second, and fails for negative ones.
type uniqueJob struct {
	*fleet.Method[int, struct{}]
	harness.Lines
	t *testing.T
}

func newUniqueJob(t *testing.T, f *fleet.Fleet, opts ...fleet.Option) *uniqueJob {
	j := &uniqueJob{t: t}
	j.Method = harness.PlainJob(f, "sync", func(ctx context.Context, n int) error {
		j.Addf("%d", n)
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(time.Second):
		}
		if fleet.Current(ctx).Attempt <= -n {
			return errors.New("no")
		}
		return nil
	}, opts...)
	return j
}

func (j *uniqueJob) send(payloads ...int) {
	j.t.Helper()
	var sent []*actor.DoneFuture
	for _, n := range payloads {
		sent = append(sent, j.Send(j.t.Context(), "j", n, fleet.Unique()))
	}
	_, err := actor.AwaitAll(j.t.Context(), sent...)
	must(j.t, err)
}

// sendTogether is for a job that is free to begin. The sends are due a moment later, so that none runs before the last is stored.
func (j *uniqueJob) sendTogether(payloads ...int) {
	j.t.Helper()
	due := time.Now().Add(10 * time.Millisecond)
	for _, n := range payloads {
		harness.Send(j.t, j.t.Context(), j.Method, "j", n, fleet.Unique(), fleet.At(due))
	}
}

func (j *uniqueJob) awaitRuns(n int) {
	j.t.Helper()
	until(j.t, "the job runs", func() bool { return len(j.All()) >= n })
}

func TestUniqueWaitsOnceBesideOneThatRuns(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		j := newUniqueJob(t, f)
		j.send(1)
		j.send(make([]int, 600)...) // more than a page
		run(t, f)
		j.awaitRuns(1)
		j.send(2, 3, 4)
		harness.Send(t, t.Context(), j.Method, "j", 5) // is not unique
		harness.AwaitEmptyInbox(t, f)
		j.send(6) // there is no window
		harness.AwaitEmptyInbox(t, f)
		j.Take(t, "1", "2", "5", "6")
		if n := count(t, f, "quorate_checkpoints"); n != 0 {
			t.Errorf("%d checkpoints are left", n)
		}
	})
}

// The job's commit removes the send that it stood for. A task for that send would ask the database, only to find it gone.
func TestUniqueStartsNoTaskForTheSendThatItTook(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var begun atomic.Int64
		link := &wire.Wire{Engine: eng}
		link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			if wire.Has(stmts, "checkpoint") {
				begun.Add(1)
			}
			return send()
		})
		f := open(t, link)
		j := newUniqueJob(t, f)
		j.send(1, 2)
		run(t, f)
		harness.AwaitEmptyInbox(t, f)
		time.Sleep(time.Second)
		j.Take(t, "1")
		if n := begun.Load(); n != 1 {
			t.Errorf("%d tasks have tried to store the checkpoint with which a unique job begins, want 1", n)
		}
	})
}

func TestUniqueLosesNothing(t *testing.T) {
	testkit.SlowConcurrent(t)
	// Each case begins while the job runs for the first of three sends.
	for name, c := range map[string]struct {
		first int
		then  func(t *testing.T, f *fleet.Fleet, j *uniqueJob, restart func())
		want  []string
	}{
		"retry":               {-1, func(*testing.T, *fleet.Fleet, *uniqueJob, func()) {}, []string{"-1", "-1"}},
		"send before a retry": {-1, func(_ *testing.T, _ *fleet.Fleet, j *uniqueJob, _ func()) { j.send(4, 5) }, []string{"-1", "-1", "4"}},
		"parking":             {-9, func(*testing.T, *fleet.Fleet, *uniqueJob, func()) {}, []string{"-9", "-9", "3"}},
		"replay": {-9, func(t *testing.T, f *fleet.Fleet, j *uniqueJob, _ func()) {
			harness.AwaitEmptyInbox(t, f)
			harness.Send(t, t.Context(), j.Method, "j", 4, fleet.Unique(), fleet.At(time.Now().Add(10*time.Second)))
			parked, err := f.Parked(t.Context(), 0, 0)
			must(t, err)
			must(t, f.Replay(t.Context(), parked[0].Seq))
		}, []string{"-9", "-9", "3", "-9", "-9", "4"}},
		"interruption": {1, func(_ *testing.T, _ *fleet.Fleet, j *uniqueJob, restart func()) { j.send(4); restart() }, []string{"1", "1", "4"}},
		"cancel": {1, func(t *testing.T, f *fleet.Fleet, j *uniqueJob, _ func()) {
			j.send(4)
			_, err := f.Cancel(t.Context(), "sync", "j").Await(t.Context())
			must(t, err)
			j.sendTogether(5, 6)
		}, []string{"1", "5"}},
		"terminate": {1, func(t *testing.T, f *fleet.Fleet, j *uniqueJob, _ func()) {
			must(t, f.Terminate(t.Context(), "j"))
			j.sendTogether(5, 6)
		}, []string{"1", "5"}},
	} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				f := open(t, eng, fleet.WithGrace(time.Millisecond))
				j := newUniqueJob(t, f, fleet.WithMaxAttempts(2), fleet.WithRetention(time.Second, time.Second))
				j.send(c.first, 2, 3)
				stop := run(t, f)
				j.awaitRuns(1)
				c.then(t, f, j, func() { stop(); run(t, f) })
				harness.AwaitEmptyInbox(t, f)
				j.Take(t, c.want...)
			})
		})
	}
}

func TestUniqueWithDelayAndOnce(t *testing.T) {
	testkit.Slow(t)
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, j := t.Context(), newUniqueJob(t, f.Fleet)
		again := harness.PlainJob(f.Fleet, "again", func(ctx context.Context, n int) error {
			return errors.Join(fleet.SendTo(ctx, j.Method, "j", n, fleet.Unique()), fleet.SendTo(ctx, j.Method, "j", n+1, fleet.Unique()))
		})
		for n := range 6 {
			harness.Send(t, ctx, j.Method, "j", n, fleet.Unique(), fleet.At(time.Now().Add(time.Minute)))
			f.Advance(25 * time.Second)
		}
		f.Advance(time.Hour)
		j.Take(t, "0", "3")
		harness.Send(t, ctx, j.Method, "j", 1, fleet.Unique(), fleet.At(time.Now().Add(time.Hour)))
		for range 2 {
			harness.Send(t, ctx, j.Method, "j", 2, fleet.Unique(), fleet.Once("key"))
			f.Advance(2 * time.Hour)
		}
		harness.Send(t, ctx, again, "a", 7)
		f.Wait()
		j.Take(t, "2", "1", "7")
	})
}

func TestUniqueIsNotTakenFromAPayload(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		runs := 0
		job := harness.PlainJob(f.Fleet, "job", func(context.Context, map[string]bool) error { runs++; return nil })
		harness.Send(t, t.Context(), job, "j", nil, fleet.Unique())
		harness.Send(t, t.Context(), job, "j", map[string]bool{"quorate_unique": true}, fleet.At(time.Now().Add(time.Minute)))
		if f.Advance(time.Hour); runs != 2 {
			t.Errorf("%d runs", runs)
		}
	})
}

func TestUniqueIsOnlyForJobs(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f, ctx := open(t, eng), t.Context()
		w := flow.Define(f, "w", func(*flow.Run, int) (int, error) { return 0, nil })
		_, workflow := w.Send(ctx, "x", 0, fleet.Unique()).Await(ctx)
		_, kind := f.Send(ctx, "unknown", "x", "paid", nil, fleet.Unique()).Await(ctx)
		_, call := newUniqueJob(t, f).Call(ctx, "x", 0, fleet.Unique()).Await(ctx)
		for i, err := range []error{workflow, kind, call} {
			if !errors.Is(err, store.ErrInvalid) {
				t.Errorf("%d: %v", i, err)
			}
		}
	})
}

// Processes come and go while senders change a number. In the end a run that began after the last change is stored.
func TestUniqueInManyProcesses(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		const ids, sends = 4, 30
		var changes, runs [ids]atomic.Int64
		start := func() (*fleet.Fleet, *fleet.Method[int, int64], func()) {
			f := open(t, eng, fleet.WithGrace(10*time.Millisecond), fleet.WithConcurrency(2))
			job := fleet.Job(f, "sync", func(ctx context.Context, id int) (int64, error) {
				runs[id].Add(1)
				seen, err := fleet.Memo(ctx, "read", func(context.Context, string) (int64, error) { return changes[id].Load(), nil })
				time.Sleep(500 * time.Millisecond)
				return seen, errors.Join(err, ctx.Err())
			})
			return f, job, run(t, f)
		}
		f, job, _ := start()
		var all sync.WaitGroup
		for id := range ids {
			all.Go(func() {
				random := rand.New(rand.NewPCG(1, uint64(id)))
				for range sends {
					time.Sleep(time.Duration(random.IntN(200)) * time.Millisecond)
					changes[id].Add(1)
					if _, err := job.Send(t.Context(), fmt.Sprint(id), id, fleet.Unique()).Await(t.Context()); err != nil {
						t.Error(err)
					}
				}
			})
		}
		for range 2 {
			_, _, stop := start()
			time.Sleep(1500 * time.Millisecond)
			stop()
		}
		all.Wait()
		harness.AwaitEmptyInbox(t, f)
		for id := range ids {
			if seen, _, err := job.Load(t.Context(), fmt.Sprint(id)); seen != sends || runs[id].Load() >= sends {
				t.Errorf("job %d has seen %d of %d changes in %d runs: %v", id, seen, sends, runs[id].Load(), err)
			}
		}
	})
}
