package conformance

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/workspace"
)

// Without the tenant that a hook sets, these statements would match no row and succeed.
func TestPostgresRefusesSQLThatWouldMissAHookOfThePool(t *testing.T) {
	const ofTenant = " WHERE tenant=current_setting('app.tenant',true)"
	for name, c := range map[string]struct {
		setHook   func(*pgxpool.Config)
		isRefused bool
	}{
		"PrepareConn": {func(c *pgxpool.Config) {
			c.PrepareConn = func(context.Context, *pgx.Conn) (bool, error) { return true, nil }
		}, true},
		"BeforeAcquire": {func(c *pgxpool.Config) {
			//lint:ignore SA1019 Applications still set it.
			c.BeforeAcquire = func(context.Context, *pgx.Conn) bool { return true }
		}, true},
		"AfterRelease": {func(c *pgxpool.Config) { c.AfterRelease = func(*pgx.Conn) bool { return true } }, false},
	} {
		t.Run(name, func(t *testing.T) {
			j, ctx := &jam{T: t}, t.Context()
			config := must(pgxpool.ParseConfig(postgrestest.Schema(t)))(j)
			c.setHook(config)
			s := must(store.Open(ctx, postgres.Like(config)))(j)
			defer s.Close()
			must(0, s.Engine().Define(ctx, []string{"CREATE TABLE accounts(tenant text,n int)"}))(j)
			logs := must(workspace.New(ctx, s.Engine()))(j)
			defer logs.Close()
			transact := func(fn func(context.Context, *workspace.Tx) error) error {
				return logs.Transact(ctx, workspace.Ref{Tenant: "t", Workspace: "w"}, fn)
			}

			must(s.Save(ctx, store.NewExecution("without SQL")))(j)
			restart := &store.Commit{Execution: store.NewExecution("with the SQL of a fleet")}
			restart.Exec("DELETE FROM trace WHERE execution_id=?", "run")
			restart.Exec("DELETE FROM quorate_replies WHERE execution_id=?", "run")
			must(s.Commit(ctx, restart))(j)
			must(0, transact(func(ctx context.Context, tx *workspace.Tx) error {
				return tx.Append(ctx, must(workspace.NewEntry("note", struct{}{}))(j))
			}))(j)

			commit := &store.Commit{Execution: store.NewExecution("with SQL")}
			commit.Exec("UPDATE accounts SET n=1" + ofTenant)
			_, ofCommit := s.Commit(ctx, commit)
			ofWrite := transact(func(_ context.Context, tx *workspace.Tx) error {
				return tx.Exec(engine.Statement{SQL: "UPDATE accounts SET n=1" + ofTenant})
			})
			ofQuery := transact(func(ctx context.Context, tx *workspace.Tx) error {
				_, err := tx.Query(ctx, engine.Statement{SQL: "SELECT n FROM accounts" + ofTenant})
				return err
			})
			for i, err := range []error{ofCommit, ofWrite, ofQuery} {
				isRefused := errors.Is(err, engine.ErrNotApplied) && strings.Contains(err.Error(), name)
				if isRefused != c.isRefused || !isRefused && err != nil {
					t.Errorf("call %d: %v", i, err)
				}
			}
		})
	}
}
