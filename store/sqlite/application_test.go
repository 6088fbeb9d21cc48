package sqlite

import (
	"testing"

	"github.com/ncruces/go-sqlite3"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

func TestApplicationStatementsArePlannedWithTheirArguments(t *testing.T) {
	e := open(t, inMemory)
	define(t, e, "CREATE TABLE files(path TEXT UNIQUE, name TEXT COLLATE NOCASE UNIQUE, state TEXT, n)", "CREATE INDEX open ON files(n) WHERE state = 'open'")
	exec(t, e, st("INSERT INTO files SELECT value||'/', value||'.', iif(value = 7, 'open', 'done'), 0 FROM generate_series(1, 20000)"))
	for where, arg := range map[string]string{"path GLOB ?": "7/*", "name LIKE ?": "7.%", "state = ?": "open"} {
		app, traits := appsql.New("UPDATE files SET n = n+1 WHERE "+where, []any{arg}), e.Traits()
		stmt, err := app.Encode(&traits)
		if err != nil {
			t.Fatal(err)
		}
		scanned := 0
		for range 3 {
			if _, err := e.Exec(t.Context(), []engine.Statement{stmt}); err != nil {
				t.Fatal(err)
			}
			scanned += e.writer.conn.stmts.byText[stmt.SQL].stmt.Status(sqlite3.STMTSTATUS_FULLSCAN_STEP, true)
		}
		if scanned > 20000 {
			t.Errorf("%s: three runs scanned %d rows", where, scanned)
		}
	}
	if n := number(t, e, "SELECT sum(n) FROM files"); n != 9 {
		t.Errorf("%d updates, want 9", n)
	}
	if stable, err := e.writer.conn.db.Config(sqlite3.DBCONFIG_ENABLE_QPSG); !stable {
		t.Error("the store's own statements are planned again for each argument:", err)
	}
}
