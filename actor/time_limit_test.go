package actor

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

// onePerSecond returns a store whose database takes a second for each operation.
func onePerSecond(t *testing.T, limit time.Duration, opts ...Option) (*Store, *fakeEngine) {
	f := newFake(t)
	s := openWithLimit(t, f, limit, append(opts, WithMaxBatch(1))...)
	f.setScript(func(ctx context.Context, _ *request) error { return spend(ctx, time.Second, engine.NotApplied) })
	return s, f
}

func saveMany(ctx context.Context, s *Store, n int) []*CommitFuture {
	var futures []*CommitFuture
	for _, id := range ids("many", n) {
		futures = append(futures, s.Save(ctx, execution(id)))
	}
	return futures
}

func wantElapsed(t *testing.T, start time.Time, want time.Duration) {
	t.Helper()
	if got := time.Since(start); (got - want).Abs() > 1500*time.Millisecond {
		t.Errorf("ended after %v, want about %v", got, want)
	}
}

func TestLongQueueIsLoggedOnceAMinute(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		var log testkit.Buffer
		s, _ := onePerSecond(t, 0, WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
		if _, err := AwaitAll(t.Context(), saveMany(t.Context(), s, 100)...); err != nil {
			t.Error(err)
		}
		for _, want := range []string{"WARN", "WithMaxPending", "Try", "length=", "delay="} {
			if strings.Count(log.String(), want) != 2 {
				t.Errorf("want %q twice in:\n%s", want, log.String())
			}
		}
	})
}

func TestOutageIsNotLoggedAsALongQueue(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		var log testkit.Buffer
		f, g := held(t)
		s := openWithLimit(t, f, 0, WithMaxBatch(1), WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
		time.AfterFunc(20*time.Second, g.open)
		if _, err := AwaitAll(t.Context(), saveMany(t.Context(), s, 5)...); err != nil || log.String() != "" {
			t.Errorf("error %v, log %q", err, log.String())
		}
	})
}

// The limit equals the default, so only the fact that it was chosen makes it strict.
func TestChosenLimitIncludesTheQueue(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s, _ := onePerSecond(t, defaultLimit)
		start := time.Now()
		futures := saveMany(t.Context(), s, 50)
		err := wantErr(t, futures[49], store.ErrUnavailable, engine.ErrNotApplied, context.DeadlineExceeded)
		wantElapsed(t, start, defaultLimit)
		if text := fmt.Sprint(err); strings.Contains(text, "unavailable") || !strings.Contains(text, "WithMaxPending") {
			t.Errorf("the error does not blame the queue: %v", err)
		}
	})
}

func TestLimitReturnsWhenTheCallerLeaves(t *testing.T) {
	for _, leaves := range []time.Duration{10 * time.Second, 45 * time.Second} {
		faketime.Test(t, func(t *testing.T) {
			s, _ := onePerSecond(t, 0)
			start := time.Now()
			saveMany(t.Context(), s, 60)
			ctx, cancel := context.WithCancel(t.Context())
			time.AfterFunc(leaves, cancel)
			abandoned := s.Save(ctx, execution("a"))
			wanted := s.Save(t.Context(), execution("a"))
			wantErr(t, abandoned, store.ErrUnavailable, engine.ErrNotApplied)
			wantElapsed(t, start, max(leaves, defaultLimit))
			await(t, wanted)
		})
	}
}

func TestWritesOfOneKeyOutlastTheLimit(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s, _ := onePerSecond(t, 0)
		last := s.Save(t.Context(), execution("a"))
		for range 99 {
			last = s.Save(t.Context(), last.Next())
		}
		if version := await(t, last).Version; version != 100 {
			t.Errorf("version %d", version)
		}
	})
}

