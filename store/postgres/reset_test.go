package postgres

import (
	"testing"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

func TestOwnTransactionTakesOneRoundTrip(t *testing.T) {
	for name, opts := range map[string][]Option{"prepared": nil, "unprepared": {WithUnpreparedStatements()}} {
		e, meter := openMetered(t, schema(t), opts...)
		commit := func() {
			if _, err := commitNamed(appsql.OwnName)(t.Context(), e, st("INSERT INTO t VALUES(gen_random_uuid()::text,1)")); err != nil {
				t.Fatal(err)
			}
		}
		commit() // It prepares the statements.
		const commits = 20
		before := meter.writes.Load()
		for range commits {
			commit()
		}
		// The engine may check its connections meanwhile.
		if writes := meter.writes.Load() - before; writes >= commits*3/2 {
			t.Errorf("%s: %d commits took %d requests", name, commits, writes)
		}
	}
}

func TestSessionIsNotUsedAgainIfItsResetFails(t *testing.T) {
	e := open(t, schema(t))
	stmts := []engine.Statement{
		st("INSERT INTO t VALUES('session',pg_backend_pid())"),
		st("SELECT set_config('quorate.kept','',false),set_config('search_path','nowhere',false)"),
	}
	if _, err := commitNamed(appsql.OwnName)(t.Context(), e, stmts...); err != nil {
		t.Fatal(err)
	}
	if n := number(t, e, "SELECT count(*) AS n FROM t WHERE v<>pg_backend_pid()"); n != 1 {
		t.Error("the commit is lost, or its session is still in use")
	}
}
