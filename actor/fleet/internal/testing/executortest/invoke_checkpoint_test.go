//go:build extra

package executortest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func memoOf[T any](ctx context.Context, name string, value T) error {
	_, err := fleet.Memo(ctx, name, func(context.Context, string) (T, error) { return value, nil })
	return err
}

func wantCheckpoints(t *testing.T, f *fleet.Fleet, want int) {
	t.Helper()
	if n := count(t, f, "quorate_checkpoints"); n != want {
		t.Fatalf("%d checkpoints are stored, want %d", n, want)
	}
}

func TestMemoSurvivesAttemptsAndReplays(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var log harness.Lines
		fleet.On(fleet.Define[harness.Diary](f.Fleet, "d"), "go", func(ctx context.Context, s *harness.DiaryStep, _ struct{}) error {
			for _, name := range []string{"a", "b", "c", "d"} {
				line, err := fleet.Memo(ctx, name, func(_ context.Context, key string) (string, error) {
					if key != s.Key()+"/"+name {
						t.Errorf("the key is %q", key)
					}
					if n := log.Tally(name); n > 1 {
						return fmt.Sprint(name, n), nil
					}
					return "", errors.New("busy")
				})
				if err != nil {
					return err
				}
				s.State.Lines = append(s.State.Lines, line)
			}
			return nil
		}, fleet.WithMaxAttempts(2))
		f.Send("d", "x", "go", nil)
		for _, stored := range []int{1, 3} {
			f.Advance(2 * time.Second)
			e := harness.TheParked(t, f, "x", "busy")
			in, err := f.Inspect(t.Context(), "x")
			must(t, err)
			if c := in.Checkpoints; len(c) != stored || c[stored-1].Preview != `"a2"` || c[0].Seq != e.Seq || c[0].Progress {
				t.Errorf("%+v", c)
			}
			must(t, f.Replay(t.Context(), e.Seq))
		}
		f.Send("d", "x", "go", nil)
		if got := strings.Join(fleettest.State[harness.Diary](f, "x").Lines, " "); got != "a2 b2 c2 d2 a3 b3 c3 d3" {
			t.Error(got)
		}
		wantCheckpoints(t, f.Fleet, 0)
	})
}

func TestCheckpointsGoWithTheirEvent(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		d := fleet.Define[harness.Diary](f.Fleet, "d")
		fleet.On(d, "set", func(_ context.Context, s *harness.DiaryStep, _ struct{}) error { s.After("t", 0); return nil })
		fleet.On(d, "stop", func(_ context.Context, s *harness.DiaryStep, _ struct{}) error { s.Stop("t"); return nil })
		fleet.OnTimer(d, "t", func(ctx context.Context, s *harness.DiaryStep) error {
			if err := memoOf(ctx, "m", 1); err != nil || s.ID != "terminated" {
				return fleet.Permanent(errors.Join(err, errors.New("no")))
			}
			return fleet.Again(time.Hour)
		})
		ways := []struct {
			id     string
			remove func(id string)
		}{
			{"discarded", func(id string) { must(t, f.Discard(ctx, harness.TheParked(t, f, id).Seq)) }},
			{"stopped", func(id string) { f.Send("d", id, "stop", nil) }},
			{"deleted", func(id string) {
				x := f.Execution(id)
				surely(t, func() error { return f.Store().Sync().Delete(ctx, x) })
			}},
			{"sql", func(string) { harness.ByHand(t, f.Fleet, "DELETE FROM quorate_inbox WHERE execution_id='sql'") }},
			{"terminated", func(id string) { must(t, f.Terminate(ctx, id)); f.Advance(time.Second) }},
		}
		for _, way := range ways {
			f.Send("d", way.id, "set", nil)
		}
		f.Advance(time.Second)
		for i, way := range ways {
			wantCheckpoints(t, f.Fleet, len(ways)-i)
			way.remove(way.id)
		}
		wantCheckpoints(t, f.Fleet, 0)
	})
}

