//go:build extra

package shareddbtest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// The application's transactions have nothing in common, so among themselves they must not fail to serialize.
// A job's commit with SQL is serializable too, and reads the inbox. While that is being flushed, PostgreSQL may cancel a sender in its place.
func TestAPoolWhoseTransactionsAreSerializable(t *testing.T) {
	const senders, each = 4, 40
	url := postgrestest.Schema(t)
	pool, err := pgxpool.New(t.Context(), url+"&default_transaction_isolation=serializable")
	must(t, err)
	t.Cleanup(pool.Close)
	// The test watches through another pool, since a serializable read of the inbox does conflict with the workers.
	s := newService(t, postgres.Like(pool), openPool(t, url))
	s.exec("CREATE TABLE totals AS SELECT 0 AS n")
	count := func(ctx context.Context, _ none) (none, error) {
		return none{}, fleet.Exec(ctx, "UPDATE totals SET n=n+1")
	}
	limit := fleet.WithLimit(fleet.Limit{Running: 4, By: path.Dir})
	job := fleet.Job(s.Fleet, "count", count, limit)
	other := newService(t, postgres.Like(pool), pool)
	fleet.Job(other.Fleet, "count", count, limit)

	send := func(tenant, n int) error {
		id := fmt.Sprint(tenant, "/", n)
		return pgx.BeginFunc(s.ctx, pool, func(tx pgx.Tx) error {
			if n%2 == 0 {
				return job.SendTx(s.ctx, postgres.Pgx(tx), id, none{}, fleet.Once("key"))
			}
			_, err := tx.Exec(s.ctx, `SELECT quorate_send('count',$1,'{}',once=>'key')`, id)
			return err
		})
	}
	sendAsAdvised := func(tenant, n int) error {
		for {
			err := send(tenant, n)
			if refused, ok := errors.AsType[*pgconn.PgError](err); !ok || refused.Code != "40001" {
				return err
			}
		}
	}
	sendHalf := func(first int, send func(tenant, n int) error) {
		var sending sync.WaitGroup
		for tenant := range senders {
			sending.Go(func() {
				for n := first; n < first+each/2; n++ {
					if err := send(tenant, n); err != nil {
						t.Errorf("%d/%d: %v", tenant, n, err)
					}
				}
			})
		}
		sending.Wait()
	}
	sendHalf(0, send)
	s.start()
	other.start()
	sendHalf(each/2, sendAsAdvised)
	s.await("0", "SELECT count(*) FROM quorate_inbox")
	want := fmt.Sprintf("%d jobs, %[1]d attempts, total %[1]d", senders*each)
	if got := s.text("SELECT count(*)||' jobs, '||sum(attempts)||' attempts, total '||(SELECT n FROM totals) FROM quorate_jobs"); got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

func TestAKeyUsedSinceTheSnapshotFailsToSerialize(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	for id, send := range map[string]func(pgx.Tx, string) error{
		"go": func(tx pgx.Tx, id string) error {
			return s.echo.SendTx(s.ctx, postgres.Pgx(tx), id, json.RawMessage(`0`), fleet.Once("key"))
		},
		"sql": func(tx pgx.Tx, id string) error {
			_, err := tx.Exec(s.ctx, `SELECT quorate_send('echo',$1,'0',once=>'key')`, id)
			return err
		},
	} {
		late := s.begin()
		_, err := late.Exec(s.ctx, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; SELECT 1")
		must(t, err)
		must(t, pgx.BeginFunc(s.ctx, s.pool, func(tx pgx.Tx) error { return send(tx, id) }))
		var refusal *pgconn.PgError
		if err := send(late, id); !errors.As(err, &refusal) || refusal.Code != "40001" {
			t.Errorf("%s: %v", id, err)
		}
		must(t, late.Rollback(s.ctx))
	}
}
