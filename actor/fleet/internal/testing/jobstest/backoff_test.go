package jobstest

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

func TestCancelLeavesTheBackoffOfTheNextRun(t *testing.T) {
	for sort, define := range map[string]func(*fleet.Fleet, func() error) *fleet.Method[int, int]{
		"job": func(f *fleet.Fleet, work func() error) *fleet.Method[int, int] {
			return fleet.Job(f, "main", func(context.Context, int) (int, error) { return 0, work() })
		},
		"workflow": func(f *fleet.Fleet, work func() error) *fleet.Method[int, int] {
			return flow.Define(f, "main", func(r *flow.Run, _ int) (int, error) {
				return flow.Do(r, "work", func(context.Context, string) (int, error) { return 0, work() })
			}, fleet.WithReuse())
		},
	} {
		t.Run(sort, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				link := &wire.Wire{Engine: eng}
				ctx, sender, worker := t.Context(), open(t, eng), open(t, link, fleet.WithRetryPause(time.Minute))
				var attempts atomic.Int32
				define(worker, func() error { attempts.Add(1); return errors.New("broken") })
				m := fleet.NewMethod[int, int](sender, "main", fleet.Start)
				_, first := m.Send(ctx, "a", 1).Await(ctx)
				_, cancel := sender.Cancel(ctx, "main", "a").Await(ctx)
				_, next := m.Send(ctx, "a", 2).Await(ctx)
				must(t, errors.Join(first, cancel, next))

				// Behind an event of another process, the worker gets those of its own commits only by a poll, which is slow.
				link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
					_, _ = sender.Send(ctx, "other", "b", "note", nil).Await(ctx) // which fails after the test's end
					return send()
				})
				link.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
					if stmts[0].Name == "inbox" && strings.Contains(stmts[0].SQL, "slot") {
						time.Sleep(100 * time.Millisecond)
					}
					return send()
				})
				run(t, worker)
				time.Sleep(10 * time.Second)
				if n := attempts.Load(); n != 1 {
					t.Errorf("%d attempts within the first pause", n)
				}
			})
		})
	}
}