// The handler outlives its timeout and a handover, and goes on elsewhere when its process stops.
func TestProgressAcrossProcesses(t *testing.T) {
	const rows, executions = 12, 4
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var log harness.Lines
		process := func() *fleet.Fleet {
			f := open(t, eng, fleet.WithGrace(1200*time.Millisecond), fleet.WithTimeout(3*time.Second), fleet.WithMaxAttempts(1))
			fleet.On(fleet.Define[harness.Diary](f, "d"), "go", func(ctx context.Context, s *harness.DiaryStep, _ struct{}) error {
				done, resumed, err := fleet.Recall[int](ctx, "rows")
				if log.Tally(fmt.Sprint(s.ID, resumed)) > 1 {
					t.Errorf("%s has started once too often", s.ID)
				}
				for ; err == nil && done < rows; done++ {
					if err := memoOf(ctx, fmt.Sprint(done), done); err != nil {
						return err
					}
					if time.Sleep(600 * time.Millisecond); log.Tally(fmt.Sprint(s.ID, "/", done)) > 1 {
						t.Errorf("%s repeats row %d", s.ID, done)
					}
					err = fleet.Progress(ctx, "rows", done+1)
				}
				s.Finish(fmt.Sprint("resumed ", resumed))
				return err
			})
			return f
		}
		first, second := process(), process()
		stop := run(t, first)
		for i := range executions {
			_, err := first.Send(t.Context(), "d", fmt.Sprint("x", i), "go", nil).Await(t.Context())
			must(t, err)
		}
		until(t, "all have begun", func() bool { return count(t, first, "quorate_checkpoints WHERE revision>0") == executions })
		run(t, second)
		time.Sleep(3 * time.Second)
		if in, err := second.Inspect(t.Context(), "x0"); err != nil || len(in.Checkpoints) == 0 || !in.Checkpoints[0].Progress || in.Checkpoints[0].Name != "rows" {
			t.Errorf("%+v, %v", in, err)
		}
		stop()
		until(t, "all are done", func() bool { return count(t, second, "executions WHERE data LIKE '%resumed true%'") == executions })
		wantCheckpoints(t, second, 0)
	})
}

func TestCheckpointRows(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		s := f.Store()
		_, err := f.Send(ctx, "d", "x", "go", nil).Await(ctx)
		must(t, err)
		entries, err := s.Sync().Inbox(ctx, store.InboxQuery{})
		must(t, err)
		e, page := entries[0], `"`+strings.Repeat("x", 1<<20)+`"`
		for _, c := range []struct {
			name        string
			revision    int64
			value, want string
		}{
			{"result", 0, "1", "1"}, {"result", 0, "2", "1"}, {"result", 1, "3", "1"},
			{"cursor", 1, "1", "1"}, {"cursor", 3, "3", "3"}, {"cursor", 2, "2", "3"}, {"cursor", 0, "0", "3"},
			{"large", 0, page, page},
		} {
			if got, err := hidden.Of(s).SaveCheckpoint(ctx, e, store.Checkpoint{Name: c.name, Revision: c.revision, Value: c.value}); err != nil || got.Value != c.want {
				t.Errorf("%s at %d: %.20s, %v", c.name, c.revision, got.Value, err)
			}
		}
		var rivals sync.WaitGroup
		var winners sync.Map
		for i := range 60 {
			rivals.Go(func() {
				got, err := hidden.Of(s).SaveCheckpoint(ctx, e, store.Checkpoint{Name: fmt.Sprint("n", i/3), Value: fmt.Sprint(i)})
				if first, _ := winners.LoadOrStore(got.Name, got); err != nil || first != got {
					t.Errorf("%v and %v, %v", first, got, err)
				}
			})
		}
		rivals.Wait()
		if all, err := s.Sync().Checkpoints(ctx, e, ""); err != nil || len(all) != 23 {
			t.Errorf("%d checkpoints, %v", len(all), err)
		}
		if in, err := f.Inspect(ctx, "x"); err != nil || in.MoreCheckpoints != 3 {
			t.Errorf("%+v, %v", in, err)
		}
		_, err = hidden.Of(s).SaveCheckpoint(ctx, e, store.Checkpoint{Name: "bad", Value: "{"})
		testkit.WantErr(t, err, store.ErrInvalid)

		// After a rollback its number is another event's; then that one goes.
		for i, sql := range []string{`UPDATE quorate_inbox SET event='{"id":"other"}'`, "DELETE FROM quorate_inbox"} {
			harness.ByHand(t, f, sql)
			_, err = hidden.Of(s).SaveCheckpoint(ctx, e, store.Checkpoint{Name: "late", Value: "1"})
			testkit.WantErr(t, err, store.ErrGone)
			wantCheckpoints(t, f, []int{23, 0}[i])
		}
	})
}

