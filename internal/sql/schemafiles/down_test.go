package schemafiles

import (
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestTheStepDownSaysWhatIsInItsWay(t *testing.T) {
	conn, err := pgconn.Connect(t.Context(), postgrestest.Schema(t))
	must(t, err)
	defer func() { must(t, conn.Close(t.Context())) }()
	run := func(sql string) error { return conn.Exec(t.Context(), sql).Close() }
	steps, err := allSteps(storeSchema)
	must(t, err)
	for _, s := range steps {
		must(t, run(s.up))
	}
	down := steps[len(steps)-1].down

	must(t, run(`INSERT INTO quorate_history(execution_id,ending,place,definition_id,finished,data) VALUES('ann','failed',1,'mail',1,'{}')`))
	if err := run(down); err == nil || !strings.Contains(err.Error(), "nothing was changed: quorate_history has earlier jobs") {
		t.Fatalf("beside an earlier job: %v", err)
	}
	must(t, run(`DELETE FROM quorate_history`))
	must(t, run(down))
	must(t, run(down))
}
