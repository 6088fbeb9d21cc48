//go:build extra

package shareddbtest

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// service is an application on PostgreSQL whose fleet has the job echo, and does not run yet.
type service struct {
	*fleet.Fleet
	t    *testing.T
	ctx  context.Context
	pool *pgxpool.Pool
	echo *fleet.Method[json.RawMessage, json.RawMessage]
}

func echo(_ context.Context, in json.RawMessage) (json.RawMessage, error) { return in, nil }

func openService(t *testing.T, url string) *service {
	return newService(t, postgres.Server(url), openPool(t, url))
}

func newService(t *testing.T, source engine.Source, pool *pgxpool.Pool, opts ...fleet.Option) *service {
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	t.Cleanup(cancel)
	f, err := fleet.Open(ctx, source, opts...)
	must(t, err)
	t.Cleanup(func() { must(t, f.Close(context.Background())) })
	return &service{Fleet: f, t: t, ctx: ctx, pool: pool, echo: fleet.Job(f, "echo", echo)}
}

func (s *service) start() {
	go func() { _ = s.Run(s.ctx) }() // Close waits for it
}

// text returns the one value of a query.
func (s *service) text(sql string, args ...any) (text string) {
	s.t.Helper()
	must(s.t, s.pool.QueryRow(s.ctx, "SELECT coalesce(("+sql+")::text,'')", args...).Scan(&text))
	return text
}

// await repeats a query until it has a value.
func (s *service) await(want, sql string) {
	s.t.Helper()
	for s.text(sql) != want {
		time.Sleep(10 * time.Millisecond)
	}
}

func (s *service) exec(sql string, args ...any) {
	s.t.Helper()
	_, err := s.pool.Exec(s.ctx, sql, args...)
	must(s.t, err)
}

func (s *service) begin() pgx.Tx {
	tx, err := s.pool.Begin(s.ctx)
	must(s.t, err)
	s.t.Cleanup(func() { _ = tx.Rollback(context.Background()) }) // it has ended, unless the test has failed
	return tx
}

var jsonValues = []string{`{"a":1}`, `{}`, `[1,"b"]`, `"é\"\\"`, `1.5`, `true`, `null`, `{"$value":1}`, `{"$value":1,"b":2}`}

func TestSQLSendTakesAnyJSONValue(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	for i, value := range jsonValues {
		s.text("quorate_send('echo',$1,$2)", fmt.Sprint(i), value)
	}
	s.start()
	s.await("0", "SELECT count(*) FROM quorate_jobs WHERE state IN ('queued','running')")
	for i, value := range jsonValues {
		if s.text("SELECT input=$2 AND result=$2 FROM quorate_jobs WHERE id=$1", fmt.Sprint(i), value) != "true" {
			t.Errorf("%s has led to %s", value, s.text("SELECT j FROM quorate_jobs j WHERE id=$1", fmt.Sprint(i)))
		}
	}
}

func TestSQLSendWritesTheRowsOfSendTx(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	// The tokens of a key depend on the hour, so two calls differ if that changes between them.
	const hour = "SELECT date_trunc('hour',clock_timestamp() AT TIME ZONE 'UTC')::text"
	const written = `SELECT (SELECT concat_ws(' ',definition_id,execution_id,slot,due,name,event::jsonb-'id'-'created_time'-'meta',` +
		`event::jsonb->'meta'->'quorate_once',(event::jsonb->'meta')-'quorate_once'=jsonb_build_object('quorate_transaction',extract(epoch FROM pg_postmaster_start_time())::bigint||'/'||pg_current_xact_id()))` +
		` FROM quorate_inbox)||(SELECT string_agg(token,' ' ORDER BY token) FROM quorate_sent WHERE token LIKE '~%')` // the tokens of keys
	rowsOf := func(send func(pgx.Tx) error) (rows string) {
		tx := s.begin()
		must(t, send(tx))
		must(t, tx.QueryRow(s.ctx, written).Scan(&rows))
		must(t, tx.Rollback(s.ctx))
		return rows
	}
	for name, at := range map[string]time.Time{
		"plain":         time.Now().Add(-time.Hour),
		`a "b" \ c/d'e`: time.Date(2200, 1, 2, 3, 4, 5, 6007000, time.UTC),
		"größe/日本/🙂\n":  time.Date(12000, 1, 1, 0, 0, 0, 0, time.UTC),
	} {
		began := s.text(hour)
		fromGo := rowsOf(func(tx pgx.Tx) error {
			return s.SendTx(s.ctx, postgres.Pgx(tx), "d"+name, "i"+name, "k"+name, map[string]int{"n": 1}, fleet.At(at), fleet.Once(name))
		})
		fromSQL := rowsOf(func(tx pgx.Tx) error {
			_, err := tx.Exec(s.ctx, `SELECT quorate_send('d'||$1,'i'||$1,'{"n":1}',kind=>'k'||$1,at=>$2,once=>$1)`, name, at)
			return err
		})
		if fromSQL != fromGo && s.text(hour) == began {
			t.Errorf("the function writes\n%s\nand SendTx\n%s", fromSQL, fromGo)
		}
	}
}

