//go:build extra

package shareddbtest

import (
	"context"
	"errors"
	"go/build"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

const (
	day  = 24 * time.Hour
	note = "INSERT INTO notes(text,at) VALUES($1,$2)"
)

func wantNotes(t *testing.T, pool *pgxpool.Pool, want string) {
	t.Helper()
	var got string
	must(t, pool.QueryRow(t.Context(), "SELECT coalesce(string_agg(text||to_char(at AT TIME ZONE 'UTC',' MM-DD'),', ' ORDER BY n),'') FROM notes").Scan(&got))
	if got != want {
		t.Errorf("the notes are %q, want %q", got, want)
	}
}

func TestDaysPassOnPostgreSQL(t *testing.T) {
	url := postgrestest.Schema(t)
	config, err := pgxpool.ParseConfig(url)
	must(t, err)
	fleettest.RunOn(t, postgres.Like(config), func(t *testing.T, f *fleettest.Fleet) {
		pool := openPool(t, url)
		daily := fleet.WithBackoff(func(int, error) time.Duration { return day })
		job := fleet.Job(f.Fleet, "job", func(ctx context.Context, _ none) (none, error) {
			if _, err := pool.Exec(ctx, note, "attempt", time.Now()); err != nil {
				return none{}, err
			}
			if fleet.Current(ctx).Attempt == 1 {
				return none{}, errors.New("down")
			}
			return none{}, fleet.Exec(ctx, note, "job", time.Now())
		}, daily)
		alarms := fleet.Define[none](f.Fleet, "alarm")
		fleet.On(alarms, "set", func(_ context.Context, s *fleet.Step[none], _ none) error {
			s.After("ring", 5*day)
			return nil
		})
		fleet.OnTimer(alarms, "ring", func(_ context.Context, s *fleet.Step[none]) error {
			s.Exec(note, "timer", time.Now())
			return nil
		})
		workflow := flow.Define(f.Fleet, "workflow", func(r *flow.Run, _ none) (none, error) {
			if err := flow.Sleep(r, "wait", 40*day); err != nil {
				return none{}, err
			}
			return flow.Do(r, "note", func(ctx context.Context, _ string) (none, error) {
				return none{}, fleet.Exec(ctx, note, "workflow", time.Now())
			})
		})

		must(t, pgx.BeginFunc(t.Context(), pool, func(tx pgx.Tx) error {
			return errors.Join(
				job.SendTx(t.Context(), postgres.Pgx(tx), "job/1", none{}),
				workflow.SendTx(t.Context(), postgres.Pgx(tx), "workflow/1", none{}))
		}))
		f.Send("alarm", "alarm/1", "set", none{})
		wantNotes(t, pool, "attempt 01-01")
		f.Advance(60 * day)
		wantNotes(t, pool, "attempt 01-01, attempt 01-02, job 01-02, timer 01-06, workflow 02-10")
	})
}

func TestTheEngineLivesInFakeTime(t *testing.T) {
	fleettest.RunOn(t, postgres.Server(postgrestest.Schema(t)), func(t *testing.T, f *fleettest.Fleet) {
		fleet.Job(f.Fleet, "job", func(context.Context, none) (none, error) { return none{}, nil }) // an empty fleet cannot run
		eng := f.Store().Sync().Engine()
		wakes := make(chan none, 10)
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		go func() { _ = eng.(engine.Notifier).Listen(ctx, "bell", func() { wakes <- none{} }) }()
		wantWakes := func(when string, want int) {
			t.Helper()
			synctest.Wait()
			if len(wakes) != want {
				t.Errorf("%s: %d wakes, want %d", when, len(wakes), want)
			}
		}
		wantWakes("at first", 1)

		stmts := []engine.Statement{{SQL: "SELECT CAST(? AS bigint)", Args: []engine.Value{engine.Now(0)}}, eng.(engine.Notifier).Notification("bell")}
		tx, err := eng.(engine.Transactor).Begin(ctx)
		must(t, err)
		defer tx.Rollback()
		results, err := tx.Exec(ctx, stmts)
		must(t, err)
		if got, want := results[0].Row(0)[0], engine.Int(time.Now().UnixMicro()); got != want {
			t.Errorf("the present is %v, want %v", got, want)
		}
		wantWakes("before the commit", 1)
		must(t, tx.Commit(ctx))
		wantWakes("after the commit", 2)

		_, err = eng.Exec(ctx, stmts)
		must(t, err)
		wantWakes("after Exec", 3)

		stop()
		if _, err := eng.Exec(ctx, stmts); !errors.Is(err, context.Canceled) || !errors.Is(err, engine.ErrNotApplied) {
			t.Errorf("after the end of the context: %v", err)
		}
	})
}

// A program that uses SQLite must not get pgx with its tests.
func TestFleettestDoesNotImportPgx(t *testing.T) {
	const module = "github.com/quorate/quorate/"
	seen := make(map[string]bool)
	var visit func(dir string)
	visit = func(dir string) {
		seen[dir] = true
		pkg, err := build.ImportDir("../../../../../"+dir, 0)
		must(t, err)
		for _, path := range pkg.Imports {
			if strings.Contains(path, "jackc") {
				t.Errorf("%s imports %s", dir, path)
			}
			if own, ok := strings.CutPrefix(path, module); ok && !seen[own] {
				visit(own)
			}
		}
	}
	visit("actor/fleet/fleettest")
	if !seen["store/engine"] {
		t.Errorf("only these were looked at: %v", seen)
	}
}
