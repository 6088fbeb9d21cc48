package conformance

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/workspace"
)

// jam is a process whose writes an open transaction of the application is in the way of.
type jam struct {
	*testing.T
	ctx  context.Context
	s    *actor.Store
	app  *pgx.Conn
	tx   pgx.Tx
	ws   *workspace.Store
	log  *actor.Log
	lock *coordination.Provider

	asksForOwn bool // the commits of scripts ask for a real transaction
}

// The table gate makes statements slow or failing for as long as it has a row.
const jamTables = `CREATE TABLE accounts(id int PRIMARY KEY,n int NOT NULL DEFAULT 0); INSERT INTO accounts SELECT generate_series(0,300);
CREATE TABLE names(id int PRIMARY KEY); CREATE TABLE other(id int);
CREATE TABLE orders(account int REFERENCES accounts); CREATE TABLE later(account int REFERENCES accounts DEFERRABLE INITIALLY DEFERRED);
CREATE TABLE gate(id int); INSERT INTO gate VALUES(1);
CREATE FUNCTION crawl() RETURNS void LANGUAGE plpgsql AS $$BEGIN WHILE EXISTS(SELECT FROM gate) LOOP PERFORM pg_sleep(0.05); END LOOP; END$$;
CREATE FUNCTION fail(code text) RETURNS void LANGUAGE plpgsql AS $$BEGIN IF EXISTS(SELECT FROM gate) THEN RAISE USING errcode=code; END IF; END$$`

func must[T any](v T, err error) func(*jam) T {
	return func(j *jam) T {
		j.Helper()
		if err != nil {
			j.Fatal(err)
		}
		return v
	}
}

func newJam(t *testing.T, settings string, opts ...actor.Option) *jam {
	return newJamOn(t, postgres.Server, settings, opts...)
}

func newJamOn(t *testing.T, server func(string, ...postgres.Option) engine.Source, settings string, opts ...actor.Option) *jam {
	url, quiet := postgrestest.Schema(t), slog.New(slog.DiscardHandler)
	j := &jam{T: t, ctx: t.Context()}
	if settings != "" { // they are not for the creation of the tables
		must(0, must(store.Open(j.ctx, postgres.Server(url)))(j).Close())(j)
	}
	j.s = must(actor.Open(j.ctx, server(url+settings, postgres.WithLogger(quiet)), append(opts, actor.WithLogger(quiet))...))(j)
	t.Cleanup(func() { _ = testkit.Abandon(j.s.Close) })
	j.app = must(pgx.Connect(j.ctx, url))(j)
	t.Cleanup(func() { _ = j.app.Close(context.Background()) })
	must(j.app.Exec(j.ctx, jamTables))(j)
	return j
}

// hold runs SQL in the open transaction.
func (j *jam) hold(sql string) {
	if j.tx == nil {
		j.tx = must(j.app.Begin(j.ctx))(j)
	}
	must(j.tx.Exec(j.ctx, sql))(j)
}

func (j *jam) release() {
	if j.tx != nil {
		must(0, j.tx.Rollback(j.ctx))(j)
	}
	must(j.app.Exec(j.ctx, "DELETE FROM gate"))(j)
}

// A begun write returns the function that waits for its end.
type begun func() error

func await[T any](j *jam, f *actor.Future[T]) begun {
	return func() error { _, err := f.Await(j.ctx); return err }
}

func inBackground(write func() error) begun {
	end := make(chan error, 1)
	go func() { end <- write() }()
	return func() error { return <-end }
}

func commitWith(id, sql string, args ...any) *store.Commit {
	c := &store.Commit{Execution: store.NewExecution("d")}
	if c.Execution.ID = id; sql != "" {
		c.Exec(sql, args...)
	}
	return c
}

func (j *jam) commit(id, sql string, args ...any) begun {
	return await(j, &j.s.Commit(j.ctx, commitWith(id, sql, args...)).Future)
}

func eventFor(id, event string) store.Send {
	return store.Send{DefinitionID: "d", ExecutionID: id, Event: store.Event{ID: event, Kind: "k"}}
}

