//go:build extra

package executortest

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// A run is replaced: Cancel, then a start with another input, and a message for the new run.
func TestStartAfterCancelBeginsNewRun(t *testing.T) {
	testkit.Slow(t)
	for _, ending := range []string{"quick", "slow compensation", "compensation is retried", "child"} {
		t.Run(ending, func(t *testing.T) {
			try(t, func(w *world) {
				child := flow.Define(w.f, "child", func(r *flow.Run, _ string) (string, error) { return "", flow.Sleep(r, "long", time.Hour) })
				m := flow.Define(w.f, "w", func(r *flow.Run, in string) (string, error) {
					r.Undo("undo", func(ctx context.Context, _ string) error {
						if ending == "slow compensation" {
							time.Sleep(2 * sec)
						}
						if ending == "compensation is retried" && fleet.Current(ctx).Attempt == 1 {
							return errDown
						}
						return nil
					})
					if ending == "child" && in == "old" {
						flow.Spawn(r, "child", child, "")
					}
					s, err := flow.Receive(r, note, 30*sec)
					return in + " " + s, err
				}, fleet.WithReuse())
				w.run(w.f)
				w.sent(m.Send(w.ctx, "x", "old"))
				time.Sleep(sec)
				w.must(w.f.Pause(w.ctx, "child"))
				time.Sleep(10 * sec)
				w.sent(w.f.Cancel(w.ctx, "w", "x"))
				w.sent(m.Send(w.ctx, "x", "new"))
				w.sent(flow.Send(w.ctx, m, "x", note, "hello"))
				time.Sleep(sec)
				w.must(w.f.Unpause(w.ctx, "child"))
				time.Sleep(15 * sec)
				w.want("result", w.result(m, "x"), "new hello")
			})
		})
	}
}

// Runs of one id without inputs, as for "sync this account": the log has no other input to warn of.
func TestSameStartAfterCancelBeginsNewRun(t *testing.T) {
	try(t, func(w *world) {
		m := flow.Define(w.f, "w", func(r *flow.Run, _ string) (string, error) {
			r.Undo("undo", func(ctx context.Context, _ string) error {
				if fleet.Current(ctx).Attempt == 1 {
					return errDown
				}
				return nil
			})
			return "synced", flow.Sleep(r, "work", 5*sec)
		}, fleet.WithReuse())
		w.run(w.f)
		w.sent(m.Send(w.ctx, "x", ""))
		time.Sleep(sec)
		w.sent(w.f.Cancel(w.ctx, "w", "x"))
		w.sent(m.Send(w.ctx, "x", ""))
		time.Sleep(15 * sec)
		w.want("result", w.result(m, "x"), "synced")
	})
}

func TestFailureOfNextRunSparesChildOfEarlierRun(t *testing.T) {
	try(t, func(w *world) {
		child := flow.Define(w.f, "child", func(r *flow.Run, _ string) (string, error) { return "done", flow.Sleep(r, "long", 20*sec) })
		m := flow.Define(w.f, "w", func(r *flow.Run, in string) (string, error) {
			if in == "first" {
				flow.SpawnAs(r, "child", child, "child", "")
				return "", nil
			}
			return "", errDown
		}, fleet.WithReuse())
		w.run(w.f)
		w.sent(m.Send(w.ctx, "x", "first"))
		time.Sleep(sec)
		w.sent(m.Send(w.ctx, "x", "second"))
		w.awaitFailure("x")
		w.want("child", w.result(child, "child"), "done")
	})
}

func TestCancelledJobStaysCancelled(t *testing.T) {
	testkit.Slow(t)
	retention := fleet.WithRetention(10*sec, 10*sec)
	for name, opts := range map[string][]fleet.Option{"plain": nil, "retention": {retention}, "no record": {fleet.WithoutRecord()}, "both": {retention, fleet.WithoutRecord()}} {
		t.Run(name, func(t *testing.T) {
			try(t, func(w *world) {
				job := w.job(w.f, opts...)
				w.run(w.f)
				w.sent(job.Send(w.ctx, "x", "cancelled", fleet.At(time.Now().Add(3*time.Minute))))
				w.sent(w.f.Cancel(w.ctx, "job", "x"))
				w.sent(job.Send(w.ctx, "x", "now"))
				w.sent(job.Send(w.ctx, "x", "later", fleet.At(time.Now().Add(4*time.Minute))))
				time.Sleep(5 * time.Minute)
				w.want("runs", &w.did, "now later")
			})
		})
	}
}

func TestUniqueAfterCancel(t *testing.T) {
	for _, delay := range []time.Duration{0, 10 * sec} {
		t.Run(delay.String(), func(t *testing.T) {
			try(t, func(w *world) {
				job := w.job(w.f)
				send := func(s string) { w.sent(job.Send(w.ctx, "x", s, fleet.Unique(), fleet.At(time.Now().Add(delay)))) }
				send("a")
				send("b")
				w.sent(w.f.Cancel(w.ctx, "job", "x"))
				send("c")
				send("d")
				w.run(w.f)
				time.Sleep(20 * sec)
				w.want("runs", &w.did, "c")
			})
		})
	}
}

