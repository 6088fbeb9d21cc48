package flow_test

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

const abort = flow.Message[string]("abort")

// taking returns a step that takes a while.
func (s *service) taking(d time.Duration) func(context.Context, string) (string, error) {
	return func(ctx context.Context, key string) (string, error) {
		name, _ := s.do(ctx, key)
		retry.Sleep(ctx, d)
		return name, ctx.Err()
	}
}

// sendAbort is for steps too.
func sendAbort(t *testing.T, f *fleet.Fleet, id string, opts ...fleet.SendOption) {
	w := fleet.NewMethod[string, string](f, "w", fleet.Start)
	if _, err := flow.Send(t.Context(), w, id, abort, "stop", opts...).Await(t.Context()); err != nil {
		t.Error(err)
	}
}

func TestEventsReachARunWhileAStepExecutes(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		job := fleet.Job(f.Fleet, "job", func(context.Context, string) (string, error) { time.Sleep(2 * time.Second); return "", nil })
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			long := flow.Go(r, "long", s.taking(20*time.Second))
			var rival flow.Awaitable = flow.Expect(r, abort)
			switch r.ID() {
			case "child":
				rival = flow.Spawn(r, "child", job, "")
			case "deadline":
				rival = flow.After(r, "deadline", 2*time.Second)
			case "timeout":
				if _, err := flow.Receive(r, note, 2*time.Second); !errors.Is(err, flow.ErrTimeout) {
					return "", err
				}
				rival = flow.After(r, "at once", 0)
			}
			winner, err := flow.First(r, "race", long, flow.Expect(r, note), rival)
			return fmt.Sprint(winner), err
		})
		f.Wait()
		for _, id := range []string{"message", "delayed message", "child", "deadline", "timeout"} {
			began := time.Now()
			switch startRun(t, w, id, ""); id {
			case "message":
				time.Sleep(2 * time.Second)
				sendAbort(t, f.Fleet, id)
			case "delayed message":
				sendAbort(t, f.Fleet, id, fleet.At(time.Now().Add(2*time.Second)))
			}
			if wantResult(t, w, id, "2"); time.Since(began) > 15*time.Second {
				t.Errorf("%s: the run has waited for its step", id)
			}
		}
		until(t, "an empty inbox", func() bool { return count(t, f.Fleet, "quorate_inbox") == 0 })
	})
}

func TestMessageStopsALoopOfSteps(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			for stop := flow.Expect(r, abort); ; {
				if winner, err := flow.First(r, "race", stop, flow.Go(r, "work", s.taking(500*time.Millisecond))); winner <= 0 {
					return "stopped", err
				}
			}
		})
		f.Wait()
		startRun(t, w, "x", "")
		time.Sleep(700 * time.Millisecond)
		sendAbort(t, f.Fleet, "x")
		wantResult(t, w, "x", "stopped")
		s.want(t, "work work#2")
	})
}

// The process has not heard of the message when the step ends.
func TestMessageThatWasStoredBeforeAStepEndedWins(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var s service
		outside := open(t, eng)
		// A wire carries no notifications, so the process hears late of what others send.
		_, w, _ := deploy(t, &wire.Wire{Engine: eng}, func(r *flow.Run, _ string) (string, error) {
			send := func(context.Context, string) (string, error) { sendAbort(t, outside, r.ID()); return "", nil }
			var rival flow.Awaitable
			switch r.ID() {
			case "awaited before":
				step := flow.Go(r, "send", send)
				_, _ = step.Await()
				rival = step
			case "sleep":
				nap := flow.After(r, "nap", time.Minute)
				flow.Go(r, "send", func(ctx context.Context, key string) (string, error) {
					defer time.Sleep(time.Minute + time.Second)
					return send(ctx, key)
				}, fleet.WithTimeout(time.Hour))
				_, _ = nap.Await()
				rival = nap
			case "after the step":
				step := flow.Go(r, "step", s.do)
				_, _ = step.Await()
				_, _ = flow.Do(r, "send", func(ctx context.Context, key string) (string, error) {
					time.Sleep(time.Millisecond)
					return send(ctx, key)
				})
				rival = step
			default:
				rival = flow.Go(r, "send", send)
			}
			rivals := []flow.Awaitable{rival, flow.Expect(r, abort)}
			if r.ID() == "beside another" {
				rivals = append(rivals, flow.Go(r, "other", s.hang))
			}
			winner, err := flow.First(r, "race", rivals...)
			return fmt.Sprint(winner), err
		})
		for id, want := range map[string]string{"raced": "1", "awaited before": "1", "beside another": "1", "sleep": "1", "after the step": "0"} {
			startRun(t, w, id, "")
			wantResult(t, w, id, want)
		}
	})
}

// More events of the workflow were stored before the message than one request goes through.
func TestMessageWinsBehindABacklog(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		// A wire carries no notifications, so the process hears late of what others send.
		outside, deaf := open(t, eng), &wire.Wire{Engine: eng}
		f, w, _ := deploy(t, deaf, func(r *flow.Run, _ string) (string, error) {
			rivals := []flow.Awaitable{flow.Go(r, "send", func(context.Context, string) (string, error) {
				_, err := eng.Exec(t.Context(), []engine.Statement{{SQL: `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM n WHERE i<1100)` +
					` INSERT INTO quorate_inbox(definition_id,execution_id,slot,event) SELECT 'w','other',0,event FROM n,(SELECT event FROM quorate_inbox LIMIT 1)`}})
				sendAbort(t, outside, r.ID())
				return "", err
			}), flow.Expect(r, abort)}
			if r.ID() == "beside another" {
				rivals = append(rivals, flow.Go(r, "other", s.hang))
			}
			winner, err := flow.First(r, "race", rivals...)
			return fmt.Sprint(winner), err
		})
		for _, id := range []string{"alone", "beside another"} {
			startRun(t, w, id, "")
			wantResult(t, w, id, "1")
		}
		if n := count(t, f, "quorate_inbox WHERE execution_id='other'"); n != 2200 {
			t.Errorf("the backlog has %d events", n)
		}
	})
}

