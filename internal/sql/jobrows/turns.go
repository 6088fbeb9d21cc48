package jobrows

import (
	"context"
	"slices"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// A step that fails is noted in its run. But a turn may fail as a whole, as when the database refuses the run's own SQL.
// Then nothing is committed, and only the row of the turn's event tells that the run is retrying.

// isFailedTurn is about a row q of the inbox that has a state.
func isFailedTurn(d engine.Dialect, state string) string {
	return Tried + ` AND ` + state + `='` + string(Retrying) + `' AND NOT ` + facts.SQLIsWithdrawn(d, "q")
}

// ofFailedTurn is a value of that row for a run e, or null if it has none.
func ofFailedTurn(state, value string) string {
	return firstRow(value + ` AS v FROM quorate_inbox q WHERE q.execution_id=e.id AND q.definition_id||''=e.definition_id AND ` + isFailedTurn(pg, state))
}

// FailedTurn is the event of a run that waits for another attempt.
type FailedTurn struct {
	Definition, ID, Error string
	Failed, Left          int
}

// FailedTurns returns those at some ids.
func FailedTurns(ctx context.Context, s query.Store, ids []string) (turns []FailedTurn, _ error) {
	d := s.Engine().Traits().Dialect
	for some := range slices.Chunk(ids, idsPerRequest) {
		b := newStatement(d, clock.Now(s.Engine()))
		sql := `SELECT q.definition_id AS definition,q.execution_id AS id,q.error AS error,q.attempts AS attempts,q.max_attempts AS most` +
			` FROM quorate_inbox q WHERE execution_id IN (` + b.bindTexts(some) + `) AND ` + isFailedTurn(d, stateOf(d, b.now, b.until)) +
			` AND (SELECT e.definition_id=q.definition_id AND ` + facts.SQLIsRun(d, "e") + ` FROM executions e WHERE e.id=q.execution_id)`
		rows, err := query.Rows(ctx, s, "failed turns", sql, b.args...)
		if err != nil {
			return nil, err
		}
		for _, row := range rows {
			failure, _ := inboxrow.SplitNote(row.Text(2))
			failed, most := int(row.Int(3)), int(row.Int(4))
			turns = append(turns, FailedTurn{Definition: row.Text(0), ID: row.Text(1), Error: failure, Failed: failed, Left: max(0, most-failed)})
		}
	}
	return turns, nil
}