func spaceOf(i int) workspace.Ref { return workspace.Ref{Tenant: "t", Workspace: fmt.Sprint("w", i)} }

func entryOf(id string) workspace.Entry {
	return workspace.Entry{ID: id, Event: []byte(`{"type":"k"}`)}
}

func (j *jam) holdWorkspaces(n int) {
	j.ws = must(workspace.New(j.ctx, j.s.Sync().Engine()))(j)
	j.log = must(actor.NewLog(j.ws))(j)
	j.Cleanup(func() { _ = testkit.Abandon(j.log.Close); _ = j.ws.Close() })
	j.hold(fmt.Sprintf("INSERT INTO quorate_ws_workspaces(tenant_id,workspace_id,revision,token,head_seq,head_ts,hold,hold_us) SELECT 't','w'||i,0,'',0,0,'',0 FROM generate_series(0,%d) i", n-1))
}

// way is how writes come to wait. Those numbered from n on do not, if numbers matter.
type way struct {
	name, settings string
	prepare        func(j *jam, n int)
	write          func(j *jam, i int) begun
	all, fails     bool // whatever their number; they fail after one try
	single         bool // each is a request of its own
}

func holding(sql string) func(*jam, int) {
	return func(j *jam, n int) { j.hold(strings.ReplaceAll(sql, "?", fmt.Sprint(n))) }
}

func running(sql string) func(*jam, int) begun {
	return func(j *jam, i int) begun {
		return j.commit(fmt.Sprint("x", i), strings.ReplaceAll(sql, "?", "$1::int"), slices.Repeat([]any{i}, min(1, strings.Count(sql, "?")))...)
	}
}

const (
	lockAccounts = "SELECT FROM accounts WHERE id<? FOR UPDATE"
	credit       = "UPDATE accounts SET n=n+1 WHERE id=?"
)

