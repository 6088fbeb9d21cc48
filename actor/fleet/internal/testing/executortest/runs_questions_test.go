//go:build extra

package executortest

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// desk answers calls after a fragile step, until there has been none for 10 seconds, and returns their inputs.
func (w *world) desk(f *fleet.Fleet, pause time.Duration, opts ...fleet.Option) (m, ask *workflow) {
	ask = flow.Question[string, string](f, "w", "ask")
	return flow.Define(f, "w", func(r *flow.Run, all string) (string, error) {
		for {
			if err := w.fragile(r, fleet.WithRetryPause(pause)); err != nil {
				return "", err
			}
			s, err := flow.Answer(r, ask, 10*sec, accept)
			if errors.Is(err, flow.ErrTimeout) {
				return all, nil
			} else if err != nil {
				return "", err
			}
			if all += s; len(all)%3 == 0 {
				return "", r.ContinueAsNew(all)
			}
		}
	}, opts...), ask
}

func (w *world) callEach(ask *workflow, inputs string, gap time.Duration) {
	for _, s := range inputs {
		ask.Call(w.ctx, "x", string(s))
		time.Sleep(gap)
	}
}

func TestHeldCallsKeepOrder(t *testing.T) {
	testkit.Slow(t)
	for _, disturbance := range []string{"none", "mend", "deployment", "second process", "suspension", "pause"} {
		t.Run(disturbance, func(t *testing.T) {
			try(t, func(w *world) {
				m, ask := w.desk(w.f, 3*sec)
				next := w.open()
				_, remote := w.desk(next, 3*sec)
				stop := w.run(w.f)
				w.sent(m.Send(w.ctx, "x", ""))
				w.callEach(ask, "ab", 700*ms)
				w.callEach(remote, "cde", 700*ms)
				switch disturbance {
				case "mend":
					w.again(fleet.ActionMend, "x")
				case "deployment":
					stop()
					w.callEach(remote, "f", 20*sec)
					w.run(next)
				case "second process":
					w.run(next)
				case "suspension":
					w.must(w.f.Suspend(w.ctx, "x"))
					w.callEach(remote, "f", 20*sec)
					w.fixed.Store(true)
					w.must(w.f.Resume(w.ctx, "x"))
				case "pause":
					w.must(w.f.Pause(w.ctx, "w"))
					w.callEach(remote, "f", 20*sec)
					w.must(w.f.Unpause(w.ctx, "w"))
				}
				if disturbance == "none" || disturbance == "mend" || disturbance == "second process" {
					w.callEach(remote, "f", 5*ms)
				}
				w.fixed.Store(true)
				w.callEach(ask, "ghi", 400*ms)
				w.want("order", w.result(m, "x"), "abcdefghi")
			})
		})
	}
}

func TestDelayedCallKeepsItsPlaceThroughMend(t *testing.T) {
	try(t, func(w *world) {
		m, ask := w.desk(w.f, time.Hour)
		w.run(w.f)
		w.sent(m.Send(w.ctx, "x", ""))
		ask.Call(w.ctx, "x", "b", fleet.At(time.Now().Add(5*sec)))
		time.Sleep(sec)
		w.callEach(ask, "a", 8*sec)
		w.again(fleet.ActionMend, "x")
		w.want("order", w.result(m, "x"), "ab")
	})
}

func TestHeldCallHearsOfEnd(t *testing.T) {
	for _, end := range []string{"cancel", "terminate", "erase"} {
		t.Run(end, func(t *testing.T) {
			try(t, func(w *world) {
				m, ask := w.desk(w.f, time.Hour, fleet.WithReuse())
				w.run(w.f)
				w.sent(m.Send(w.ctx, "x", ""))
				call := ask.Call(w.ctx, "x", "a")
				time.Sleep(2 * sec)
				switch end {
				case "cancel":
					w.sent(w.f.Cancel(w.ctx, "w", "x"))
				case "terminate":
					w.must(w.f.Terminate(w.ctx, "x"))
				default:
					_, err := w.f.Erase(w.ctx, "x")
					w.must(err)
				}
				w.fixed.Store(true)
				time.Sleep(sec)
				w.sent(m.Send(w.ctx, "x", "N"))
				ctx, cancel := context.WithTimeout(w.ctx, 2*time.Minute)
				defer cancel()
				if _, err := call.Await(ctx); err == nil || ctx.Err() != nil {
					w.Errorf("the call: %v", err)
				}
				w.want("the next run", w.result(m, "x"), "N")
			})
		})
	}
}

func TestHeldCallIsWithdrawnBeforeCompensation(t *testing.T) {
	try(t, func(w *world) {
		m, ask := w.desk(w.f, time.Hour)
		caller := flow.Define(w.f, "caller", func(r *flow.Run, _ string) (string, error) {
			r.Undo("ask", func(context.Context, string) error { w.did.add("undo"); return nil })
			return flow.Call(r, "ask", ask, "x", "a").Await()
		})
		w.run(w.f)
		w.sent(m.Send(w.ctx, "x", ""))
		w.sent(caller.Send(w.ctx, "c", ""))
		time.Sleep(sec)
		w.callEach(ask, "b", sec)
		w.sent(w.f.Cancel(w.ctx, "caller", "c"))
		time.Sleep(3 * sec)
		w.want("compensations", &w.did, "undo")
		w.again(fleet.ActionMend, "x")
		w.want("answers", w.result(m, "x"), "b")
	})
}

