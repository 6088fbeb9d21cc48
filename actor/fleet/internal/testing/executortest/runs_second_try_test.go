//go:build extra

package executortest

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

func TestFailureReportsChildOfEarlierRound(t *testing.T) {
	for _, action := range []fleet.Action{fleet.ActionMend, fleet.ActionRestart} {
		t.Run(string(action), func(t *testing.T) {
			try(t, func(w *world) {
				mail := flow.Define(w.f, "mail", func(r *flow.Run, _ string) (string, error) {
					if err := flow.Sleep(r, "later", 20*sec); err != nil {
						return "", err
					}
					return flow.Do(r, "send", func(context.Context, string) (string, error) { w.did.add("mail"); return "", nil })
				})
				m := flow.Define(w.f, "w", func(r *flow.Run, in string) (string, error) {
					if in == "" {
						flow.Spawn(r, "mail", mail, "")
						return "", r.ContinueAsNew("second")
					}
					return "done", w.fragile(r, once())
				})
				w.run(w.f)
				w.sent(m.Send(w.ctx, "x", ""))
				w.awaitFailure("x")
				w.wantWarning("cancels its children from before ContinueAsNew")
				w.again(action, "x")
				w.want("result", w.result(m, "x"), "done")
			})
		})
	}
}

// family has a parent that fails after its child, which begins a grandchild at a chosen id. The parent's compensation takes back the booking.
func family(t *testing.T, byCall, continues bool, opts ...fleet.Option) {
	try(t, func(w *world) {
		book := flow.Define(w.f, "book", func(r *flow.Run, _ string) (string, error) {
			return flow.Do(r, "book", func(context.Context, string) (string, error) { w.did.add("book"); return "booked", nil })
		})
		child := flow.Define(w.f, "child", func(r *flow.Run, in string) (s string, err error) {
			switch {
			case in != "":
				return in, nil
			case byCall:
				s, err = flow.Call(r, "book", book, "booking", "").Await()
			default:
				s, err = flow.SpawnAs(r, "book", book, "booking", "").Await()
			}
			if err != nil || !continues {
				return s, err
			}
			return "", r.ContinueAsNew(s)
		}, opts...)
		m := flow.Define(w.f, "w", func(r *flow.Run, _ string) (string, error) {
			r.Undo("child", func(context.Context, string) error { w.did.add("unbook"); return nil })
			s, err := flow.Spawn(r, "child", child, "").Await()
			if err != nil {
				return "", err
			}
			return s, w.fragile(r, once())
		})
		w.run(w.f)
		w.sent(m.Send(w.ctx, "x", ""))
		w.awaitFailure("x")
		if len(opts) > 0 {
			time.Sleep(3 * time.Minute)
		}
		w.again(fleet.ActionRestart, "x")
		if continues || len(opts) > 0 { // nothing leads from the child to the booking any more
			w.wantWarning("a restart cannot find the workflows that a descendant has begun")
			return
		}
		time.Sleep(5 * sec)
		w.want("result", w.result(m, "x"), "booked")
		w.want("effects", &w.did, "book unbook book")
		w.want("warns", strings.Contains(w.log.String(), "a restart cannot find"), "false")
	})
}

func TestRestartRepeatsGrandchild(t *testing.T) {
	t.Run("call", func(t *testing.T) { family(t, true, false) })
	t.Run("spawn", func(t *testing.T) { family(t, false, false) })
}

func TestRestartReportsGrandchildOfEarlierRound(t *testing.T) {
	t.Run("call", func(t *testing.T) { family(t, true, true) })
	t.Run("spawn", func(t *testing.T) { family(t, false, true) })
}

func TestRestartReportsGrandchildAfterRetention(t *testing.T) {
	testkit.Slow(t)
	t.Run("call", func(t *testing.T) { family(t, true, false, fleet.WithRetention(time.Minute, time.Hour)) })
	t.Run("spawn", func(t *testing.T) { family(t, false, false, fleet.WithRetention(time.Minute, time.Hour)) })
}

func TestRestartWithoutWorkerKeepsOrderOfMessages(t *testing.T) {
	testkit.Slow(t)
	for _, kind := range []string{"plain", "delayed", "reuse", "continued", "dropped strays"} {
		t.Run(kind, func(t *testing.T) {
			try(t, func(w *world) {
				define := func(f *fleet.Fleet) *workflow {
					opts := map[string][]fleet.Option{"reuse": {fleet.WithReuse()}, "dropped strays": {fleet.WithStraysDropped()}}[kind]
					return flow.Define(f, "w", func(r *flow.Run, in string) (string, error) {
						if err := flow.Sleep(r, "pause", sec); err != nil {
							return "", err
						}
						if kind == "continued" && in == "" {
							return "", r.ContinueAsNew("second")
						}
						if err := w.fragile(r, once()); err != nil {
							return "", err
						}
						return drain(r), nil
					}, opts...)
				}
				m, next := define(w.f), w.open()
				define(next)
				stop := w.run(w.f)
				w.sent(m.Send(w.ctx, "x", ""))
				w.sent(flow.Send(w.ctx, m, "x", note, "a"))
				w.awaitFailure("x")
				w.sent(flow.Send(w.ctx, m, "x", note, "b"))
				time.Sleep(sec)
				stop()
				var opts []fleet.SendOption
				if kind == "delayed" {
					opts = append(opts, fleet.At(time.Now().Add(sec)))
				}
				w.sent(flow.Send(w.ctx, m, "x", note, "c", opts...))
				time.Sleep(2 * sec)
				w.again(fleet.ActionRestart, "x")
				w.sent(flow.Send(w.ctx, m, "x", note, "d"))
				w.run(next)
				w.want("order", w.result(m, "x"), "abcd")
			})
		})
	}
}

