//go:build extra

package mending_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

func TestHugePause(t *testing.T) {
	testkit.Slow(t)
	for _, d := range []time.Duration{math.MaxInt64, 270 * 365 * 24 * time.Hour, 100 * 365 * 24 * time.Hour} {
		t.Run(d.String(), func(t *testing.T) {
			try(t, func(w *world) {
				flow1 := flow.Define(w.f, "wf", func(r *flow.Run, _ int) (int, error) {
					return flow.Do(r, "s", func(context.Context, string) (int, error) { w.note("step"); return 0, errDown }, pause(d))
				})
				w.run()
				w.send("a", "retry")
				_, err := flow1.Send(w.ctx, "wf", 1).Await(w.ctx)
				w.ok(err)
				settle()
				w.restart()
				w.wantRuns("retry", "step")
				if info := w.want("a", fleet.JobRetrying); info.NextAttempt.Year() < 2090 {
					w.Errorf("next attempt at %v", info.NextAttempt)
				}
				w.fixed.Store(true)
				w.ok(w.mend("a"))
				w.want("a", fleet.JobDone)
			}, pause(d))
		})
	}
}

func TestZeroPause(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "retry")
		if info := w.want("a", fleet.JobFailed); info.Attempts != 30 || len(w.ran()) != 30 {
			w.Errorf("%d attempts, %d runs", info.Attempts, len(w.ran()))
		}
	}, pause(0), fleet.WithMaxAttempts(30))
}

type retryAfter struct{ d time.Duration }

func (retryAfter) Error() string { return "429" }

func TestBackoffGetsAttemptAndError(t *testing.T) {
	var seen harness.Lines
	backoff := fleet.WithBackoff(func(n int, err error) time.Duration {
		_, typed := errors.AsType[retryAfter](err)
		seen.Add(fmt.Sprint(n, typed, errors.Is(err, fleet.ErrTimeout)))
		return sec
	})
	try(t, func(w *world) {
		w.body = func(ctx context.Context, _ string) (string, error) {
			switch len(w.ran()) {
			case 1, 3:
				return "", fleet.Again(sec)
			case 2:
				return "", fmt.Errorf("post: %w", retryAfter{})
			case 4:
				<-ctx.Done()
				return "", ctx.Err()
			case 5:
				panic("boom")
			}
			return "", nil
		}
		w.run()
		w.send("a", "x")
		time.Sleep(10 * sec)
		if got := fmt.Sprint(seen.All()); got != "[1 true false 2 false true 3 false false]" {
			w.Errorf("the function saw %s", got)
		}
		if info := w.want("a", fleet.JobDone); info.Attempts != 4 {
			w.Errorf("%d attempts", info.Attempts)
		}
	}, backoff, fleet.WithTimeout(2*sec))
}

func TestBackoffOfStepAndPublisherGetsTypedError(t *testing.T) {
	try(t, func(w *world) {
		backoff := fleet.WithBackoff(func(n int, err error) time.Duration {
			r, _ := errors.AsType[retryAfter](err)
			return r.d
		})
		wf := flow.Define(w.f, "wf", func(r *flow.Run, _ int) (int, error) {
			r.Publish("p", "out", nil)
			return flow.Do(r, "s", func(context.Context, string) (int, error) { w.note("step"); return 0, retryAfter{10 * sec} })
		}, backoff)
		w.f.Publisher("out", func(context.Context, []fleet.Message) error {
			w.note("pub")
			return fleet.Delivered(0, retryAfter{10 * sec})
		}, backoff)
		w.run()
		_, err := wf.Send(w.ctx, "wf", 1).Await(w.ctx)
		w.ok(err)
		time.Sleep(25 * sec)
		if all := strings.Join(w.ran(), " "); strings.Count(all, "step") != 3 || strings.Count(all, "pub") != 3 {
			w.Errorf("ran %s", all)
		}
	})
}

func TestLongPauseIsNotCutShort(t *testing.T) {
	testkit.Slow(t)
	for name, disturb := range map[string]func(w *world){
		"send":    func(w *world) { w.send("a", "next") },
		"unique":  func(w *world) { w.send("a", "next", fleet.Unique()) },
		"restart": (*world).restart,
		"pause":   func(w *world) { w.pause("j"); settle(); w.unpause("j") },
		"second":  func(w *world) { w.define(); w.run(); time.Sleep(20 * sec) },
	} {
		t.Run(name, func(t *testing.T) {
			try(t, func(w *world) {
				w.run()
				w.send("a", "retry", fleet.Unique())
				disturb(w)
				settle()
				w.wantRuns("retry")
				w.wantInput(w.want("a", fleet.JobRetrying), "retry")
			}, pause(48*time.Hour))
		})
	}
}

func TestLongPauseEndsWithItsJob(t *testing.T) {
	testkit.Slow(t)
	for name, end := range map[string]func(w *world){
		"cancel":    func(w *world) { w.cancel("a") },
		"terminate": func(w *world) { w.ok(w.op.Terminate(w.ctx, "a")) },
		"discard":   func(w *world) { w.discardAll("a") },
		"erase":     func(w *world) { _, err := w.op.Erase(w.ctx, "a"); w.ok(err) },
		"delete": func(w *world) {
			w.ok(w.op.Do(w.ctx, fleet.ActionDelete, store.Summary{DefinitionID: "j", ID: "a", Status: fleet.StatusQueued}))
		},
	} {
		t.Run(name, func(t *testing.T) {
			try(t, func(w *world) {
				w.run()
				w.send("a", "retry")
				end(w)
				settle()
				w.send("a", "next")
				time.Sleep(40 * sec)
				w.wantRuns("retry", "next")
				w.want("a", fleet.JobDone)
			}, pause(48*time.Hour))
		})
	}
}