func TestAKeyCountsOnceInSQLAndGo(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	fromGo := func(key string) {
		_, err := s.echo.Send(s.ctx, "a", json.RawMessage(`0`), fleet.Once(key)).Await(s.ctx)
		must(t, err)
	}
	fromSQL := func(id, key, want string) {
		t.Helper()
		if got := s.text("quorate_send('echo',$1,'0',once=>$2)", id, key); got != want {
			t.Errorf("the key %q at %s: %s, want %s", key, id, got, want)
		}
	}
	fromGo("first")
	fromSQL("a", "first", "false")
	fromSQL("a", "second", "true")
	fromSQL("a", "second", "false")
	fromGo("second")
	fromSQL("b", "second", "true")
	fromSQL("b", "", "true")
	fromSQL("b", "", "true")
	if n := s.text("SELECT count(*) FROM quorate_inbox"); n != "5" {
		t.Errorf("%s events, want 5", n)
	}
}

func TestAKeyOfSQLCountsForEachKind(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	fromSQL := func(kind, key, want string) {
		t.Helper()
		if got := s.text("quorate_send('order','a','{}',kind=>$1,once=>$2)", kind, key); got != want {
			t.Errorf("%s with the key %q: %s, want %s", kind, key, got, want)
		}
	}
	fromGo := func(kind string) {
		_, err := s.Send(s.ctx, "order", "a", kind, nil, fleet.Once("81")).Await(s.ctx)
		must(t, err)
	}
	fromSQL("paid", "81", "true")
	fromSQL("refunded", "81", "true")
	fromSQL("paid", "81", "false")
	fromGo("refunded")
	fromGo("disputed")
	fromSQL("disputed", "81", "false")

	// Release 0.12 has used this key, for a kind that nothing tells.
	token, other := plan.OnceTokens(time.Now(), plan.KeyOfSend("order", "a", "80"))
	s.exec("INSERT INTO quorate_sent(token) VALUES($1),($2)", token, other)
	fromSQL("paid", "80", "false")
	fromSQL("refunded", "80", "false")

	if kinds := s.text("SELECT string_agg(event::jsonb->>'kind',' ' ORDER BY seq) FROM quorate_inbox"); kinds != "paid refunded disputed" {
		t.Errorf("the inbox has %s", kinds)
	}
}

func TestSQLSendRefusesBadInput(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	for arguments, want := range map[string]string{
		`NULL,'a','0'`:                                   "definition is empty",
		`'echo','','0'`:                                  "id is empty",
		`'echo',repeat('é',513),'0'`:                     "id is above the limit",
		`'echo','x''00''','0'`:                           "id has the shape of a blob",
		`'echo','` + record.SettingsID + `','0'`:         "own settings",
		`'echo','a',NULL`:                                "data is NULL",
		`'echo','a',to_jsonb(repeat('x',16777216))`:      "data is above the limit",
		`'echo','a','0',kind=>NULL`:                      "kind is empty",
		`'echo','a','0',kind=>'` + record.WakeKind + `'`: "reserved",
	} {
		_, err := s.pool.Exec(s.ctx, "SELECT quorate_send("+arguments+")")
		refusal, isRefused := errors.AsType[*pgconn.PgError](err)
		if !isRefused || refusal.Code != "22023" || !strings.Contains(refusal.Message, want) {
			t.Errorf("%s: %v, want %q", arguments, err, want)
		}
	}
}

