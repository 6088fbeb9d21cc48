//go:build extra

package shareddbtest

import (
	"context"
	"encoding/json"
	"maps"
	"net/url"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// openPooled returns a service that reaches its database only through PgBouncer in transaction mode.
func openPooled(t *testing.T, queryMode string, settings ...string) *service {
	bouncer := pgcluster.NewBouncer(t, postgrestest.Database(t), settings...)
	address, err := url.Parse(bouncer.URL)
	must(t, err)
	keys := address.Query()
	keys.Set("default_query_exec_mode", queryMode)
	address.RawQuery = keys.Encode()
	pool := openPool(t, address.String())
	return newService(t, postgres.Like(pool), pool)
}

// In these modes pgx does not ask the server for the types of parameters.
func TestJobsAreSentBehindPgBouncerWithoutPreparedStatements(t *testing.T) {
	const id = `it's "a" \ {b,c} $1`
	in := json.RawMessage(`{"text":"it's \"é\" \\ $2\n"}`)
	for _, mode := range []string{"exec", "simple_protocol"} {
		t.Run(mode, func(t *testing.T) {
			s := openPooled(t, mode)
			s.start()
			tx := s.begin()
			must(t, s.echo.SendTx(s.ctx, postgres.Pgx(tx), "plain "+id, in))
			must(t, s.echo.SendTx(s.ctx, postgres.Pgx(tx), "later "+id, in, fleet.At(time.Now().Add(day))))
			must(t, s.echo.SendTx(s.ctx, postgres.Pgx(tx), "once "+id, in, fleet.Once(id)))
			must(t, s.echo.SendAllTx(s.ctx, postgres.Pgx(tx), maps.All(map[string]json.RawMessage{"a " + id: in, "b " + id: in})))
			_, err := tx.Exec(s.ctx, `SELECT quorate_send('echo','sql '||$1,$2),quorate_send('echo','once '||$1,'0',once=>$1)`, id, string(in))
			must(t, err)
			must(t, tx.Commit(s.ctx))

			s.await("1", "SELECT count(*) FROM quorate_inbox")
			const jobs = `SELECT string_agg(replace(id,$1,state),', ' ORDER BY id) FROM quorate_jobs WHERE coalesce(result,input)=$2`
			if got := s.text(jobs, id, string(in)); got != "a done, b done, later scheduled, once done, plain done, sql done" {
				t.Errorf("the jobs are: %s", got)
			}
		})
	}
}

// A request on another connection would wait for this transaction, and the transaction for that request.
func TestTheFirstSendTxNeedsNoSecondConnectionOfThePooler(t *testing.T) {
	s := openPooled(t, "exec", "default_pool_size = 1")
	tx := s.begin()
	ctx, cancel := context.WithTimeout(s.ctx, 20*time.Second)
	defer cancel()
	must(t, s.echo.SendTx(ctx, postgres.Pgx(tx), "a", json.RawMessage(`1`), fleet.Once("key")))
	must(t, tx.Commit(s.ctx))
	s.start()
	s.await("1", "SELECT result FROM quorate_jobs WHERE id='a'")
}

// With its default server_login_retry, PgBouncer would refuse the fleet for a whole lease.
func TestAShortRestartBehindPgBouncerInterruptsNoJob(t *testing.T) {
	testkit.LongOnly(t)
	t.Parallel()
	server := pgcluster.NewPrimary(t)
	bouncer := pgcluster.NewBouncer(t, server.URL())
	s := newService(t, postgres.Server(bouncer.URL), nil)
	var attempts atomic.Int32
	started, finish := make(chan none), make(chan none)
	job := fleet.Job(s.Fleet, "long", func(ctx context.Context, _ none) (none, error) {
		if attempts.Add(1) == 1 {
			close(started)
		}
		select {
		case <-finish:
		case <-ctx.Done():
			t.Errorf("the job was interrupted: %v", context.Cause(ctx))
		}
		return none{}, ctx.Err()
	})
	s.start()
	result := job.Call(s.ctx, "long/1", none{})
	select {
	case <-started:
	case <-s.ctx.Done():
		t.Fatal("the job has not started")
	}

	server.Crash()
	time.Sleep(2 * time.Second)
	must(t, server.Serve(s.ctx))
	bouncer.Link.Redirect(server.Addr)

	direct, err := pgx.Connect(s.ctx, server.URL())
	must(t, err)
	defer direct.Close(s.ctx)
	awaitRenewal(s.ctx, t, direct)
	close(finish)
	_, err = result.Await(s.ctx)
	must(t, err)
	if n := attempts.Load(); n != 1 {
		t.Errorf("the job ran %d times, want once", n)
	}
}
