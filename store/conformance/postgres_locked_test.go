package conformance

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// A row that another application's transaction holds holds up its own execution and no
// other one, however long it takes.
func TestPostgresOneLockedRowHoldsUpNobodyElse(t *testing.T) {
	url := postgrestest.Schema(t)
	eng := openPostgres(t, url)
	defer eng.Close()
	st, err := store.New(t.Context(), eng, store.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		t.Fatal(err)
	}
	s, err := actor.New(st)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close(context.Background())
	const n = 100
	states := make([]*store.Execution, n)
	for i := range states {
		e := store.NewExecution("d")
		e.ID = fmt.Sprintf("x%02d", i)
		done, err := s.Save(t.Context(), e).Await(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		states[i] = done.Execution()
	}
	other, ok := openPostgres(t, url).(engine.Transactor)
	if !ok {
		t.Fatal("no interactive transactions")
	}
	defer other.Close()
	tx, err := other.Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer tx.Rollback()
	for _, sql := range []string{
		"SELECT id FROM executions WHERE id='x50' FOR UPDATE",
		"INSERT INTO executions(id,definition_id,data,version) VALUES('new','d','{}',1)", // who creates it too waits
	} {
		if _, err := tx.Exec(t.Context(), []engine.Statement{{SQL: sql}}); err != nil {
			t.Fatal(err)
		}
	}

	created := store.NewExecution("d")
	created.ID = "new"
	create := s.Save(t.Context(), created)
	for range 3 {
		futures := make([]*actor.CommitFuture, n)
		for i, e := range states {
			if i != 50 || e.Version == 1 {
				futures[i] = s.Save(t.Context(), e)
			}
		}
		ctx, cancel := context.WithTimeout(t.Context(), 15*time.Second) // of a limit of 30 s
		for i, f := range futures {
			if i == 50 {
				if f != nil {
					states[i] = f.Next()
				}
				continue
			}
			done, err := f.Await(ctx)
			if err != nil {
				t.Fatalf("execution %d: %v", i, err)
			}
			states[i] = done.Execution()
		}
		cancel()
		if f := futures[50]; f != nil {
			defer func() {
				if _, err := f.Await(t.Context()); err != nil {
					t.Errorf("the execution whose row was held: %v", err)
				}
				if _, err := create.Await(t.Context()); !errors.Is(err, store.ErrConflict) && err != nil {
					t.Errorf("the execution that another transaction was about to create: %v", err)
				}
			}()
		}
	}
	tx.Rollback()
}

// A statement that the server breaks off, because it takes too long, fails its own commit
// and no other one of the batch.
func TestPostgresOneSlowStatementHoldsUpNobodyElse(t *testing.T) {
	// Changes of the schema queue behind those of other tests, so they are made without the limit.
	url := postgrestest.Schema(t)
	setUp := openPostgres(t, url)
	defer setUp.Close()
	if _, err := store.New(t.Context(), setUp); err != nil {
		t.Fatal(err)
	}
	if err := setUp.Define(t.Context(), []string{
		`CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN PERFORM pg_sleep(60); RETURN NEW; END$$`,
		`CREATE TRIGGER slow BEFORE INSERT ON executions FOR EACH ROW WHEN (NEW.id='x7') EXECUTE FUNCTION slow()`,
	}); err != nil {
		t.Fatal(err)
	}
	eng := openPostgres(t, url+"&statement_timeout=1s")
	defer eng.Close()
	st, err := store.New(t.Context(), eng, store.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		t.Fatal(err)
	}
	writes := make([]*store.Write, 16)
	for i := range writes {
		e := store.NewExecution("d")
		e.ID = fmt.Sprint("x", i)
		if writes[i], err = st.PrepareCommit(&store.Commit{Execution: e}); err != nil {
			t.Fatal(err)
		}
	}
	st.Apply(t.Context(), writes, func(i int, err error) {
		if i == 7 != errors.Is(err, engine.ErrInterrupted) || i != 7 && err != nil {
			t.Errorf("commit %d: %v", i, err)
		}
	})
}