var ways = []way{
	{name: "rows", prepare: holding(lockAccounts), write: running(credit)},
	{name: "one row", prepare: holding(lockAccounts), write: running("UPDATE accounts SET n=n+1 WHERE id=0"), all: true},
	{name: "table", prepare: holding("LOCK TABLE names"), write: running("INSERT INTO names VALUES(?)"), all: true},
	{name: "unique key", prepare: holding("INSERT INTO names SELECT generate_series(0,?-1)"), write: running("INSERT INTO names VALUES(?)")},
	{name: "foreign key", prepare: holding(lockAccounts), write: running("INSERT INTO orders VALUES(?)")},
	{name: "deferred key", prepare: holding(lockAccounts), write: running("INSERT INTO later VALUES(?)")},
	{name: "advisory lock", prepare: holding("SELECT pg_advisory_xact_lock('gate'::regclass::int,i) FROM generate_series(0,?-1) i"),
		write: running("SELECT pg_advisory_xact_lock('gate'::regclass::int,?)")},
	{name: "long lock_timeout", settings: "&lock_timeout=20s", prepare: holding("INSERT INTO executions(id,definition_id,data,version) SELECT 'x'||i,'d','{}',1 FROM generate_series(0,?-1) i"), write: running("")},
	{name: "slow", write: running("SELECT crawl()"), all: true},
	{name: "statement_timeout", settings: "&statement_timeout=500ms", write: running("SELECT crawl()"), all: true},
	{name: "deadlock", write: running("SELECT fail('40P01')"), all: true},
	{name: "serialization", write: running("SELECT fail('40001')"), all: true},
	{name: "out of memory", write: running("SELECT fail('53200')"), all: true},
	{name: "foreign server", write: running("SELECT fail('08001')"), all: true},
	{name: "refused", write: running("SELECT fail('23514')"), all: true, fails: true},
	{name: "executions", prepare: holding("INSERT INTO executions(id,definition_id,data,version) SELECT 'x'||i,'d','{}',1 FROM generate_series(0,?-1) i"), write: running("")},
	{name: "inbox", prepare: func(j *jam, n int) {
		must(j.s.Send(j.ctx, slices.Repeat([]store.Send{eventFor("x", "e")}, n)...).Await(j.ctx))(j)
		j.hold("SELECT FROM quorate_inbox FOR UPDATE")
	}, write: func(j *jam, i int) begun {
		return await(j, hidden.Of(j.s).Drop(j.ctx, &store.InboxEntry{Seq: int64(i + 1)}))
	}},
	{name: "once", prepare: func(j *jam, n int) {
		j.hold("")
		for i := range n {
			must(0, j.s.Sync().SendTx(j.ctx, postgres.Pgx(j.tx), "key", eventFor(fmt.Sprint("x", i), "e")))(j)
		}
	}, write: func(j *jam, i int) begun {
		return await(j, j.s.SendOnce(j.ctx, "key", eventFor(fmt.Sprint("x", i), "e")))
	}},
	{name: "synchronous", single: true, prepare: holding(lockAccounts), write: func(j *jam, i int) begun {
		return inBackground(func() error {
			_, err := j.s.Sync().Commit(j.ctx, commitWith(fmt.Sprint("x", i), credit, i))
			return err
		})
	}},
	{name: "exec", single: true, fails: true, prepare: holding(lockAccounts), write: func(j *jam, i int) begun {
		return inBackground(func() error {
			_, err := j.s.Sync().Engine().Exec(j.ctx, []engine.Statement{testkit.Statement(credit, i)})
			return err
		})
	}},
	{name: "delete", single: true, prepare: func(j *jam, n int) {
		must(j.app.Exec(j.ctx, "INSERT INTO executions(id,definition_id,data,version) SELECT 'x'||i,'d','{}',1 FROM generate_series(0,2*$1::int) i", n))(j)
		j.hold(fmt.Sprint("SELECT FROM executions WHERE substr(id,2)::int<", n, " FOR UPDATE"))
	}, write: func(j *jam, i int) begun {
		return inBackground(func() error { return j.s.Sync().Delete(j.ctx, &store.Execution{ID: fmt.Sprint("x", i), Version: 1}) })
	}},
	{name: "replay", single: true, fails: true, prepare: func(j *jam, n int) {
		must(j.s.Send(j.ctx, slices.Repeat([]store.Send{eventFor("x", "e")}, n)...).Await(j.ctx))(j)
		must(j.app.Exec(j.ctx, "UPDATE quorate_inbox SET parked=1"))(j)
		j.hold("SELECT FROM quorate_inbox FOR UPDATE")
	}, write: func(j *jam, i int) begun {
		return inBackground(func() error {
			_, err := hidden.Of(j.s.Sync()).Tables().DB().Exec(j.ctx, inboxrow.Replay(engine.PostgreSQL, time.Now(), []int64{int64(i + 1)}, nil, ""))
			return err
		})
	}},
	{name: "log", prepare: (*jam).holdWorkspaces, write: func(j *jam, i int) begun { return await(j, j.log.Append(j.ctx, spaceOf(i), entryOf("e"))) }},
	{name: "append", single: true, prepare: (*jam).holdWorkspaces, write: func(j *jam, i int) begun {
		return inBackground(func() error { _, err := j.ws.Append(j.ctx, spaceOf(i), entryOf("e")); return err })
	}},
	{name: "transact", prepare: (*jam).holdWorkspaces, write: func(j *jam, i int) begun {
		return inBackground(func() error {
			return j.ws.Transact(j.ctx, spaceOf(i), func(ctx context.Context, tx *workspace.Tx) error { return tx.Append(ctx, entryOf("e")) })
		})
	}},
	{name: "locks", prepare: func(j *jam, n int) {
		j.lock = must(coordination.New(j.ctx, j.s.Sync().Engine()))(j)
		j.Cleanup(func() { _ = testkit.Abandon(j.lock.Close) })
		for i := range n {
			must(0, j.lockAndUnlock(i))(j)
		}
		j.hold("SELECT FROM quorate_locks FOR UPDATE")
	}, write: func(j *jam, i int) begun { return inBackground(func() error { return j.lockAndUnlock(i) }) }},
}

// waysToBlockABatch are those that a short run also tries with shared transactions.
var waysToBlockABatch = []string{"rows", "table", "deferred key", "slow", "deadlock", "refused"}