func TestRestartForgetsAnswerOfFailedRound(t *testing.T) {
	for _, first := range []string{"only round", "first of two"} {
		t.Run(first, func(t *testing.T) {
			try(t, func(w *world) {
				ask := flow.Question[string, string](w.f, "w", "ask")
				m := flow.Define(w.f, "w", func(r *flow.Run, in string) (string, error) {
					if in == "first of two" {
						return "", r.ContinueAsNew("")
					}
					s, err := flow.Answer(r, ask, 10*sec, accept)
					if err != nil {
						return "nobody", nil
					}
					return s, w.fragile(r, once())
				})
				w.run(w.f)
				w.sent(m.Send(w.ctx, "x", first))
				w.want("reply", w.reply(ask.Call(w.ctx, "x", "ann", fleet.Once("k"))), "ok ann")
				w.awaitFailure("x")
				w.again(fleet.ActionRestart, "x")
				time.Sleep(sec)
				w.want("second reply", w.reply(ask.Call(w.ctx, "x", "ann", fleet.Once("k"))), "ok ann")
				w.want("result", w.result(m, "x"), "ann")
			})
		})
	}
}

func TestTwoRestartsOfLaterRound(t *testing.T) {
	try(t, func(w *world) {
		child := flow.Define(w.f, "child", func(r *flow.Run, in string) (string, error) {
			return flow.Do(r, "do", func(context.Context, string) (string, error) { w.did.add(in); return in, nil })
		})
		m := flow.Define(w.f, "w", func(r *flow.Run, in string) (string, error) {
			if _, err := flow.SpawnAs(r, "child", child, "child/"+in, in).Await(); err != nil {
				return "", err
			}
			if _, err := flow.Do(r, "say", func(ctx context.Context, _ string) (int, error) { return 0, fleet.Emit(ctx, in) }); err != nil {
				return "", err
			}
			if in == "1" {
				return "", r.ContinueAsNew("2")
			}
			return "done", w.fragile(r, once())
		})
		w.run(w.f)
		w.sent(m.Send(w.ctx, "x", "1"))
		w.awaitFailure("x")
		w.must(w.f.Do(w.ctx, fleet.ActionRestart, w.summary("x")))
		time.Sleep(3 * sec)
		w.again(fleet.ActionRestart, "x")
		w.want("result", w.result(m, "x"), "done")
		w.want("children", &w.did, "1 2 2 2")
		w.want("stream", w.shown("x"), "12")
	})
}

func TestStaleListSparesSecondTry(t *testing.T) {
	for _, action := range []fleet.Action{fleet.ActionRestart, fleet.ActionDelete, fleet.ActionMend} {
		t.Run(string(action), func(t *testing.T) {
			try(t, func(w *world) {
				m := flow.Define(w.f, "w", func(r *flow.Run, _ string) (string, error) {
					if err := w.fragile(r, once()); err != nil {
						return "", err
					}
					return "done", flow.Sleep(r, "pause", 5*sec)
				})
				w.run(w.f)
				w.sent(m.Send(w.ctx, "x", ""))
				w.awaitFailure("x")
				stale := w.summary("x")
				w.again(fleet.ActionRestart, "x")
				time.Sleep(sec)
				_, _ = w.f.DoAll(w.ctx, action, []store.Summary{stale})
				w.want("result", w.result(m, "x"), "done")
			})
		})
	}
}

// A mend must not lose a child that was waiting for its turn.
func TestMendWithChildBehindLimit(t *testing.T) {
	try(t, func(w *world) {
		job := w.job(w.f, fleet.WithLimit(fleet.Limit{Rate: 1, Per: 20 * sec}))
		m := flow.Define(w.f, "w", func(r *flow.Run, _ string) (string, error) {
			flow.Spawn(r, "mail", job, "mail")
			return "done", w.fragile(r, once())
		})
		w.run(w.f)
		w.sent(job.Send(w.ctx, "other", "other"))
		time.Sleep(sec)
		w.sent(m.Send(w.ctx, "x", ""))
		w.awaitFailure("x")
		w.fixed.Store(true)
		if err := w.f.Do(w.ctx, fleet.ActionMend, w.summary("x")); err != nil {
			w.again(fleet.ActionRestart, "x")
		}
		time.Sleep(45 * sec)
		w.want("result", w.result(m, "x"), "done")
		w.want("mails", strings.Count(w.did.String(), "mail"), "1")
	})
}
