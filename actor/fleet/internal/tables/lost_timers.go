package tables

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// namedRuns is how many of the runs without a timer a check names.
const namedRuns = 100

// timerCheck is the rule that a run which sleeps has its timer. A run with an event that may be in its turn is left out.
func timerCheck(ctx context.Context, eng engine.Engine) (Check, error) {
	hasWake := facts.SQLHas(eng.Traits().Dialect, "data", "history", inboxrow.RunHeader, "wake")
	sleeps := `CASE WHEN quorate_list IN ('RUNNING','RUNNING+') THEN ` + hasWake + ` END`
	wakes := fmt.Sprintf(`name='%s' OR due<=%d OR attempts>0`, record.RunTimer, inboxrow.DelegatedAt.UnixMilli())
	sql := `SELECT id AS id,count(*) OVER () AS n FROM (SELECT CAST(id AS TEXT) AS id FROM executions WHERE ` + sleeps +
		` EXCEPT SELECT CAST(execution_id AS TEXT) FROM quorate_inbox WHERE parked=0 AND (` + wakes + `)) q ORDER BY id LIMIT ` + strconv.Itoa(namedRuns)
	results, err := eng.Query(enginectx.ByIndex.Mark(ctx), engine.Linearizable, []engine.Statement{{Name: "check", SQL: sql}})
	if err != nil {
		return Check{}, fmt.Errorf("check the timers of runs: %w", err)
	}
	ids := each(query.RowsOf(results[0]), func(row query.Row) string { return strconv.Quote(row.Text(0)) })
	cause := fmt.Sprintf("Their timers were deleted, so they would never wake. Run quorate mend ID for each, and check again if there are more than %d:\n  %s",
		namedRuns, strings.Join(ids, " "))
	return Check{"runs that wait for a timer have one", fmt.Sprint("SELECT ", query.FirstOf(results[0]).Int(1)), cause, false}, nil
}
