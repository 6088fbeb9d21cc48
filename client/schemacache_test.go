package client_test

import (
	"bytes"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/store/engine"
)

func TestAnUnchangedSchemaIsNotParsedAgain(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		// A response that is recorded once keeps the server's allocations out of the count.
		var recorded *rqlitetest.Response
		const tables = 200
		var ddl []string
		for i := range tables {
			ddl = append(ddl, fmt.Sprintf(`CREATE TABLE t%d(id INTEGER PRIMARY KEY,name TEXT NOT NULL,at TEXT DEFAULT CURRENT_TIMESTAMP)`, i))
		}
		succeeds(t, e.Define(t.Context(), ddl))
		write := func() {
			time.Sleep(time.Second)
			_, err := e.Exec(t.Context(), count("a"))
			succeeds(t, err)
			synctest.Wait()
		}
		isSchemaRead := rqlitetest.Match{If: func(r *rqlitetest.Request) bool { return bytes.Contains(r.Body, []byte("sqlite_master")) }}
		c.Inject(isSchemaRead, rqlitetest.Edit(func(r *rqlitetest.Response) { recorded = r }))
		write()
		c.ClearFaults()
		c.Inject(isSchemaRead, rqlitetest.Respond(recorded.Status, "application/json", string(recorded.Body)))
		if n := testing.AllocsPerRun(3, write); n > 5*tables {
			t.Errorf("a write beside %d tables takes %v allocations", tables, n)
		}
	})
}

// The stored schema is then the one that the client has last parsed, but not the one in its cache.
func TestAChangeThatAnotherClientUndoesIsForgotten(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		time.Sleep(3 * time.Second)
		succeeds(t, e.Define(t.Context(), []string{`CREATE TRIGGER stamp AFTER INSERT ON t BEGIN UPDATE t SET n=random(); END`}))
		_, err := c.Exec(t.Context(), `DROP TRIGGER stamp`)
		succeeds(t, err)
		time.Sleep(3 * time.Second)
		_, err = e.Exec(t.Context(), []engine.Statement{{SQL: `INSERT INTO t(id,n) VALUES('a',1)`}})
		succeeds(t, err)
	})
}