// Its events go to the mailbox of another process.
func TestMessageReachesATurnThatWasHandedOver(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		code := func(r *flow.Run, _ string) (string, error) {
			winner, err := flow.First(r, "race", flow.Go(r, "long", s.taking(time.Hour), fleet.WithTimeout(2*time.Hour)), flow.Expect(r, abort))
			return fmt.Sprint(winner), err
		}
		f, w, _ := deploy(t, eng, code)
		const runs = 8
		for i := range runs {
			startRun(t, w, fmt.Sprint(i), "")
		}
		until(t, "all steps", func() bool { return len(s.calls()) == runs })
		deploy(t, eng, code)
		until(t, "a handover", func() bool { return count(t, f, "quorate_inbox WHERE due=2") > 0 })
		for i := range runs {
			sendAbort(t, f, fmt.Sprint(i))
			wantResult(t, w, fmt.Sprint(i), "1")
		}
		until(t, "an empty inbox", func() bool { return count(t, f, "quorate_inbox") == 0 })
		if len(s.calls()) != runs {
			t.Error(s.calls())
		}
	})
}

func TestEventsOfTheSameTimeKeepTheirOrder(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		child := flow.Define(f.Fleet, "child", func(r *flow.Run, _ string) (string, error) { return flow.Expect(r, note).Await() })
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			a, b := flow.Spawn(r, "a", child, ""), flow.Spawn(r, "b", child, "")
			_ = flow.Sleep(r, "nap", time.Minute)
			messages, _ := flow.First(r, "messages", flow.Expect(r, note), flow.Expect(r, abort))
			children, err := flow.First(r, "children", a, b)
			return fmt.Sprint(messages, children), err
		}, fleet.WithStraysDropped())
		startRun(t, w, "x", "")
		f.Wait()
		journal := journalOfRun(t, f.Fleet, "x")
		sendAbort(t, f.Fleet, "x")
		sendNote(t, w, "x", "")
		must(t, errors.Join(f.Terminate(t.Context(), journal["b"].Child), f.Terminate(t.Context(), journal["a"].Child)))
		f.Advance(2 * time.Minute)
		wantResult(t, w, "x", "1 1")
	})
}

func TestStartDuringTheLastStepJoins(t *testing.T) {
	for _, opt := range []fleet.Option{fleet.WithReuse(), nil} {
		everywhere(t, func(t *testing.T, eng engine.Engine) {
			var s service
			f := open(t, eng)
			w := flow.Define(f, "w", func(r *flow.Run, in string) (string, error) {
				_, err := flow.Do(r, "charge", s.taking(10*time.Second))
				return in, err
			}, opt)
			run(t, f)
			startRun(t, w, "x", "first")
			until(t, "the step", func() bool { return len(s.calls()) > 0 })
			startRun(t, w, "x", "second")
			if got, err := w.Call(t.Context(), "x", "third").Await(t.Context()); got != "first" {
				t.Errorf("%q, %v", got, err)
			}
			until(t, "an empty inbox", func() bool { return count(t, f, "quorate_inbox") == 0 })
			s.want(t, "charge")
		})
	}
}

func TestStartsThatAreForTheNextRun(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, in string) (string, error) {
			_, err := flow.Do(r, in, s.taking(2*time.Second))
			return in, err
		}, fleet.WithReuse())
		f.Wait()
		startRun(t, w, "x", "cancelled")
		time.Sleep(time.Second)
		cancelRun(t, f.Fleet, "x")
		startRun(t, w, "x", "corrected")
		_, err := w.Send(t.Context(), "x", "delayed", fleet.At(time.Now().Add(time.Minute))).Await(t.Context())
		must(t, err)
		f.Advance(2 * time.Minute)
		startRun(t, w, "x", "after")
		f.Wait()
		s.want(t, "cancelled corrected delayed after")
	})
}

func TestOnlyRacesWithEventsAskForThem(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		var asked atomic.Int32
		deaf := &wire.Wire{Engine: eng}
		deaf.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			if wire.Has(stmts, "later events") || wire.Has(stmts, "find event") {
				asked.Add(1)
			}
			return send()
		})
		deploy(t, deaf, func(r *flow.Run, _ string) (string, error) {
			for range 5 {
				_, _ = flow.Do(r, "a", s.taking(time.Second))
				_, _ = flow.First(r, "b", flow.Go(r, "c", s.do), flow.After(r, "d", time.Hour))
				if r.ID() == "races" {
					_, _ = flow.First(r, "e", flow.Go(r, "f", s.taking(3*time.Second)), flow.Expect(r, abort))
				}
			}
			return "", nil
		})
		w := fleet.NewMethod[string, string](open(t, eng), "w", fleet.Start)
		for id, want := range map[string]int32{"plain": 0, "races": 1 + 5} {
			asked.Store(0)
			_, err := actor.AwaitAll(t.Context(), w.Call(t.Context(), id, ""))
			if must(t, err); asked.Load() != want {
				t.Errorf("%s: %d reads, want %d", id, asked.Load(), want)
			}
		}
	})
}
