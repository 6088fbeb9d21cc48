package actor

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestKeysBesideOpenTransactions(t *testing.T) {
	testkit.Slow(t)
	eng, err := chainEngines["postgres"](t)(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer eng.Close()
	w := &wire.Wire{Engine: eng}
	s, rival := newStore(t, w), newStore(t, eng)
	defer mustClose(t, s)
	defer mustClose(t, rival)
	for definition, test := range map[string]func(keysCase){
		"in flight":   keysCase.aDeclarationWaitsForWritersInFlight,
		"during fill": keysCase.aPageWaitsForItsRecords,
	} {
		t.Run(definition, func(t *testing.T) {
			defer w.OnWrite(nil)
			withKeys(test)(&recordsCase{t, s, rival, w, definition, nil})
		})
	}
}

// begin opens another service's transaction.
func (c keysCase) begin(stmts ...engine.Statement) engine.Tx {
	tx, err := c.wire.Engine.(engine.Transactor).Begin(c.Context())
	c.must(err)
	c.Cleanup(tx.Rollback)
	_, err = tx.Exec(c.Context(), stmts)
	c.must(err)
	return tx
}

// commitOnceAwaited commits a transaction when another waits for it, or else when do has returned.
func (c keysCase) commitOnceAwaited(tx engine.Tx, do func() error) {
	results, err := tx.Exec(c.Context(), []engine.Statement{{SQL: `SELECT pg_backend_pid()::bigint AS pid`}})
	c.must(err)
	done := make(chan error, 1)
	go func() { done <- do() }()
	for len(done) == 0 && c.countRows(`pg_locks WHERE NOT granted AND ?::int=ANY(pg_blocking_pids(pid))`, results[0].Row(0)[0]) == 0 {
		pass(5 * time.Millisecond)
	}
	c.must(errors.Join(tx.Commit(c.Context()), <-done))
}

func (c keysCase) aDeclarationWaitsForWritersInFlight() {
	c.must(c.members.EnsureIndex(c.Context(), "Team")) // The next declaration changes no trigger.
	tx := c.begin(testkit.Statement(insertForeign, c.id("a"), c.definition, c.document("a", `{"email":"a@x"}`)))
	c.commitOnceAwaited(tx, func() error { return c.members.EnsureUnique(c.Context(), "email") })
	c.wantHolder("a@x", "a")
}

func (c keysCase) aPageWaitsForItsRecords() {
	await(c, c.save("a", member{Email: "a@x"}))
	c.wire.OnWrite(func(stmts []engine.Statement, send wire.Request) (results []engine.Result, err error) {
		if !wire.Has(stmts, "fill keys") {
			return send()
		}
		c.commitOnceAwaited(c.begin(testkit.Statement(`DELETE FROM executions WHERE id=?`, c.id("a"))), func() error {
			results, err = send()
			return nil
		})
		return results, err
	})
	c.unique()
	if n := c.countKeys(); n != 0 {
		c.Errorf("a deleted record has %d keys", n)
	}
}

// Another service's writers may run at REPEATABLE READ, and the server logs the DETAIL of their errors.
func TestKeysOfAWriterWithAnOldSnapshot(t *testing.T) {
	testkit.Slow(t)
	ctx, url := t.Context(), postgrestest.Schema(t)
	s, err := Open(ctx, postgres.Server(url))
	if err != nil {
		t.Fatal(err)
	}
	defer mustClose(t, s)
	members := RecordsOf[member](s, "member")
	c := keysCase{&recordsCase{T: t, definition: "member"}, members, nil}
	conn, err := pgx.Connect(ctx, url)
	c.must(err)
	defer conn.Close(ctx)
	insertAfter := func(meanwhile func(), name string) error {
		return pgx.BeginTxFunc(ctx, conn, pgx.TxOptions{IsoLevel: pgx.RepeatableRead}, func(tx pgx.Tx) error {
			_, err := tx.Exec(ctx, `SELECT 1`)
			c.must(err)
			meanwhile()
			_, err = tx.Exec(ctx, `INSERT INTO executions(id,definition_id,version,data) VALUES($1,'member',1,$2)`, c.id(name), c.document(name, `{"email":"a@x"}`))
			return err
		})
	}
	wantCode := func(err error, code string) {
		t.Helper()
		if refusal, _ := errors.AsType[*pgconn.PgError](err); refusal == nil || refusal.Code != code || strings.Contains(fmt.Sprintf("%+v", *refusal), "@") {
			t.Errorf("got %#v, want the code %s without a key", err, code)
		}
	}
	const serializationFailure, uniqueViolation = "40001", "23505"
	c.must(members.EnsureIndex(ctx, "Team"))
	wantCode(insertAfter(c.unique, "a"), serializationFailure)
	c.must(insertAfter(func() {}, "a"))
	c.wantHolder("a@x", "a")
	wantCode(insertAfter(func() {}, "b"), uniqueViolation)
}