func TestCheckpointMistakes(t *testing.T) {
	testkit.Slow(t)
	testkit.WantErr(t, memoOf(t.Context(), "m", 1), store.ErrInvalid)
	cases := map[string]func(context.Context) error{
		"used twice":   func(ctx context.Context) error { return errors.Join(memoOf(ctx, "m", 1), memoOf(ctx, "m", 1)) },
		"both Memo":    func(ctx context.Context) error { return errors.Join(memoOf(ctx, "m", 1), fleet.Progress(ctx, "m", 1)) },
		"and Progress": func(ctx context.Context) error { return errors.Join(fleet.Progress(ctx, "m", 1), memoOf(ctx, "m", 1)) },
		"is empty":     func(ctx context.Context) error { return memoOf(ctx, "", 1) },
		"limit of 200": func(ctx context.Context) error { return memoOf(ctx, strings.Repeat("n", 201), 1) },
		"of 1048576":   func(ctx context.Context) error { return memoOf(ctx, "m", strings.Repeat("v", 1<<20)) },
		"hidden":       func(ctx context.Context) error { return memoOf(ctx, "m", struct{ hidden int }{1}) },
		"of 10000":     func(ctx context.Context) error { return memoOf(ctx, "m", 1) },
		"of 16777216":  func(ctx context.Context) error { return memoOf(ctx, "m", 1) },
		"does not fit int": func(ctx context.Context) error {
			stored := memoOf(ctx, "m", "text")
			_, _, err := fleet.Recall[int](ctx, "m")
			return errors.Join(stored, err)
		},
	}
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		fleet.On(fleet.Define[harness.Diary](f.Fleet, "d"), "go", func(ctx context.Context, s *harness.DiaryStep, _ struct{}) error { return cases[s.ID](ctx) })
		for id := range cases {
			_, err := f.Fleet.Send(t.Context(), "d", id, "go", nil).Await(t.Context())
			must(t, err)
		}
		const fill = `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM n WHERE i<%d) INSERT INTO quorate_checkpoints` +
			` SELECT execution_id,seq,i,0,0,%d,hex(zeroblob(%[2]d/2)) FROM quorate_inbox CROSS JOIN n WHERE execution_id='%s'`
		harness.ByHand(t, f.Fleet, "UPDATE quorate_inbox SET checkpoints=seq")
		for id, size := range map[string][2]int{"of 10000": {10_000, 2}, "of 16777216": {16, 1 << 20}} {
			harness.ByHand(t, f.Fleet, fmt.Sprintf(fill, size[0], size[1], id))
		}
		f.Wait()
		for id := range cases {
			harness.TheParked(t, f, id, "checkpoint ", id)
		}
	})
}

// A result is stored even after the timeout, a failed name may be tried again, and a handler whose
// event is gone begins nothing new.
func TestMemoWhenTheHandlerMustStop(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var log harness.Lines
		fleet.On(fleet.Define[harness.Diary](f.Fleet, "d"), "go", func(ctx context.Context, _ *harness.DiaryStep, _ struct{}) (err error) {
			step := func(name string, do func() error) {
				_, err = fleet.Memo(ctx, name, func(context.Context, string) (int, error) { return log.Tally(name), do() })
			}
			step("late", func() error { <-ctx.Done(); return nil })
			step("retried", func() error { return errors.New("busy") })
			step("retried", func() error { harness.ByHand(t, f.Fleet, "DELETE FROM quorate_inbox"); return nil })
			step("never", func() error { return nil })
			log.Add(context.Cause(ctx).Error())
			return err
		}, fleet.WithTimeout(time.Second))
		f.Send("d", "x", "go", nil)
		f.Advance(time.Second)
		log.Want(t, "late", fleet.ErrTimeout.Error(), "retried", "retried", fleet.ErrStopped.Error())
		wantCheckpoints(t, f.Fleet, 0)
	})
}

func TestCheckpointBesideARemovalOnPostgres(t *testing.T) {
	ctx, url := t.Context(), postgrestest.Schema(t)
	f, err := fleet.Open(ctx, postgres.Server(url))
	must(t, err)
	defer f.Close(ctx)
	_, err = f.Send(ctx, "d", "x", "go", nil).Await(ctx)
	must(t, err)
	entries, err := f.Store().Sync().Inbox(ctx, store.InboxQuery{})
	must(t, err)
	save := func(name string) error {
		_, err := hidden.Of(f.Store()).SaveCheckpoint(ctx, entries[0], store.Checkpoint{Name: name, Value: "1"})
		return err
	}
	must(t, save("first"))
	remover, err := pgconn.Connect(ctx, url)
	must(t, err)
	defer remover.Close(ctx)
	must(t, remover.Exec(ctx, "BEGIN; DELETE FROM quorate_inbox").Close())
	saved := make(chan error, 1)
	go func() { saved <- save("second") }()
	until(t, "the write waits or ends", func() bool {
		return len(saved) > 0 || count(t, f, fmt.Sprintf("pg_stat_activity WHERE %d=ANY(pg_blocking_pids(pid))", remover.PID())) > 0
	})
	must(t, remover.Exec(ctx, "COMMIT").Close())
	testkit.WantErr(t, <-saved, store.ErrGone)
	wantCheckpoints(t, f, 0)
}