func (j *jam) lockAndUnlock(i int) error {
	l, err := j.lock.Lock(fmt.Sprint("l", i), coordination.LockOptions{})
	if err != nil {
		return err
	}
	held, err := l.Acquire(j.ctx)
	if err != nil {
		return err
	}
	return held.Release(j.ctx)
}

// patience is far above what unrelated writes take, and below the time limit of those that wait.
const patience = 10 * time.Second

// However writes come to wait, unrelated ones end before them. With -v it logs how long those took.
func TestPostgresBlockedWritesHoldUpNobodyElse(t *testing.T) {
	postgrestest.Require(t)
	n, gaps := testkit.Size(64, 200), testkit.Size([]time.Duration{time.Millisecond}, []time.Duration{0, 10 * time.Millisecond})
	for _, w := range ways {
		for _, gap := range gaps {
			t.Run(fmt.Sprint(w.name, "/", gap), func(t *testing.T) {
				if !testkit.Long() {
					t.Parallel()
				}
				w.run(newJam(t, w.settings), n, testkit.Size(1, 5), gap)
			})
			if testkit.Long() || slices.Contains(waysToBlockABatch, w.name) {
				t.Run(fmt.Sprint(w.name, "/shared/", gap), func(t *testing.T) {
					if !testkit.Long() {
						t.Parallel()
					}
					w.run(newJamOn(t, sharingServer, w.settings), n, testkit.Size(1, 5), gap)
				})
			}
		}
	}
}

func (w way) run(j *jam, n, laterRounds int, gap time.Duration) {
	if w.prepare != nil {
		w.prepare(j, n)
	}
	var blocked, unrelated sync.WaitGroup
	var released atomic.Bool
	var mu sync.Mutex
	slowest, next := make(map[string]time.Duration), n+100
	watch := func(kind string, end begun) {
		began := time.Now()
		unrelated.Go(func() {
			if err := end(); err != nil || released.Load() {
				j.Errorf("an unrelated %s has ended with %v; behind the blocked writes: %v", kind, err, released.Load())
			}
			mu.Lock()
			defer mu.Unlock()
			slowest[kind] = max(slowest[kind], time.Since(began).Round(time.Millisecond))
		})
	}
	others := func() {
		next++
		watch("send", await(j, j.s.Send(j.ctx, eventFor(fmt.Sprint("free", next), "e"))))
		watch("send once", await(j, j.s.SendOnce(j.ctx, "key", eventFor(fmt.Sprint("once", next), "e"))))
		watch("commit", j.commit(fmt.Sprint("free", next), ""))
		watch("statement", j.commit(fmt.Sprint("other", next), "INSERT INTO other VALUES(1)"))
		if !w.all {
			watch("write of the same kind", w.write(j, next-100))
		}
	}
	for i := range n {
		end := w.write(j, i)
		blocked.Go(func() {
			if err := end(); w.fails != (err != nil) || !w.fails && !released.Load() {
				j.Errorf("blocked write %d has ended with %v; released: %v", i, err, released.Load())
			}
		})
		if time.Sleep(gap); i%20 == 19 {
			others()
		}
	}
	for range laterRounds {
		time.Sleep(100 * time.Millisecond)
		others()
	}
	through := make(chan struct{})
	go func() {
		if unrelated.Wait(); w.fails {
			blocked.Wait()
		}
		close(through)
	}()
	select {
	case <-through:
	case <-time.After(patience):
	}
	released.Store(true)
	j.release()
	began := time.Now()
	<-through
	blocked.Wait()
	j.Log("slowest:", slowest, "blocked writes after their release:", time.Since(began).Round(time.Millisecond))
}

// firstTries counts the requests that are not a repetition.
type firstTries struct {
	*postgres.Engine
	begun, ended atomic.Int64
}

func (e *firstTries) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if stage, _ := heldup.Of(ctx); stage.Tries == 0 {
		e.begun.Add(1)
		defer e.ended.Add(1)
	}
	return e.Engine.Exec(ctx, stmts)
}

