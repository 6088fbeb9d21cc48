//go:build extra

package control_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// defineSessions defines executions that expire a minute after they were opened.
func defineSessions(f *fleet.Fleet, expire func() error, opts ...fleet.Option) *fleet.Definition[none] {
	d := fleet.Define[none](f, "session", opts...)
	fleet.On(d, "open", func(_ context.Context, s *fleet.Step[none], _ none) error { s.After("expire", time.Minute); return nil })
	fleet.On(d, "close", func(_ context.Context, s *fleet.Step[none], _ none) error { s.Finish("closed"); return nil })
	fleet.OnTimer(d, "expire", func(_ context.Context, s *fleet.Step[none]) error { s.Finish("expired"); return expire() })
	return d
}

func unless(mended *atomic.Bool) func() error {
	return func() error {
		if mended.Load() {
			return nil
		}
		return errBroken
	}
}

func TestParkedTimerOfAnEarlierRunSparesTheNext(t *testing.T) {
	eachStop(t, ends, func(t *testing.T, f *fleettest.Fleet, stop func(string, string)) {
		var mended atomic.Bool
		d := defineSessions(f.Fleet, unless(&mended), fleet.WithReuse())
		fleet.On(d, "open for good", func(context.Context, *fleet.Step[none], none) error { return nil })
		f.Send("session", "a", "open", nil)
		f.Advance(2 * time.Minute)
		parked(t, f, 1)
		stop("session", "a")
		mended.Store(true)
		f.Send("session", "a", "open for good", nil)
		replayAll(t, f)
		if x := f.Execution("a"); x.Status != store.StatusRunning {
			t.Errorf("the next run has set no timer, but it is %s with the outcome %q", x.Status, x.Outcome)
		}
	})
}

// withBrokenCancel defines sessions whose OnCancel fails until mend is called.
func withBrokenCancel(f *fleettest.Fleet) (mend func()) {
	var mended atomic.Bool
	d := defineSessions(f.Fleet, func() error { return nil }, fleet.WithReuse())
	fleet.OnCancel(d, func(_ context.Context, s *fleet.Step[none]) error { s.Cancel("withdrawn"); return unless(&mended)() })
	return func() { mended.Store(true) }
}

func openIn(t *testing.T, f *fleettest.Fleet, d time.Duration) {
	t.Helper()
	_, err := f.Fleet.Send(t.Context(), "session", "a", "open", nil, in(d)).Await(t.Context())
	must(t, err)
	f.Advance(time.Second)
}

func TestParkedCancelOfAnEarlierRunSparesTheNext(t *testing.T) {
	for name, c := range map[string]struct {
		terminated bool
		delay      time.Duration // of the next run
	}{"terminated": {true, 0}, "closed": {false, 0}, "terminated, next queued": {true, 10 * time.Second}, "closed, next queued": {false, 10 * time.Second}} {
		t.Run(name, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				mend := withBrokenCancel(f)
				f.Send("session", "a", "open", nil)
				stops["cancel"](t, f, "session", "a")
				f.Advance(5 * time.Second)
				parked(t, f, 1)
				if c.terminated {
					must(t, f.Terminate(t.Context(), "a"))
				} else {
					f.Send("session", "a", "close", nil)
				}
				mend()
				openIn(t, f, c.delay)
				replayAll(t, f)
				f.Advance(10 * time.Second)
				if x := f.Execution("a"); x.Status != store.StatusRunning {
					t.Errorf("nobody has cancelled the next run, but it is %s with the outcome %q", x.Status, x.Outcome)
				}
			})
		})
	}
}

func TestParkedCancelOfAQueuedRunStillCounts(t *testing.T) {
	for name, c := range map[string]struct {
		reused bool
		wait   time.Duration // before the replay
	}{"first": {false, 0}, "reused": {true, 0}, "reused, begun since": {true, 20 * time.Second}} {
		t.Run(name, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				mend := withBrokenCancel(f)
				if c.reused {
					f.Send("session", "a", "close", nil)
				}
				openIn(t, f, 15*time.Second)
				stops["cancel"](t, f, "session", "a")
				f.Advance(time.Second + c.wait)
				parked(t, f, 1)
				mend()
				replayAll(t, f)
				f.Advance(20 * time.Second)
				if x := f.Execution("a"); x.Outcome != "withdrawn" {
					t.Errorf("the run is %s with the outcome %q", x.Status, x.Outcome)
				}
			})
		})
	}
}

func TestReplacedDebouncedRunIsNotReplayedAfterRetention(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var saved notes
		edited := fleet.Debounce(f.Fleet, "draft", time.Second, func(_ context.Context, last struct{ Text string }) error {
			if last.Text == "bad" {
				return errBroken
			}
			saved.add(last.Text)
			return nil
		}, fleet.WithRetention(time.Minute, time.Minute))
		for _, text := range []string{"bad", "good"} {
			send(t, f, edited, "a", struct{ Text string }{text})
			f.Advance(5 * time.Second)
		}
		saved.want(t, "good")
		awaitRemoval(t, f, "a")
		replayAll(t, f)
		f.Waiting("a")
		saved.want(t, "good")
	})
}

func TestParkedTimerOfAFinishedExecutionDoesNotFireAfterRetention(t *testing.T) {
	harness.Fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var mended atomic.Bool
		defineSessions(f.Fleet, unless(&mended), fleet.WithRetention(time.Minute, time.Minute))
		f.Send("session", "a", "open", nil)
		f.Advance(2 * time.Minute)
		f.Send("session", "a", "close", nil)
		awaitRemoval(t, f, "a")
		parked(t, f, 0) // or it would fire in a later execution at the id
		mended.Store(true)
		replayAll(t, f)
		if x, err := f.Store().Sync().Load(t.Context(), "a"); err == nil {
			t.Errorf("the closed session is back, %s with the outcome %q", x.Status, x.Outcome)
		}
	})
}

