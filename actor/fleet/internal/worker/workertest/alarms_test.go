//go:build extra

package workertest_test

import (
	"context"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

func TestATurnThatWaitsForItsCommitIsNoHungHandler(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var log testkit.Buffer
		var silentUntil atomic.Pointer[time.Time]
		link := &wire.Wire{Engine: eng}
		link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			if end := silentUntil.Load(); end != nil {
				time.Sleep(time.Until(*end))
			}
			return send()
		})
		f := open(t, link, fleet.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
		flow.Define(f, "trip", func(r *flow.Run, _ int) (int, error) {
			_, err := flow.Do(r, "book", func(context.Context, string) (int, error) {
				silentUntil.CompareAndSwap(nil, new(time.Now().Add(25*time.Second)))
				return 0, nil
			})
			if err != nil {
				return 0, err
			}
			return flow.Do(r, "pay", func(context.Context, string) (int, error) { return 0, nil })
		})
		run(t, f)
		harness.Send(t, t.Context(), fleet.NewMethod[int, int](f, "trip", fleet.Start), "t", 1)
		until(t, "the run ends", func() bool { return count(t, f, "quorate_inbox") == 0 })
		if silentUntil.Load() == nil || strings.Contains(log.String(), "is still running after") {
			t.Errorf("the log: %s", log.String())
		}
	})
}

func TestANewServerIsNoRollback(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var log testkit.Buffer
		replaced := time.Now().Add(5 * time.Second)
		link := &wire.Wire{Engine: eng}
		link.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			results, err := send()
			if err == nil && stmts[0].Name == "last event" {
				results[0].Values[2] = engine.Text("first")
				if time.Now().After(replaced) {
					results[0].Values[2] = engine.Text("second")
				}
			}
			return results, err
		})
		f := open(t, link, fleet.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
		fleet.Job(f, "mail", func(context.Context, int) (int, error) { return 0, nil })
		run(t, f)
		until(t, "the new server is noticed", func() bool { return strings.Contains(log.String(), "read again") })
		if strings.Contains(log.String(), "WARN") {
			t.Errorf("the log: %s", log.String())
		}
	})
}
