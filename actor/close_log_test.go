package actor

import (
	"context"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

// stallingEngine answers no write once it has stalled.
type stallingEngine struct {
	*fakeEngine
	isStalled atomic.Bool
}

func (e *stallingEngine) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if e.isStalled.Load() {
		return nil, spend(ctx, time.Hour, engine.Unknown)
	}
	return e.fakeEngine.Exec(ctx, stmts)
}

// stalledWriter is a store or a log whose writes hang. write starts one, and returns the function that awaits it.
type stalledWriter struct {
	write func(id string) (await func() error)
	close func(context.Context) error
}

var stalledWriters = map[string]func(t *testing.T, eng engine.Engine, logger Option) stalledWriter{
	"store": func(t *testing.T, eng engine.Engine, logger Option) stalledWriter {
		s := newStore(t, eng, logger)
		return stalledWriter{close: s.Close, write: func(id string) func() error {
			future := s.Save(t.Context(), execution(id))
			return func() error { return withoutValue(future.Await(t.Context())) }
		}}
	},
	"log": func(t *testing.T, eng engine.Engine, logger Option) stalledWriter {
		ws, err := workspace.New(t.Context(), eng)
		if err != nil {
			t.Fatal(err)
		}
		log, err := NewLog(ws, logger)
		if err != nil {
			t.Fatal(err)
		}
		entry, err := workspace.NewEntry("counted", map[string]int{"n": 1})
		if err != nil {
			t.Fatal(err)
		}
		return stalledWriter{close: log.Close, write: func(id string) func() error {
			future := log.Append(t.Context(), workspace.Ref{Tenant: "tenant", Workspace: id}, entry)
			return func() error { return withoutValue(future.Await(t.Context())) }
		}}
	},
}

func TestCloseThatGivesUpLogsOnlyWritesThatNobodyAwaits(t *testing.T) {
	for name, open := range stalledWriters {
		for _, unawaited := range []int{0, 3} {
			t.Run(name, func(t *testing.T) {
				faketime.Test(t, func(t *testing.T) {
					var out strings.Builder
					eng := &stallingEngine{fakeEngine: newFake(t)}
					w := open(t, eng, WithLogger(slog.New(slog.NewTextHandler(&out, nil))))
					eng.isStalled.Store(true)
					var callers sync.WaitGroup
					for _, id := range ids("awaited", 200) {
						await := w.write(id)
						callers.Go(func() {
							if await() == nil {
								t.Error("a stalled write has succeeded")
							}
						})
					}
					for _, id := range ids("unawaited", unawaited) {
						w.write(id)
					}
					synctest.Wait()
					ctx, cancel := context.WithTimeout(t.Context(), time.Second)
					defer cancel()
					checkErr(t, w.close(ctx), context.DeadlineExceeded)
					callers.Wait()
					isRight := out.Len() == 0
					if unawaited > 0 {
						isRight = strings.Contains(out.String(), `"Close ran out of time, and writes failed" count=3 `)
					}
					if !isRight {
						t.Errorf("with %d writes that nobody awaits, the log has %q", unawaited, &out)
					}
				})
			})
		}
	}
}

// Close may log before the caller's goroutine runs again.
func TestFailureCountsAsSeenOnceItWakesACaller(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		var future Future[int]
		var caller sync.WaitGroup
		defer caller.Wait()
		caller.Go(func() { wantErr(t, &future, store.ErrConflict) })
		synctest.Wait()
		var period failurePeriod
		period.count.Add(1)
		future.resolve(0, store.ErrConflict, &period)
		if unseen := period.count.Load(); unseen != 0 {
			t.Errorf("%d failures are unseen", unseen)
		}
	})
}