// Once the id is free, a replay of the request would cancel another execution.
func TestRetentionWaitsForAParkedCancel(t *testing.T) {
	harness.Fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		d := defineSessions(f.Fleet, func() error { return nil }, fleet.WithRetention(time.Minute, time.Minute))
		fleet.OnCancel(d, func(context.Context, *fleet.Step[none]) error { return errBroken })
		f.Send("session", "a", "open", nil)
		stops["cancel"](t, f, "session", "a")
		f.Advance(5 * time.Second)
		f.Send("session", "a", "close", nil)
		time.Sleep(5 * time.Minute)
		parked(t, f, 1)
		f.Execution("a") // is still there
		replayAll(t, f)
		awaitRemoval(t, f, "a")
	})
}

// The retention of release 0.3 leaves such a timer.
func TestParkedTimerWithoutAnExecutionIsNotReplayed(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var mended atomic.Bool
		defineSessions(f.Fleet, unless(&mended))
		f.Send("session", "a", "open", nil)
		f.Advance(2 * time.Minute)
		f.Send("session", "a", "close", nil)
		parked(t, f, 1)
		_, err := f.Store().Sync().Engine().Exec(t.Context(), []engine.Statement{{SQL: `DELETE FROM executions WHERE id='a'`}})
		must(t, err)
		mended.Store(true)
		replayAll(t, f)
		if x, err := f.Store().Sync().Load(t.Context(), "a"); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("the closed session is back: %+v, %v", x, err)
		}
	})
}

func awaitRemoval(t *testing.T, f *fleettest.Fleet, id string) {
	t.Helper()
	for range 30 {
		time.Sleep(30 * time.Second)
		if _, err := f.Store().Sync().Load(t.Context(), id); errors.Is(err, store.ErrNotFound) {
			return
		}
	}
	t.Fatal("retention has not removed the execution")
}

func TestMessageForAStoppedRunDoesNotReachTheNext(t *testing.T) {
	eachStop(t, anyWay, func(t *testing.T, f *fleettest.Fleet, stop func(string, string)) {
		const approval = flow.Message[string]("approval")
		var paid notes
		expense := flow.Define(f.Fleet, "expense", func(r *flow.Run, what string) (none, error) {
			by, err := flow.Receive(r, approval, time.Hour)
			if err != nil {
				return none{}, err
			}
			return flow.Do(r, "pay", func(context.Context, string) (none, error) { paid.add(what + " " + by); return none{}, nil })
		}, fleet.WithReuse())
		send(t, f, expense, "a", "pen", in(time.Hour))
		_, err := flow.Send(t.Context(), expense, "a", approval, "approves the pen").Await(t.Context())
		must(t, err)
		f.Advance(time.Second)
		stop("expense", "a")
		send(t, f, expense, "a", "car")
		f.Waiting("a")
		paid.want(t)
	})
}

// Replay wakes the owner first. If it is slow after that, the timer may be parked and its run over.
func TestSlowReplayOfAFailingTimerBeginsNoRun(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, link := t.Context(), &wire.Wire{Engine: eng}
		worker, operator := harness.Open(t, eng), harness.Open(t, link)
		var calls atomic.Int32
		defineSessions(worker, func() error {
			if calls.Add(1) == 1 {
				return fleet.Again(time.Hour)
			} else if calls.Load() == 2 {
				return errBroken
			}
			return nil
		}, fleet.WithReuse())
		harness.Run(t, worker)
		_, err := worker.Send(ctx, "session", "a", "open", nil).Await(ctx)
		must(t, err)
		time.Sleep(2 * time.Minute)
		waiting, err := worker.Store().Sync().Inbox(ctx, store.InboxQuery{})
		if must(t, err); len(waiting) != 1 {
			t.Fatalf("waiting: %v", waiting)
		}
		_, err = worker.Send(ctx, "session", "a", "close", nil).Await(ctx)
		must(t, err)
		time.Sleep(5 * time.Second)
		link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			link.OnWrite(nil)
			defer time.Sleep(2 * time.Second) // the response is late
			return send()
		})
		must(t, operator.Replay(ctx, waiting[0].Seq))
		time.Sleep(5 * time.Second)
		x, err := worker.Store().Sync().Load(ctx, "a")
		if must(t, err); x.Outcome != "closed" {
			t.Errorf("the closed session is %s with the outcome %q, after %d calls of its timer", x.Status, x.Outcome, calls.Load())
		}
	})
}

func TestParkedEventOfAStoppedRunSparesTheNext(t *testing.T) {
	eachStop(t, ends, func(t *testing.T, f *fleettest.Fleet, stop func(string, string)) {
		var mended atomic.Bool
		d := defineSessions(f.Fleet, func() error { return nil }, fleet.WithReuse())
		fleet.On(d, "ban", func(_ context.Context, s *fleet.Step[none], _ none) error {
			s.Finish("banned")
			return unless(&mended)()
		})
		f.Send("session", "a", "open", nil)
		f.Send("session", "a", "ban", nil)
		parked(t, f, 1)
		stop("session", "a")
		mended.Store(true)
		f.Send("session", "a", "open", nil)
		replayAll(t, f)
		if x := f.Execution("a"); x.Status != store.StatusRunning {
			t.Errorf("the next run is %s with the outcome %q", x.Status, x.Outcome)
		}
	})
}