func TestWritesBehindALockedRowKeepTheirLimit(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s := openWithLimit(t, f, 0)
		f.setScript(func(_ context.Context, r *request) error {
			if slices.Contains(r.ids, "locked") {
				pass(100 * time.Millisecond)
				return &engine.Error{Op: "exec", Outcome: engine.NotApplied, Reason: engine.ErrLocked}
			}
			return nil
		})
		var callers sync.WaitGroup
		for _, id := range ids("free", 40) {
			callers.Go(func() {
				start := time.Now()
				err := wantErr(t, s.Save(t.Context(), execution("locked")), engine.ErrNotApplied)
				wantElapsed(t, start, defaultLimit)
				if strings.Contains(fmt.Sprint(err), "WithMaxPending") {
					t.Errorf("the error blames the queue: %v", err)
				}
			})
			pass(2 * time.Second)
			create(t, s, id)
		}
		callers.Wait()
	})
}

// The parts of a batch that was held up wait for their turn in the engine instead of in the queue.
func TestPartsOfABatchOutlastTheLimit(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s := openWithLimit(t, f, 0)
		turn := make(chan struct{}, 1)
		f.setScript(func(ctx context.Context, r *request) error {
			if stage, _ := heldup.Of(ctx); stage.State == heldup.First && len(r.ids) > 1 {
				return &engine.Error{Op: "exec", Outcome: engine.NotApplied, Reason: engine.ErrLocked}
			}
			select {
			case turn <- struct{}{}:
				defer func() { <-turn }()
			case <-ctx.Done():
			}
			return spend(ctx, 4*time.Second, engine.NotApplied)
		})
		if _, err := AwaitAll(t.Context(), saveMany(t.Context(), s, 17)...); err != nil {
			t.Error(err)
		}
	})
}

// reachableEngine reports that requests get through to the database.
type reachableEngine struct{ *fakeEngine }

func (reachableEngine) Trouble() error { return nil }

func TestRequestToAClusterOutlastsItsOldestWrite(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		f.traits.Replicated = true
		s := openWithLimit(t, reachableEngine{f}, 10*time.Second)
		f.setScript(func(ctx context.Context, _ *request) error { return spend(ctx, 6*time.Second, engine.Unknown) })
		start := time.Now()
		s.Save(t.Context(), execution("first"))
		old := s.Save(t.Context(), execution("old"))
		pass(5 * time.Second)
		young := s.Save(t.Context(), execution("young"))
		wantErr(t, old, store.ErrOutcomeUnknown)
		wantElapsed(t, start, 10*time.Second)
		await(t, young)
		if n := f.count("commit"); n != 2 {
			t.Errorf("%d requests, want 2", n)
		}
	})
}

// distantEngine takes 200 ms for a write, and accepts none before upAt.
type distantEngine struct {
	engine.Engine
	upAt          time.Time
	ifInterrupted engine.Outcome
}

func (e *distantEngine) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if err := spend(ctx, time.Until(e.upAt), engine.NotApplied); err != nil {
		return nil, err
	}
	if err := spend(ctx, 200*time.Millisecond, e.ifInterrupted); err != nil {
		return nil, err
	}
	return e.Engine.Exec(context.WithoutCancel(ctx), stmts)
}

func TestLogRecoversFromALongOutage(t *testing.T) {
	testkit.Slow(t)
	for _, outcome := range []engine.Outcome{engine.Unknown, engine.NotApplied} {
		faketime.Test(t, func(t *testing.T) {
			eng := &distantEngine{Engine: newFake(t).db, ifInterrupted: outcome}
			ws, err := workspace.New(t.Context(), eng)
			if err != nil {
				t.Fatal(err)
			}
			defer ws.Close()
			l, err := NewLog(ws, quiet)
			if err != nil {
				t.Fatal(err)
			}
			defer closeLog(t, l)
			eng.upAt = time.Now().Add(40 * time.Second)
			var futures []*AppendFuture
			for _, id := range ids("entry", 4500) {
				futures = append(futures, l.Append(t.Context(), logRef, logEntry(id)))
				pass(10 * time.Millisecond)
			}
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			if _, err := AwaitAll(ctx, futures[2000:]...); err != nil {
				t.Errorf("%v: %.300v", outcome, err)
			}
		})
	}
}