func TestASenderNeedsOnlyTheRightToExecute(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	schema, role := s.text("current_schema()"), "sender_"+strings.ToLower(rand.Text())
	// The role exists only within a transaction that is rolled back.
	as := func(grant, sql string) error {
		tx := s.begin()
		defer func() { must(t, tx.Rollback(s.ctx)) }()
		_, err := tx.Exec(s.ctx, fmt.Sprintf("CREATE ROLE %s; GRANT USAGE ON SCHEMA %s TO %[1]s; %[3]s; SET LOCAL ROLE %[1]s; SET LOCAL search_path=''", role, schema, grant))
		must(t, err)
		_, err = tx.Exec(s.ctx, sql)
		return err
	}
	send := "SELECT " + schema + ".quorate_send('echo','a','0',once=>'key')"
	err := as("", send)
	if err == nil || !strings.Contains(err.Error(), "permission denied for function") {
		t.Errorf("without the right: %v", err)
	}
	must(t, as("GRANT EXECUTE ON FUNCTION quorate_send TO "+role, send))
	must(t, as("GRANT SELECT ON quorate_demand TO "+role, "SELECT * FROM "+schema+".quorate_demand"))
	must(t, as("", "SELECT pg_sequence_last_value('"+schema+".quorate_send_calls')")) // as a worker does
}

func TestCancelSparesASQLSendThatCommitsAfterIt(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	s.text(`quorate_send('echo','early','1')`)
	tx := s.begin()
	_, err := tx.Exec(s.ctx, `SAVEPOINT nested; SELECT quorate_send('echo','late','2')`)
	must(t, err)
	for _, id := range []string{"early", "late"} {
		_, err = s.Cancel(s.ctx, "echo", id).Await(s.ctx)
		must(t, err)
	}
	must(t, tx.Commit(s.ctx))
	s.start()
	s.await("0", "SELECT count(*) FROM quorate_inbox")
	if got := s.text("SELECT string_agg(id||' '||state,', ' ORDER BY id) FROM quorate_jobs"); got != "early cancelled, late done" {
		t.Errorf("the jobs are: %s", got)
	}
}

// The listener stands for a worker of any release. Nobody handles the events, so nothing else notifies.
func TestAWorkerNotifiesAfterTheCommitOfASQLSend(t *testing.T) {
	url := postgrestest.Database(t)
	s := openService(t, url)
	listener, err := pgx.Connect(s.ctx, url)
	must(t, err)
	defer listener.Close(s.ctx)
	_, err = listener.Exec(s.ctx, "LISTEN "+store.InboxChannel)
	must(t, err)
	s.text(`quorate_send('other','first','0')`)
	s.start()
	_, err = listener.WaitForNotification(s.ctx)
	must(t, err)

	tx := s.begin()
	sender := tx.Conn().PgConn().PID()
	_, err = tx.Exec(s.ctx, `SELECT quorate_send('other','second','0')`)
	must(t, err)
	// Those that come before the commit do not count.
	for err == nil {
		quiet, cancel := context.WithTimeout(s.ctx, 300*time.Millisecond)
		_, err = listener.WaitForNotification(quiet)
		cancel()
	}
	must(t, tx.Commit(s.ctx))
	n, err := listener.WaitForNotification(s.ctx)
	must(t, err)
	if n.PID == sender {
		t.Error("the application's transaction has notified")
	}
}

// looks counts how often the workers ask for the calls of the function.
type looks struct{ atomic.Int64 }

func TestOnlyADatabaseThatUsesSQLSendIsWatchedClosely(t *testing.T) {
	url := postgrestest.Schema(t)
	var n looks
	fleettest.RunOn(t, n.count(postgres.Server(url)), func(t *testing.T, f *fleettest.Fleet) {
		pool := openPool(t, url)
		fleet.Job(f.Fleet, "echo", echo)
		fleet.Job(f.Fleet, "other", echo)
		within := func(d time.Duration) int64 {
			before := n.Load()
			time.Sleep(d)
			return n.Load() - before
		}
		f.Wait()
		if got := within(15 * time.Second); got > 2 {
			t.Errorf("%d looks before the first call", got)
		}
		_, err := pool.Exec(t.Context(), `SELECT quorate_send('echo','a','0')`)
		must(t, err)
		time.Sleep(15 * time.Second)
		if got := within(time.Second); got < 24 || got > 26 {
			t.Errorf("%d looks a second, want 25", got)
		}
	})
}

func (n *looks) count(source engine.Source) engine.Source {
	return func(ctx context.Context) (engine.Engine, error) {
		eng, err := source(ctx)
		if err != nil {
			return nil, err
		}
		return counting{eng.(engine.Notifier), n}, nil
	}
}

type counting struct {
	engine.Notifier
	looks *looks
}

func (c counting) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if stmts[0].Name == "count calls" {
		c.looks.Add(1)
	}
	return c.Notifier.Query(ctx, level, stmts)
}