// A send passes the queue of single calls that are blocked all at once, however small the pool is.
func TestPostgresBlockedWritesHoldNoPlaceBeforeABatch(t *testing.T) {
	postgrestest.Require(t)
	n := testkit.Size(64, 200)
	for _, w := range ways {
		if !w.single {
			continue
		}
		for _, conns := range []int{1, 2} {
			t.Run(fmt.Sprint(w.name, "/", conns), func(t *testing.T) {
				t.Parallel()
				var tries firstTries
				j := newJamOn(t, func(url string, opts ...postgres.Option) engine.Source {
					return func(ctx context.Context) (_ engine.Engine, err error) {
						tries.Engine, err = postgres.Open(ctx, url, append(opts, postgres.WithMaxConns(conns))...)
						return &tries, err
					}
				}, "")
				w.prepare(j, n)
				all := tries.begun.Load() + int64(n)
				var ends []begun
				for i := range n {
					ends = append(ends, w.write(j, i))
				}
				for tries.begun.Load() < all {
					time.Sleep(time.Millisecond)
				}
				before := tries.ended.Load()
				must(j.s.Send(j.ctx, eventFor("free", "e")).Await(j.ctx))(j)
				if passed := tries.ended.Load() - before; passed > int64(n*3/4) {
					t.Errorf("%d requests went before a send, with %d blocked calls", passed, n)
				}
				j.release()
				for _, end := range ends {
					if err := end(); err != nil && !(w.fails && errors.Is(err, engine.ErrLocked)) {
						t.Error(err)
					}
				}
			})
		}
	}
}

// What follows a write that waits, for the same execution or workspace, stays behind it.
func TestPostgresBlockedWritesKeepTheirOrder(t *testing.T) {
	t.Parallel()
	j := newJam(t, "")
	j.holdWorkspaces(1)
	must(0, j.s.Sync().SendTx(j.ctx, postgres.Pgx(j.tx), "key", eventFor("x", "undone")))(j)
	ends := []begun{await(j, j.s.SendOnce(j.ctx, "key", eventFor("x", "first")))}
	var want []string
	for i := range 20 {
		id := fmt.Sprint(i)
		want = append(want, id)
		ends = append(ends, await(j, j.s.Send(j.ctx, eventFor("x", id))), await(j, j.log.Append(j.ctx, spaceOf(0), entryOf(id))))
		must(j.s.Send(j.ctx, eventFor("y", id)).Await(j.ctx))(j)
		must(j.log.Append(j.ctx, spaceOf(1), entryOf(id)).Await(j.ctx))(j)
	}
	j.release()
	for _, end := range ends {
		must(0, end())(j)
	}
	for sql, want := range map[string][]string{
		"SELECT event::json->>'id' FROM quorate_inbox WHERE execution_id='x' ORDER BY seq": append([]string{"first"}, want...),
		"SELECT event_id FROM quorate_ws_events WHERE workspace_id='w0' ORDER BY seq":      want,
	} {
		if got := must(pgx.CollectRows(must(j.app.Query(j.ctx, sql))(j), pgx.RowTo[string]))(j); !slices.Equal(got, want) {
			t.Errorf("%s: %v", sql, got)
		}
	}
}

// Writes that wait take half of the room at most. The others, and those whose time is up, say why
// they were not applied.
func TestPostgresBlockedWritesLeaveRoom(t *testing.T) {
	t.Parallel()
	j := newJam(t, "", actor.WithMaxPending(8, 0), actor.WithStore(store.WithTimeLimit(2*time.Second)))
	j.hold("SELECT FROM accounts FOR UPDATE")
	var ends []begun
	for i := range 20 {
		ends = append(ends, j.commit(fmt.Sprint("x", i), credit, i))
	}
	locked := 0
	for _, end := range ends {
		// A loaded machine may not hear the server's answer to a cancellation in time.
		if err := end(); errors.Is(err, engine.ErrLocked) && engine.OutcomeOf(err) == engine.NotApplied {
			locked++
		} else if err == nil {
			t.Error("a write has succeeded")
		}
	}
	if locked < 16 {
		t.Errorf("%d writes say that they were locked out, want those that found no room at least", locked)
	}
	if rows := j.s.Stats().Writes.Waiting; rows > 0 {
		t.Errorf("%d callers wait for room", rows)
	}
}

