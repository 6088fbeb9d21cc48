package conformance

import (
	"testing"

	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/storetest"
)

func TestPostgresSettlesAnswersThatPgBouncerLoses(t *testing.T) {
	bouncer := pgcluster.NewBouncer(t, postgrestest.Schema(t))
	eng := openPostgres(t, bouncer.URL)
	defer eng.Close()
	st, err := store.New(t.Context(), eng)
	succeed(t, err)

	bouncer.Link.LoseAnswer("INSERT INTO quorate_inbox")
	succeed(t, sendOne(t.Context(), st, "x"))
	bouncer.Link.LoseAnswer("INSERT INTO executions")
	_, err = st.Commit(t.Context(), &store.Commit{Execution: store.NewExecution("d"), Spawns: []store.Spawn{{ChildID: "c"}}})
	succeed(t, err)

	for _, table := range []string{"quorate_inbox", "executions", "spawns"} {
		if n := count(t, eng, "SELECT count(*) AS n FROM "+table); n != 1 {
			t.Errorf("%s has %d rows, want 1", table, n)
		}
	}
	if n := st.Stats().Resent; n != 2 {
		t.Errorf("%d requests were sent again, want 2", n)
	}
}

func TestPostgresBehindPgBouncer(t *testing.T) {
	t.Parallel()
	testkit.LongOnly(t)
	postgrestest.Require(t)
	storetest.Run(t, storetest.Harness{Open: func(t testing.TB) storetest.Database {
		synchronousAtFullSize(t)
		url := pgcluster.NewBouncer(t, postgrestest.Schema(t)).URL
		again := func(t testing.TB) engine.Engine { return openPostgres(t, url) }
		return storetest.Database{Engine: again(t), Again: again, Typed: true}
	}})
}