func TestUniqueDuringRetryAndDeployment(t *testing.T) {
	try(t, func(w *world) {
		define := func(f *fleet.Fleet) *workflow {
			return fleet.Job(f, "job", func(_ context.Context, in string) (string, error) {
				if !w.fixed.Load() {
					return "", errDown
				}
				w.did.add(in)
				return "", nil
			}, fleet.WithRetryPause(5*sec))
		}
		job, next := define(w.f), w.open()
		define(next)
		stop := w.run(w.f)
		for _, s := range []string{"a", "b", "c"} {
			w.sent(job.Send(w.ctx, "x", s, fleet.Unique()))
			time.Sleep(sec)
		}
		stop()
		w.fixed.Store(true)
		w.run(next)
		time.Sleep(20 * sec)
		w.want("runs", &w.did, "a b")
	})
}

func TestUniqueSendSurvivesCancelledChildAtItsID(t *testing.T) {
	try(t, func(w *world) {
		job := w.job(w.f)
		m := flow.Define(w.f, "w", func(r *flow.Run, _ string) (string, error) {
			return flow.SpawnAs(r, "child", job, "j", "child").Await()
		})
		w.run(w.f)
		w.must(w.f.Pause(w.ctx, "job"))
		time.Sleep(10 * sec) // a pause takes some seconds
		w.sent(m.Send(w.ctx, "x", ""))
		time.Sleep(sec)
		w.sent(job.Send(w.ctx, "j", "a", fleet.Unique()))
		w.sent(job.Send(w.ctx, "j", "b", fleet.Unique()))
		w.sent(w.f.Cancel(w.ctx, "w", "x"))
		time.Sleep(sec)
		w.want("jobs during the pause", &w.did, "")
		w.must(w.f.Unpause(w.ctx, "job"))
		time.Sleep(15 * sec)
		w.want("runs", &w.did, "a")
	})
}

func TestDebounceNeverRunsStalePayload(t *testing.T) {
	try(t, func(w *world) {
		d := fleet.Debounce(w.f, "d", sec, func(_ context.Context, s string) error {
			if !w.fixed.Load() {
				return fleet.Permanent(errDown)
			}
			w.did.add(s)
			return nil
		})
		w.run(w.f)
		w.sent(d.Send(w.ctx, "x", "old"))
		time.Sleep(3 * sec)
		w.fixed.Store(true)
		w.sent(d.Send(w.ctx, "x", "new"))
		time.Sleep(3 * sec)
		_ = w.f.Do(w.ctx, fleet.ActionMend, w.summary("x"))
		time.Sleep(3 * sec)
		w.sent(d.Send(w.ctx, "x", "cancelled"))
		w.sent(w.f.Cancel(w.ctx, "d", "x"))
		w.sent(d.Send(w.ctx, "x", "last"))
		time.Sleep(5 * sec)
		w.want("runs", &w.did, "new last")
	})
}

func TestDeadlineOfRemovedRunSparesNextRun(t *testing.T) {
	try(t, func(w *world) {
		m := flow.Define(w.f, "w", func(r *flow.Run, in string) (string, error) {
			if in == "first" {
				return in, nil
			}
			return in, flow.Sleep(r, "work", 70*sec)
		}, fleet.WithRetention(10*sec, time.Hour))
		w.run(w.f)
		w.sent(m.Send(w.ctx, "x", "first"))
		w.sent(w.f.Send(w.ctx, "w", "x", "fleet:cancel", nil, fleet.At(time.Now().Add(4*time.Minute))))
		time.Sleep(3 * time.Minute)
		w.sent(m.Send(w.ctx, "x", "second"))
		time.Sleep(sec)
		w.want("result", w.result(m, "x"), "second")
	})
}

// The job has not begun when it is cancelled, since its definition is paused or has no worker.
func TestCancelledJobDoesNotRunWhenWorkResumes(t *testing.T) {
	testkit.Slow(t)
	for _, hold := range []string{"pause", "no worker"} {
		for _, kind := range []string{"send", "child", "child at an id", "call"} {
			t.Run(hold+"/"+kind, func(t *testing.T) {
				try(t, func(w *world) {
					worker := w.f
					if hold == "no worker" {
						worker = w.open()
					}
					w.job(worker)
					job := fleet.NewMethod[string, string](w.f, "job", fleet.Start)
					m := flow.Define(w.f, "w", func(r *flow.Run, _ string) (string, error) {
						r.Undo("job", func(context.Context, string) error { w.did.add("undo"); return nil })
						switch kind {
						case "child":
							return flow.Spawn(r, "job", job, "job").Await()
						case "call":
							return flow.Call(r, "job", job, "j", "job").Await()
						}
						return flow.SpawnAs(r, "job", job, "j", "job").Await()
					})
					w.run(w.f)
					if hold == "pause" {
						w.must(w.f.Pause(w.ctx, "job"))
						time.Sleep(10 * sec)
					}
					want := "undo"
					if kind == "send" {
						want = ""
						w.sent(job.Send(w.ctx, "j", "job"))
						w.sent(w.f.Cancel(w.ctx, "job", "j"))
					} else {
						w.sent(m.Send(w.ctx, "x", ""))
						time.Sleep(sec)
						w.sent(w.f.Cancel(w.ctx, "w", "x"))
					}
					time.Sleep(sec)
					w.want("jobs before work resumes", &w.did, "")
					if hold == "pause" {
						w.must(w.f.Unpause(w.ctx, "job"))
					} else {
						w.run(worker)
					}
					time.Sleep(15 * sec)
					w.want("effects", &w.did, want)
				})
			})
		}
	}
}