// A stalled disk holds up all sends in the same way, since they wait for the lock that extends the table.
func TestPostgresBlockedSendsAllWait(t *testing.T) {
	t.Parallel()
	j := newJam(t, "", actor.WithMaxPending(64, 0))
	j.hold("LOCK quorate_inbox IN SHARE MODE")
	var ends []begun
	for i := range 60 {
		if id := fmt.Sprint(i); i%2 == 0 {
			ends = append(ends, await(j, j.s.Send(j.ctx, eventFor(id, id))))
		} else {
			ends = append(ends, await(j, j.s.SendOnce(j.ctx, "key", eventFor(id, id))))
		}
	}
	time.Sleep(2 * time.Second)
	j.release()
	for _, end := range ends {
		must(0, end())(j)
	}
}

// Steps that wait for a row leave the fleet's workers to others, and take effect once.
func TestPostgresBlockedStepsHoldUpNoEvents(t *testing.T) {
	t.Parallel()
	n := testkit.Size(32, 200)
	j := newJam(t, "")
	f := must(fleet.New(j.s, fleet.WithConcurrency(4), fleet.WithLogger(slog.New(slog.DiscardHandler))))(j)
	add := fleet.OnCall(fleet.Define[struct{}](f, "account"), "credit", func(_ context.Context, s *fleet.Step[struct{}], id int) (int, error) {
		s.Exec(credit, id)
		return id, nil
	})
	ctx, stop := context.WithCancel(j.ctx)
	stopped := inBackground(func() error { return f.Run(ctx) })
	defer func() { stop(); _ = stopped() }()
	must(add.Call(j.ctx, "free", 1).Await(j.ctx))(j)
	j.hold("SELECT FROM accounts WHERE id=0 FOR UPDATE")
	var ends []begun
	var slowest time.Duration
	for i := range n {
		ends = append(ends, inBackground(func() error { _, err := add.Call(j.ctx, fmt.Sprint("x", i), 0).Await(j.ctx); return err }))
		if i%8 == 7 {
			began := time.Now()
			ctx, cancel := context.WithTimeout(j.ctx, patience)
			must(add.Call(ctx, "free", 1).Await(ctx))(j)
			cancel()
			slowest = max(slowest, time.Since(began))
		}
	}
	t.Log("the slowest unrelated call took", slowest)
	j.release()
	for _, end := range ends {
		must(0, end())(j)
	}
	var got int
	if must(0, j.app.QueryRow(j.ctx, "SELECT n FROM accounts WHERE id=0").Scan(&got))(j); got != n {
		t.Errorf("%d steps took effect, want %d", got, n)
	}
}

// A change of the schema that waits behind a reader, as pg_dump is one, lets senders pass.
func TestPostgresMigrationHoldsUpNoSender(t *testing.T) {
	t.Parallel()
	j := newJam(t, "")
	j.hold("LOCK TABLE quorate_inbox IN ACCESS SHARE MODE")
	migrated := inBackground(func() error {
		return j.s.Sync().Engine().Define(j.ctx, []string{"ALTER TABLE quorate_inbox ADD COLUMN IF NOT EXISTS extra int"})
	})
	for waits := false; !waits; time.Sleep(5 * time.Millisecond) {
		must(0, j.tx.QueryRow(j.ctx, "SELECT EXISTS(SELECT FROM pg_locks WHERE relation='quorate_inbox'::regclass AND NOT granted)").Scan(&waits))(j)
	}
	var slowest time.Duration
	for range testkit.Size(3, 300) {
		began := time.Now()
		ctx, cancel := context.WithTimeout(j.ctx, patience)
		must(j.s.Send(ctx, eventFor("x", "e")).Await(ctx))(j)
		cancel()
		slowest = max(slowest, time.Since(began))
		time.Sleep(20 * time.Millisecond)
	}
	t.Log("the slowest send took", slowest)
	j.release()
	must(0, migrated())(j)
	must(j.app.Exec(j.ctx, "SELECT extra FROM quorate_inbox"))(j)
}
