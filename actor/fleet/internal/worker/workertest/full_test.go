//go:build extra

package workertest_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// disk is an engine whose disk can fill up. As on PostgreSQL, leases still fit then, and so does a write without rows.
type disk struct {
	engine.Engine
	failure.Fullness
	isFull atomic.Bool
}

func (d *disk) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	needsRoom := slices.ContainsFunc(stmts, func(st engine.Statement) bool {
		return strings.Contains(st.SQL, "executions") || st.Name == "drop" || st.Name == "defer"
	})
	if d.isFull.Load() && needsRoom {
		err := &engine.Error{Op: "exec", Outcome: engine.NotApplied, Reason: engine.ErrFull, Err: errors.New("no space left on device")}
		d.Note(err)
		return nil, err
	}
	return d.Engine.Exec(ctx, stmts)
}

func (*disk) Close() error { return nil }

// onDisk returns a fleet whose engine tells its trouble.
func onDisk(t *testing.T, eng engine.Engine) (*fleet.Fleet, *disk) {
	t.Helper()
	d := &disk{Engine: eng}
	f, err := fleet.Open(t.Context(), func(context.Context) (engine.Engine, error) { return d, nil }, fleet.WithLogger(slog.New(slog.DiscardHandler)))
	must(t, err)
	t.Cleanup(func() { must(t, f.Close(context.Background())) })
	return f, d
}

func TestAFullDiskRepeatsTheWriteAndNotTheCode(t *testing.T) {
	testkit.Slow(t)
	job := func(result error, opts ...fleet.Option) func(*fleet.Fleet, func()) {
		return func(f *fleet.Fleet, work func()) {
			fleet.Job(f, "work", func(context.Context, int) (int, error) { work(); return 0, result }, opts...)
		}
	}
	for name, define := range map[string]func(f *fleet.Fleet, work func()){
		"job":              job(nil),
		"without a record": job(nil, fleet.WithoutRecord()),
		"failure":          job(errors.New("declined"), fleet.WithMaxAttempts(1)),
		"earlier step": func(f *fleet.Fleet, work func()) {
			flow.Define(f, "work", func(r *flow.Run, _ int) (int, error) {
				if _, err := flow.Do(r, "mail", func(context.Context, string) (int, error) { work(); return 0, nil }); err != nil {
					return 0, err
				}
				return flow.Do(r, "note", func(context.Context, string) (int, error) { return 0, nil })
			})
		},
		"last step": func(f *fleet.Fleet, work func()) {
			flow.Define(f, "work", func(r *flow.Run, _ int) (int, error) {
				return flow.Do(r, "mail", func(context.Context, string) (int, error) { work(); return 0, nil })
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				f, d := onDisk(t, eng)
				var runs atomic.Int32
				define(f, func() { d.isFull.Store(runs.Add(1) == 1 || d.isFull.Load()) })
				run(t, f)
				harness.Send(t, t.Context(), fleet.NewMethod[int, int](f, "work", fleet.Start), "w", 1)
				time.Sleep(45 * time.Second)
				d.isFull.Store(false)
				until(t, "the outcome is stored", func() bool { return count(t, f, "quorate_inbox WHERE parked=0") == 0 })
				if n := runs.Load(); n != 1 {
					t.Errorf("the code ran %d times", n)
				}
			})
		})
	}
}

func TestAWriteThatStaysRefusedIsGivenUp(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f, d := onDisk(t, eng)
		var runs atomic.Int32
		mail := fleet.Job(f, "mail", func(context.Context, int) (int, error) { runs.Add(1); return 0, nil })
		harness.Send(t, t.Context(), mail, "m", 1)
		d.isFull.Store(true)
		stop := run(t, f)
		time.Sleep(5 * time.Minute)
		if n := runs.Load(); n != 3 {
			t.Errorf("the code ran %d times in five minutes, want once in two", n)
		}
		began := time.Now()
		stop()
		if took := time.Since(began); took > 45*time.Second {
			t.Errorf("the worker took %v to stop", took)
		}
	})
}

func TestAFullDiskIsReported(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx := t.Context()
		f, d := onDisk(t, eng)
		operator := open(t, eng)
		mail := fleet.Job(f, "mail", func(context.Context, int) (int, error) { return 0, nil })
		told := func() string {
			all, err := operator.Status(ctx)
			must(t, err)
			why, _ := all[0].Stuck(time.Minute)
			in, err := operator.Inspect(ctx, "m")
			must(t, err)
			return fmt.Sprintf("ready: %v; status: %s; show: %s", f.Ready(ctx), why, in.Why)
		}
		harness.Send(t, ctx, mail, "m", 1)
		d.isFull.Store(true)
		run(t, f)
		for range 4 {
			time.Sleep(10 * time.Second)
			if text := told(); strings.Count(text, " full") != 3 || !errors.Is(f.Ready(ctx), engine.ErrFull) {
				t.Errorf("while the disk is full: %s", text)
			}
		}
		d.isFull.Store(false)
		time.Sleep(15 * time.Second)
		harness.WantRecord(t, mail, "m", store.StatusDone)
		if text := told(); strings.Contains(text, " full") || f.Ready(ctx) != nil {
			t.Errorf("afterwards: %s", text)
		}
	})
}