func TestSharedReadIsWantedUntilItsLastCallerLeaves(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		c := newSlowCluster(t, 100)
		s := openWithLimit(t, c, 0)
		var callers sync.WaitGroup
		callers.Go(func() {
			pass(3 * time.Second)
			hasty, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
			defer cancel()
			patient, cancel := context.WithTimeout(t.Context(), 3*time.Second)
			defer cancel()
			s.Load(hasty, "shared")
			wantErr(t, s.Load(patient, "shared"), store.ErrNotFound)
		})
		newTraffic(t, c, s, 0).offer(3, 8*time.Second, time.Second, (*traffic).load)
		callers.Wait()
	})
}

// A send that has waited for longer than tokens are kept is still stored once if its request is repeated.
func TestOldSendIsStoredOnce(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s := openWithLimit(t, f, 0, WithMaxBatch(1))
		send := store.Send{DefinitionID: "order", ExecutionID: "a", Event: store.Event{ID: "once", Kind: "event"}}
		var wasLost atomic.Bool
		f.setScript(func(ctx context.Context, r *request) error {
			if r.kinds["commit"] > 0 {
				return spend(ctx, 20*time.Second, engine.NotApplied)
			}
			if r.kinds["send"] == 0 || wasLost.Swap(true) {
				return nil
			}
			_, applyErr := r.apply()
			_, prepareErr := s.Sync().PrepareSend(send) // This starts the cleanup of old tokens.
			pass(20 * time.Second)
			if err := errors.Join(applyErr, prepareErr); err != nil {
				t.Error(err)
			}
			return &engine.Error{Op: "exec", Outcome: engine.Unknown}
		})
		saveMany(t.Context(), s, 45)
		await(t, s.Send(t.Context(), send))
		if stored := await(t, s.Inbox(t.Context(), store.InboxQuery{})); len(stored) != 1 || !wasLost.Load() {
			t.Errorf("%d events stored; an answer was lost: %v", len(stored), wasLost.Load())
		}
	})
}

func TestReplyDoesNotOutwaitItsExpiry(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s, _ := onePerSecond(t, 0)
		start := time.Now()
		others := saveMany(t.Context(), s, 310)
		reply := store.Reply{CallID: "call", Expires: start.Add(10 * time.Minute)}
		c := &store.Commit{Execution: execution("a"), Replies: []store.Reply{reply}}
		wantErr(t, s.Commit(t.Context(), c), store.ErrUnavailable, engine.ErrNotApplied)
		wantElapsed(t, start, 5*time.Minute+time.Second)
		await(t, others[len(others)-1])
	})
}

// markEvent returns an update that needs a commit of its own.
func markEvent(event string) func(*store.Commit) error {
	return func(c *store.Commit) error {
		c.ProcessedEvent = event
		return nil
	}
}

func TestUpdatesOutlastTheLimitInQueuesThatMove(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s, _ := onePerSecond(t, 0)
		create(t, s, "a")
		saveMany(t.Context(), s, 120)
		for _, id := range ids("absent", 50) {
			s.Load(t.Context(), id)
		}
		start := time.Now()
		var updates []*UpdateFuture
		for _, event := range ids("event", 40) {
			updates = append(updates, s.Update(t.Context(), "a", markEvent(event)))
		}
		ctx, cancel := context.WithCancel(t.Context())
		abandoned := s.Update(ctx, "a", markEvent("abandoned"))
		cancel()
		wantErr(t, abandoned, engine.ErrNotApplied)
		wantElapsed(t, start, defaultLimit)
		if _, err := AwaitAll(t.Context(), updates...); err != nil {
			t.Errorf("%.300v", err)
		}
	})
}

func TestOutageEndsUpdatesThatHaveWaitedForLong(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s, f := onePerSecond(t, 0)
		create(t, s, "a")
		saveMany(t.Context(), s, 120)
		first := s.Update(t.Context(), "a", markEvent("first"))
		second := s.Update(t.Context(), "a", markEvent("second"))
		pass(50 * time.Second)
		synctest.Wait()
		f.setScript(newGate().hold)
		start := time.Now()
		wantErr(t, first, store.ErrUnavailable, engine.ErrNotApplied)
		wantErr(t, second, store.ErrUnavailable, engine.ErrNotApplied)
		wantElapsed(t, start, defaultLimit)
	})
}
