//go:build extra

package executortest

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func say(r *flow.Run, text string) (string, error) {
	return flow.Do(r, "say", func(ctx context.Context, _ string) (string, error) { return text, fleet.Emit(ctx, text) })
}

func TestFallbackReplacesFailedStep(t *testing.T) {
	testkit.Slow(t)
	steps := map[string]func(ctx context.Context) error{
		"only the first attempt emits": func(ctx context.Context) error {
			if fleet.Current(ctx).Attempt == 1 {
				_ = fleet.Emit(ctx, "Hel")
			}
			return errDown
		},
		"panic":   func(ctx context.Context) error { _ = fleet.Emit(ctx, "Hel"); panic("oops") },
		"timeout": func(ctx context.Context) error { _ = fleet.Emit(ctx, "Hel"); <-ctx.Done(); return ctx.Err() },
		"refused SQL": func(ctx context.Context) error {
			_ = fleet.Emit(ctx, "Hel")
			return fleet.Exec(ctx, "INSERT INTO missing VALUES (1)")
		},
		"cursor": func(ctx context.Context) error {
			if _, _, err := fleet.Recall[int](ctx, "page"); err != nil {
				return err
			}
			_ = fleet.Emit(ctx, "Hel")
			return errDown
		},
		"unfinished second page": func(ctx context.Context) error {
			page, _, err := fleet.Recall[int](ctx, "page")
			if err == nil && page == 0 {
				err = fleet.Progress(ctx, "page", 1)
			}
			if err != nil {
				return err
			}
			_ = fleet.Emit(ctx, "Hel")
			return errDown
		},
	}
	for name, step := range steps {
		t.Run(name, func(t *testing.T) {
			try(t, func(w *world) {
				m := flow.Define(w.f, "w", func(r *flow.Run, _ string) (string, error) {
					_, _ = flow.Do(r, "model", func(ctx context.Context, _ string) (int, error) { return 0, step(ctx) }, fleet.WithMaxAttempts(2), fleet.WithTimeout(sec))
					return say(r, "Hello")
				})
				w.run(w.f)
				w.sent(m.Send(w.ctx, "x", ""))
				w.want("result", w.result(m, "x"), "Hello")
				w.want("stream", w.shown("x"), "Hello")
			})
		})
	}
}

func TestLoserIsVoidAcrossRound(t *testing.T) {
	try(t, func(w *world) {
		m := flow.Define(w.f, "w", func(r *flow.Run, in string) (string, error) {
			if in != "" {
				return say(r, "Hello")
			}
			model := flow.Go(r, "model", func(ctx context.Context, _ string) (int, error) {
				_ = fleet.Emit(ctx, "Hel")
				<-ctx.Done()
				return 0, ctx.Err()
			})
			if _, err := flow.First(r, "race", model, flow.After(r, "patience", sec)); err != nil {
				return "", err
			}
			return "", r.ContinueAsNew("second")
		})
		w.run(w.f)
		w.sent(m.Send(w.ctx, "x", ""))
		w.want("stream", w.shown("x"), "Hello")
	})
}

func TestStepThatDeploymentRemovesIsVoid(t *testing.T) {
	for _, marker := range []bool{false, true} {
		t.Run(map[bool]string{false: "removed", true: "marker"}[marker], func(t *testing.T) {
			try(t, func(w *world) {
				model := func(r *flow.Run, fails bool) (string, error) {
					return flow.Do(r, "model", func(ctx context.Context, _ string) (string, error) {
						if fails {
							_ = fleet.Emit(ctx, "Hel")
							return "", errDown
						}
						return "Hello", fleet.Emit(ctx, "Hello")
					}, fleet.WithRetryPause(10*sec))
				}
				m := flow.Define(w.f, "w", func(r *flow.Run, _ string) (string, error) { return model(r, true) }, harness.Lenient)
				next := w.open()
				flow.Define(next, "w", func(r *flow.Run, _ string) (string, error) {
					if marker && !r.Changed("say") {
						return model(r, false)
					}
					return say(r, "Hello")
				})
				stop := w.run(w.f)
				w.sent(m.Send(w.ctx, "x", ""))
				time.Sleep(sec)
				stop()
				w.run(next)
				w.want("stream", w.shown("x"), "Hello")
			})
		})
	}
}

func TestMendedStepShowsOnce(t *testing.T) {
	try(t, func(w *world) {
		m := flow.Define(w.f, "w", func(r *flow.Run, _ string) (string, error) {
			beside := flow.Go(r, "beside", func(ctx context.Context, _ string) (string, error) {
				if err := fleet.Emit(ctx, "a"); err != nil || w.fixed.Load() {
					return "", err
				}
				<-ctx.Done()
				return "", ctx.Err()
			})
			if err := slowStep(r, sec); err != nil {
				return "", err
			}
			if err := w.fragile(r, once()); err != nil {
				return "", err
			}
			return beside.Await()
		})
		w.run(w.f)
		w.sent(m.Send(w.ctx, "x", ""))
		w.awaitFailure("x")
		w.again(fleet.ActionMend, "x")
		time.Sleep(3 * sec)
		w.want("stream", w.shown("x"), "a")
	})
}
