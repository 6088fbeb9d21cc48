package client_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

// onOneNode runs a test on a simulated rqlite 8, and on a real node if there is an rqlited.
func onOneNode(t *testing.T, foreignKeys bool, test func(t *testing.T, e *client.Engine)) {
	opts, flags := []rqlitetest.Option{rqlitetest.Emulate("v8.43.4")}, []string{}
	if foreignKeys {
		opts, flags = append(opts, rqlitetest.ForeignKeys()), append(flags, "-fk")
	}
	t.Run("simulated", func(t *testing.T) {
		inBubble(t, func(t *testing.T, _ *rqlitetest.Cluster, e *client.Engine) { test(t, e) }, opts...)
	})
	t.Run("real", func(t *testing.T) {
		c, err := rqlited.Start(within(t, time.Minute), rqlited.Options{Binary: testkit.Rqlited(t), Nodes: 1, ExtraArgs: flags})
		succeeds(t, err)
		t.Cleanup(func() { c.Close() })
		e, err := client.Open(t.Context(), c.URLs())
		succeeds(t, err)
		t.Cleanup(func() { e.Close() })
		test(t, e)
	})
}

func succeeds(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantRefused(t *testing.T, err error, index int, cure string) {
	t.Helper()
	refused, ok := errors.AsType[*engine.StatementError](err)
	if !ok || !errors.Is(err, engine.ErrNotApplied) || index >= 0 && refused.Index != index || !strings.Contains(refused.Message, cure) {
		t.Errorf("got %v, want a refusal of statement %d that says %q", err, index, cure)
	}
}

func transact(t *testing.T, e *client.Engine, stmts ...engine.Statement) error {
	logs, err := workspace.New(t.Context(), e)
	succeeds(t, err)
	defer logs.Close()
	return logs.Transact(t.Context(), workspace.Ref{Tenant: "t", Workspace: "w"}, func(_ context.Context, tx *workspace.Tx) error {
		return tx.Exec(stmts...)
	})
}

func TestAFailureBesideReturningStoresNothing(t *testing.T) {
	onOneNode(t, false, func(t *testing.T, e *client.Engine) {
		succeeds(t, e.Define(t.Context(), []string{`CREATE TABLE seats(n INTEGER PRIMARY KEY)`, `INSERT INTO seats VALUES(1)`}))
		free, taken := engine.Statement{SQL: `INSERT INTO seats VALUES(2)`}, returning(`INSERT INTO seats VALUES(1) RETURNING n`)
		_, err := e.Exec(t.Context(), []engine.Statement{free, taken})
		wantRefused(t, err, 1, "")
		_, err = e.Exec(t.Context(), []engine.Statement{free, {SQL: "INSERT INTO seats VALUES(1) returning\nn"}})
		wantRefused(t, err, 1, "run the statement alone")
		_, err = e.Exec(t.Context(), []engine.Statement{returning(`INSERT OR FAIL INTO seats VALUES(3),(1) RETURNING n`)})
		wantRefused(t, err, 0, "")
		wantRefused(t, transact(t, e, engine.Statement{SQL: `INSERT INTO seats VALUES(4)`}, engine.Statement{SQL: taken.SQL}), -1, "")
		wantRow(t, e, `SELECT group_concat(n) FROM seats`, `["1"]`)

		_, err = e.Exec(t.Context(), []engine.Statement{returning(free.SQL + ` RETURNING n; -- alone`)})
		succeeds(t, err)
	})
}

func TestReturningNeedsNoFlag(t *testing.T) {
	onOneNode(t, false, func(t *testing.T, e *client.Engine) {
		succeeds(t, e.Define(t.Context(), []string{`CREATE TABLE seats(n INTEGER)`}))
		for clause, mayFail := range map[string]bool{"RETURNING\nn": false, "returning(n)": false, "RETURNING `n`": true} {
			got, err := e.Exec(t.Context(), []engine.Statement{{SQL: `INSERT INTO seats VALUES(7) ` + clause}})
			if mayFail && errors.Is(err, engine.ErrApplied) {
				continue
			}
			if err != nil || len(got[0].Values) != 1 || got[0].Values[0] != engine.Int(7) {
				t.Errorf("%q: %v, %v", clause, got, err)
			}
		}
		_, err := e.Exec(t.Context(), []engine.Statement{{SQL: `INSERT INTO seats VALUES(7) RETURNING CAST(x'ff' AS TEXT) AS bad`}})
		wantKinds(t, err, engine.ErrApplied, engine.ErrProtocol)
	})
}

func TestReturningJoinsOtherStatementsWhereTheServerRollsBack(t *testing.T) {
	for release, isRefused := range map[string]bool{"v9.4.1": true, "v9.4.2": false} {
		inBubble(t, func(t *testing.T, _ *rqlitetest.Cluster, e *client.Engine) {
			_, err := e.Exec(t.Context(), append(insert("a"), returning(`DELETE FROM t RETURNING id`)))
			if isRefused {
				wantRefused(t, err, 1, "run the statement alone")
			} else {
				succeeds(t, err)
			}
		}, rqlitetest.Emulate(release))
	}
}

func TestADefaultOrTriggerThatDiffersBetweenNodesIsRefused(t *testing.T) {
	onOneNode(t, false, func(t *testing.T, e *client.Engine) {
		const omits, cure = `INSERT INTO notes(body) VALUES('a')`, "set that column"
		s, err := store.New(t.Context(), e)
		succeeds(t, err)
		commit := func(sql string) error {
			c := &store.Commit{Execution: store.NewExecution("note")}
			c.Exec(sql)
			_, err := s.Commit(t.Context(), c)
			return err
		}
		table := `CREATE TABLE notes(body,at DEFAULT CURRENT_TIMESTAMP,code)`
		wantRefused(t, e.Define(t.Context(), []string{table, omits}), 1, cure)
		succeeds(t, e.Define(t.Context(), []string{table}))
		wantRefused(t, commit(omits), 0, cure)
		wantRefused(t, transact(t, e, engine.Statement{SQL: omits}), -1, cure)
		succeeds(t, commit(`INSERT INTO notes(body,at) VALUES('a',CURRENT_TIMESTAMP)`))

		execEach(t, e, `CREATE TRIGGER draw AFTER UPDATE OF body ON notes BEGIN UPDATE notes SET code=random(); END`)
		wantRefused(t, commit(`UPDATE notes SET body='b'`), 0, "the trigger draw")
		succeeds(t, e.Define(t.Context(), []string{`DROP TRIGGER draw`, `UPDATE notes SET body='c'`}))
		wantRow(t, e, `SELECT group_concat(body),count(code) FROM notes`, `["c" 0]`)
	})
}

func TestADefaultOfAnotherClientIsNoticedWithinTwoSeconds(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		execEach(t, e, `DELETE FROM t`)
		_, err := c.Exec(t.Context(), `CREATE TABLE theirs(a,code DEFAULT (random()))`)
		succeeds(t, err)
		time.Sleep(2 * time.Second)
		_, err = e.Exec(t.Context(), []engine.Statement{{SQL: `INSERT INTO theirs(a) VALUES(1)`}})
		wantRefused(t, err, 0, "theirs.code")
	})
}