func TestHeldCallWithKeyIsAnsweredOnce(t *testing.T) {
	try(t, func(w *world) {
		m, ask := w.desk(w.f, 3*sec)
		w.run(w.f)
		w.sent(m.Send(w.ctx, "x", ""))
		var calls []*fleet.CallFuture[string]
		for range 4 {
			calls = append(calls, ask.Call(w.ctx, "x", "a", fleet.Once("k")))
			time.Sleep(2 * sec)
		}
		w.fixed.Store(true)
		for _, c := range calls {
			w.want("reply", w.reply(c), "ok a")
		}
		w.want("answers", w.result(m, "x"), "a")
	})
}

func TestCallsOfNewQuestionKeepOrderThroughRollout(t *testing.T) {
	for _, gap := range []time.Duration{100 * ms, 4 * sec} {
		t.Run(gap.String(), func(t *testing.T) {
			try(t, func(w *world) {
				m := flow.Define(w.f, "w", func(r *flow.Run, _ string) (string, error) {
					return "old", w.fragile(r, fleet.WithRetryPause(time.Hour))
				})
				next := w.open()
				_, ask := w.desk(next, time.Hour)
				stop := w.run(w.f)
				w.sent(m.Send(w.ctx, "x", ""))
				w.callEach(ask, "abcde", gap)
				time.Sleep(5 * sec)
				stop()
				w.run(next)
				time.Sleep(20 * sec)
				w.again(fleet.ActionMend, "x")
				w.want("order", w.result(m, "x"), "abcde")
			})
		})
	}
}

// The call is sent before the timeout, while only old code runs. That ends the run, and the caller has to be told.
func TestCallOfNewQuestionHearsOfEnd(t *testing.T) {
	for _, rollout := range []bool{false, true} {
		t.Run(map[bool]string{false: "new code only", true: "rollout"}[rollout], func(t *testing.T) {
			try(t, func(w *world) {
				define := func(f *fleet.Fleet, isNew bool) (m, ask *workflow) {
					known := flow.Question[string, string](f, "w", "known")
					if isNew {
						ask = flow.Question[string, string](f, "w", "ask")
					}
					return flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
						if _, err := flow.Receive(r, note, time.Hour); err != nil {
							return "", err
						}
						if isNew {
							return flow.Answer(r, ask, 5*sec, accept)
						}
						return flow.Answer(r, known, 5*sec, accept)
					}), ask
				}
				m, _ := define(w.f, !rollout)
				next := w.open()
				_, ask := define(next, true)
				stop := w.run(w.f)
				w.sent(m.Send(w.ctx, "x", ""))
				w.sent(flow.Send(w.ctx, m, "x", note, "go"))
				call := ask.Call(w.ctx, "x", "a")
				time.Sleep(20 * sec)
				stop()
				w.run(next)
				w.want("reply", w.reply(call), map[bool]string{false: "ok a", true: "too_late"}[rollout])
			})
		})
	}
}

func TestCallDuringFinallyBeforeNextRound(t *testing.T) {
	try(t, func(w *world) {
		ask := flow.Question[string, string](w.f, "w", "ask")
		m := flow.Define(w.f, "w", func(r *flow.Run, all string) (string, error) {
			r.Finally("unlock", func(context.Context, string) error {
				if !w.fixed.Load() {
					return errDown
				}
				return nil
			}, fleet.WithRetryPause(2*sec))
			s, err := flow.Answer(r, ask, 10*sec, accept)
			if err != nil {
				return all, nil
			}
			return "", r.ContinueAsNew(all + s)
		})
		w.run(w.f)
		w.sent(m.Send(w.ctx, "x", ""))
		w.callEach(ask, "abcd", sec)
		w.fixed.Store(true)
		w.callEach(ask, "efg", sec)
		w.want("order", w.result(m, "x"), "abcdefg")
	})
}

func TestBurstOfHeldCallsKeepsOrder(t *testing.T) {
	testkit.SlowConcurrent(t)
	for _, mend := range []bool{false, true} {
		t.Run(map[bool]string{false: "backoff ends", true: "mend"}[mend], func(t *testing.T) {
			try(t, func(w *world) {
				m, ask := w.desk(w.f, 5*sec)
				w.run(w.f)
				w.sent(m.Send(w.ctx, "x", ""))
				all := strings.Repeat("abcdefghijklmnopqrstuvwxyz", 5)
				for _, s := range all { // within one millisecond
					w.sent(ask.Send(w.ctx, "x", string(s)))
				}
				time.Sleep(8 * sec)
				if w.fixed.Store(true); mend {
					w.again(fleet.ActionMend, "x")
				}
				w.want("order", w.result(m, "x"), all)
			})
		})
	}
}
