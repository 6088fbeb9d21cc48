package oncall

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/internal/ops/words"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Schedules lists repeating timers by their pending ticks.
var Schedules = List[Schedule]{
	Title: "Schedules", Empty: "There is no schedule.",
	About:    "Periodic jobs and repeating timers, the next tick first.",
	Headings: []string{"Execution", "Definition", "Timer", "Schedule", "Next tick"},
	read:     schedules,
}

// Schedule is a repeating timer. Expr is empty if its execution cannot be read.
type Schedule struct {
	ExecutionID, DefinitionID, Timer string
	Expr, Zone                       string
	Next                             time.Time
}

// Cells implements [Row].
func (s Schedule) Cells() []string {
	return []string{s.ExecutionID, s.DefinitionID, s.Timer, strings.TrimSpace(cmp.Or(s.Expr, "unreadable") + " " + s.Zone),
		words.Stamp(s.Next) + " (" + words.Ago(s.Next) + ")"}
}

func schedules(ctx context.Context, s *store.Store, q Query) (found []Schedule, err error) {
	const page = 64
	sql := `SELECT due,seq,execution_id,definition_id,name,event FROM quorate_inbox WHERE ` + inboxrow.SQLTick(s.Traits().Dialect) +
		` AND (due,seq)>(?,?) AND due+0>0 AND parked+0=0 AND ? IN ('',definition_id) ORDER BY due,seq LIMIT ?`
	for due, seq := engine.Int(0), engine.Int(0); len(found) < q.Limit; {
		rows, err := query.Rows(ctx, s, statement, sql, due, seq, engine.Text(q.Definition), engine.Int(page))
		if err != nil || len(rows) == 0 {
			return found, err
		}
		ids := make([]string, len(rows))
		for i, row := range rows {
			due, seq, ids[i] = row.At(0), row.At(1), row.Text(2)
		}
		executions, err := s.LoadMany(ctx, ids...)
		if err != nil && !errors.Is(err, store.ErrInvalidData) {
			return nil, err
		}
		for i, row := range rows {
			c := Schedule{ExecutionID: ids[i], DefinitionID: row.Text(3), Timer: row.Text(4)}
			if c.fill(executions[i], row.Text(5)) {
				found = append(found, c)
			}
		}
		if len(rows) < page {
			break
		}
	}
	return found, nil
}

// fill completes a schedule, and reports whether event is its pending tick.
func (s *Schedule) fill(x *store.Execution, event string) bool {
	var tick store.Event
	if tick.UnmarshalJSON([]byte(event)) != nil {
		return false
	}
	if s.Next = record.TickOf(&tick); s.Next.IsZero() {
		return false
	}
	if x == nil {
		return true
	}
	stored, _, err := record.ScheduleOf(x, s.Timer)
	s.Expr, s.Zone = stored.Expr, stored.Zone
	return !x.Status.Finished() && (err != nil || stored.Key == tick.ID)
}
