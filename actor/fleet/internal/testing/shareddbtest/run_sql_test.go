//go:build extra

package shareddbtest

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestARunsSQLDoesNotMeetTheSettingsOfTheStepBefore(t *testing.T) {
	idle := func(context.Context, string) (none, error) { return none{}, nil }
	for name, goOn := range map[string]func(*flow.Run) error{
		"end":  func(*flow.Run) error { return nil },
		"wait": func(r *flow.Run) error { return flow.Sleep(r, "wait", 50*time.Millisecond) },
		"step": func(r *flow.Run) error {
			_, err := flow.Do(r, "next", idle)
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := openService(t, postgrestest.Database(t))
			s.exec(deferredInvoices + "CREATE SCHEMA acme; CREATE TABLE acme.notes(text text)")
			var attempts atomic.Int64
			workflow := flow.Define(s.Fleet, "invoice", func(r *flow.Run, _ none) (none, error) {
				asTenant := func(ctx context.Context, _ string) (none, error) {
					attempts.Add(1)
					return writing(ctx, []string{
						"INSERT INTO invoices VALUES('" + r.ID() + "')",
						"SELECT set_config('search_path','acme',true)",
						"INSERT INTO notes VALUES('step')",
					})
				}
				if _, err := flow.Do(r, "tenant", asTenant); err != nil {
					return none{}, err
				}
				r.Exec("log", "INSERT INTO notes(text) VALUES('run')")
				r.Exec("line", "INSERT INTO public.lines VALUES($1)", r.ID())
				return none{}, goOn(r)
			}, fleet.WithMaxAttempts(1))
			s.start()
			for _, id := range []string{"a", "b"} {
				_, err := workflow.Call(s.ctx, id, none{}).Await(s.ctx)
				must(t, err)
			}
			s.want("step step", "SELECT string_agg(text,' ') FROM acme.notes")
			s.want("run run", notesInOrder)
			s.want("0", "SELECT sum(lines) FROM totals")
			if got := attempts.Load(); got != 2 {
				t.Errorf("two steps have run %d times", got)
			}
		})
	}
}

// The step that waits ends only when the run has written a row for each of the others.
func TestARunsSQLBesideParallelStepsIsNeitherMixedNorHeldUp(t *testing.T) {
	const users = 8
	s := openService(t, postgrestest.Database(t))
	written := make(chan none)
	workflow := flow.Define(s.Fleet, "fan", func(r *flow.Run, _ none) (none, error) {
		waiting := flow.Go(r, "waiting", func(ctx context.Context, _ string) (none, error) {
			select {
			case <-written:
			case <-ctx.Done():
			}
			return none{}, ctx.Err()
		})
		var steps []*flow.Future[none]
		for i := range users {
			user := fmt.Sprint("user ", i)
			steps = append(steps, flow.Go(r, user, func(ctx context.Context, _ string) (none, error) {
				return none{}, fleet.Exec(ctx, "SELECT set_config('app.user',$1,true)", user)
			}))
		}
		for range flow.AsTheyEnd(r, "next", steps...) {
			r.Exec("seen", "INSERT INTO notes(text) VALUES(coalesce(current_setting('app.user',true),''))")
		}
		return waiting.Await()
	})
	s.start()
	call := workflow.Call(s.ctx, "a", none{})
	s.await(fmt.Sprint(users), "SELECT count(*) FROM notes")
	close(written)
	_, err := call.Await(s.ctx)
	must(t, err)
	s.want("0", "SELECT count(*) FROM notes WHERE text<>''")
}

// The commit between the step and the run's SQL loses against the operator's.
func TestAStepBeforeARunsSQLRunsOnceIfTheRunWasSuspendedMeanwhile(t *testing.T) {
	s := openService(t, postgrestest.Database(t))
	var attempts atomic.Int64
	workflow := flow.Define(s.Fleet, "note", func(r *flow.Run, _ none) (none, error) {
		id := r.ID()
		_, err := flow.Do(r, "step", func(ctx context.Context, _ string) (none, error) {
			attempts.Add(1)
			if err := errors.Join(s.Suspend(s.ctx, id), s.Resume(s.ctx, id)); err != nil {
				return none{}, err
			}
			return writing(ctx, []string{"INSERT INTO notes(text) VALUES('step')"})
		})
		r.Exec("log", "INSERT INTO notes(text) VALUES('run')")
		return none{}, err
	})
	s.start()
	_, err := workflow.Call(s.ctx, "a", none{}).Await(s.ctx)
	must(t, err)
	s.want("step run", notesInOrder)
	if got := attempts.Load(); got != 1 {
		t.Errorf("the step has run %d times", got)
	}
}

func TestAMessageAfterAStepsSQLStaysWithTheRunsSQL(t *testing.T) {
	s := openService(t, postgrestest.Database(t))
	s.Publisher("out", func(context.Context, []fleet.Message) error { return fleet.Again(time.Hour) })
	workflow := flow.Define(s.Fleet, "note", func(r *flow.Run, _ none) (none, error) {
		_, err := flow.Do(r, "step", func(ctx context.Context, _ string) (none, error) {
			return writing(ctx, []string{"INSERT INTO notes(text) VALUES('step')"})
		})
		r.Publish("announce", "out", map[string]string{"text": "announcement"})
		r.Exec("refused", "SELECT 1/0")
		return none{}, err
	}, fleet.WithMaxAttempts(1))
	s.start()
	if _, err := workflow.Call(s.ctx, "a", none{}).Await(s.ctx); !errors.Is(err, fleet.ErrParked) {
		t.Fatalf("the call has ended with %v", err)
	}
	s.want("step", notesInOrder)
	s.want("0", "SELECT count(*) FROM quorate_inbox WHERE event LIKE '%announcement%'")
}