// The engine has to read the parents' definitions too, although nothing in them varies.
func TestChecksAndCascadesAreFollowedInTheStoredSchema(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		for _, sql := range []string{
			`CREATE TABLE offers(expires CHECK (expires>CURRENT_TIMESTAMP))`,
			`CREATE TABLE brands(name UNIQUE ON CONFLICT REPLACE)`,
			`CREATE TABLE owners(id INTEGER PRIMARY KEY,name)`,
			`CREATE TABLE pets(owner REFERENCES owners ON UPDATE CASCADE,brand REFERENCES brands(name) ON DELETE SET NULL,at)`,
			`CREATE TRIGGER touch AFTER UPDATE ON pets BEGIN UPDATE pets SET at=CURRENT_TIMESTAMP; END`,
		} {
			_, err := c.Exec(t.Context(), sql)
			succeeds(t, err)
		}
		time.Sleep(2 * time.Second)
		for sql, cause := range map[string]string{
			`INSERT INTO offers VALUES('9999')`: "CHECK of offers",
			`INSERT INTO brands VALUES('a')`:    "trigger touch",
			`UPDATE owners SET id=2`:            "trigger touch",
		} {
			_, err := e.Exec(t.Context(), []engine.Statement{{SQL: sql}})
			wantRefused(t, err, 0, cause)
		}
		execEach(t, e, `UPDATE owners SET name='a'`)
	}, rqlitetest.ForeignKeys())
}

func TestAForeignKeyIsEnforcedOrRefused(t *testing.T) {
	ddl := []string{`CREATE TABLE customers(id INTEGER PRIMARY KEY,"references")`, `CREATE TABLE invoices(customer REFERENCES customers)`}
	for _, hasFlag := range []bool{false, true} {
		t.Run(fmt.Sprint("-fk=", hasFlag), func(t *testing.T) {
			onOneNode(t, hasFlag, func(t *testing.T, e *client.Engine) {
				if hasFlag {
					succeeds(t, e.Define(t.Context(), ddl))
					_, err := e.Exec(t.Context(), []engine.Statement{{SQL: `INSERT INTO invoices VALUES(7)`}})
					wantRefused(t, err, 0, "FOREIGN KEY constraint failed")
					return
				}
				wantRefused(t, e.Define(t.Context(), ddl), 1, "-fk")
				succeeds(t, e.Define(t.Context(), ddl[:1]))
				_, err := e.Exec(t.Context(), []engine.Statement{{SQL: `ALTER TABLE customers ADD parent REFERENCES customers`}})
				wantRefused(t, err, 0, "-fk")
			})
		})
	}
}

func TestReplacedBytesAreAnErrorEvenIfTheServerDoesNotMarkThem(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		c.Inject(rqlitetest.Match{}, rqlitetest.Edit(func(r *rqlitetest.Response) {
			r.Body = bytes.ReplaceAll(r.Body, []byte(`\ufffd`), []byte("\ufffd"))
		}))
		_, ofQuery := e.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: `SELECT 'é' AS fine,x'61ff' AS bad`}})
		wantKinds(t, ofQuery, engine.ErrNotApplied, engine.ErrProtocol)
		_, ofWrite := e.Exec(t.Context(), []engine.Statement{returning(`INSERT INTO t(id) VALUES('a') RETURNING id,CAST(x'ff' AS TEXT) AS bad`)})
		wantKinds(t, ofWrite, engine.ErrApplied, engine.ErrProtocol)
		for _, err := range []error{ofQuery, ofWrite} {
			if value, ok := errors.AsType[*client.DecodeError](err); !ok || value.Column != "bad" {
				t.Errorf("got %v, want an error for the column bad", err)
			}
		}
	})
}
