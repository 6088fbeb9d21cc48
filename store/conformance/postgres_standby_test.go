package conformance

import (
	"context"
	"errors"
	"log/slog"
	"testing"

	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

func succeed(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func sendOne(ctx context.Context, st *store.Store, id string) error {
	w, err := st.PrepareSend(store.Send{DefinitionID: "d", ExecutionID: id, Event: store.Event{ID: id, Kind: "k"}})
	if err == nil {
		st.Apply(ctx, []*store.Write{w}, func(_ int, verdict error) { err = verdict })
	}
	return err
}

// unconfirmed runs a call while the standby is cut off, and returns its error. An administrator
// cancels the call's first waits for the standby, which makes its write visible on the primary.
// During the next wait its context ends.
func unconfirmed(t *testing.T, primary *pgcluster.Server, cancels int, call func(context.Context) error) error {
	t.Helper()
	const waits = " FROM pg_stat_activity WHERE wait_event='SyncRep'"
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() {
		defer cancel()
		ended <- call(ctx)
	}()
	// Await fails if the call has ended, and its error tells the rest.
	for range cancels {
		_ = primary.Await(ctx, "SELECT pg_cancel_backend(pid)"+waits)
	}
	_ = primary.Await(ctx, "SELECT true"+waits)
	cancel()
	err := <-ended
	succeed(t, primary.Await(t.Context(), "SELECT count(pg_cancel_backend(pid))=0"+waits))
	return err
}

func TestPostgresNothingSucceedsWithoutTheSynchronousStandby(t *testing.T) {
	primary := pgcluster.NewPrimary(t)
	standby := pgcluster.NewStandby(t, primary, pgcluster.Synchronous)
	succeed(t, primary.Set(t.Context(), "client_min_messages", "error")) // which hides the server's warning
	for _, name := range []string{"direct", "pgbouncer"} {
		t.Run(name, func(t *testing.T) {
			ctx, url := t.Context(), primary.URL()
			if name == "pgbouncer" {
				url = pgcluster.NewBouncer(t, url).URL
			}
			process := func() (*store.Store, *workspace.Store) {
				eng := openPostgres(t, url)
				t.Cleanup(func() { _ = eng.Close() })
				st, err := store.New(ctx, eng, store.WithLogger(slog.New(slog.DiscardHandler)))
				succeed(t, err)
				ws, err := workspace.New(ctx, eng)
				succeed(t, err)
				return st, ws
			}
			st, ws := process()
			otherSt, otherWs := process()
			standby.Replication.Cut()
			defer standby.Replication.Restore()

			for cancels := range 2 {
				err := unconfirmed(t, primary, cancels, func(ctx context.Context) error { return sendOne(ctx, st, name) })
				testkit.WantErr(t, err, store.ErrOutcomeUnknown)
			}
			ref := workspace.Ref{Tenant: "t", Workspace: name}
			for _, ws := range []*workspace.Store{ws, otherWs} { // the second one finds the event there
				testkit.WantErr(t, unconfirmed(t, primary, 1, func(ctx context.Context) error {
					_, err := ws.Append(ctx, ref, workspace.Entry{ID: "a", Event: []byte(`{"type":"t"}`)})
					return err
				}), store.ErrOutcomeUnknown)
			}
			err := unconfirmed(t, primary, 1, func(ctx context.Context) error {
				return ws.Transact(ctx, ref, func(ctx context.Context, tx *workspace.Tx) error {
					return tx.Append(ctx, workspace.Entry{ID: "b", Event: []byte(`{"type":"t"}`)})
				})
			})
			transaction, ok := errors.AsType[*workspace.UnknownError](err)
			if !ok {
				t.Fatalf("Transact: got %v, want an unknown outcome", err)
			}
			x := store.NewExecution("d")
			err = unconfirmed(t, primary, 1, func(ctx context.Context) error {
				_, err := st.Commit(ctx, &store.Commit{Execution: x})
				return err
			})
			commit, ok := errors.AsType[*store.UnknownError](err)
			if !ok {
				t.Fatalf("Commit: got %v, want an unknown outcome", err)
			}
			_, err = st.Load(ctx, x.ID) // the primary has it
			succeed(t, err)

			committed := func(r store.Resolution, err error) error {
				if err == nil && r != store.ResolutionCommitted {
					t.Errorf("resolved as %v", r)
				}
				return err
			}
			questions := map[string]func(context.Context) error{
				"Settle":            func(ctx context.Context) error { _, err := st.Settle(ctx, commit); return err },
				"Resolve":           func(ctx context.Context) error { return committed(otherSt.Resolve(ctx, commit.Ref)) },
				"workspace Resolve": func(ctx context.Context) error { return committed(otherWs.Resolve(ctx, transaction.Commit)) },
				"Ping":              st.Ping,
			}
			for what, ask := range questions {
				if err := unconfirmed(t, primary, 1, ask); testkit.Kinds(err) != 1 {
					t.Errorf("%s without the standby: got %v, want an error of one kind", what, err)
				}
			}
			standby.Replication.Restore()
			for what, ask := range questions {
				if err := ask(ctx); err != nil {
					t.Errorf("%s with the standby: %v", what, err)
				}
			}
		})
	}

	t.Run("switchover", func(t *testing.T) {
		ctx := t.Context()
		eng := openPostgres(t, primary.URL(standby))
		defer eng.Close()
		st, err := store.New(ctx, eng)
		succeed(t, err)
		const commits = "SELECT count(*) AS n FROM executions"
		settled := count(t, eng, commits)
		succeed(t, primary.Set(ctx, "default_transaction_read_only", "on"))
		testkit.WantErr(t, eng.Ping(ctx), engine.ErrReadOnly)
		testkit.WantErr(t, sendOne(ctx, st, "refused"), engine.ErrReadOnly, engine.ErrNotApplied)
		tx, err := eng.(engine.Transactor).Begin(ctx)
		succeed(t, err)
		_, err = tx.Exec(ctx, []engine.Statement{{SQL: "DELETE FROM executions"}})
		tx.Rollback()
		testkit.WantErr(t, err, engine.ErrReadOnly)
		count(t, eng, commits) // reads go on

		succeed(t, standby.Promote(ctx))
		succeed(t, sendOne(ctx, st, "accepted"))
		succeed(t, eng.Ping(ctx))
		if n := count(t, eng, commits); n != settled {
			t.Errorf("the new primary has %d of %d commits", n, settled)
		}
	})
}
