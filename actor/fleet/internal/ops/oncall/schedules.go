package oncall

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// Schedules lists repeating timers by their pending ticks.
var Schedules = List[Schedule]{
	Title: "Schedules", Empty: "There is no schedule.",
	About:    "Periodic jobs and repeating timers, the next tick first.",
	Headings: []string{"Execution", "Definition", "Timer", "Schedule", "Next tick", "Last tick", "Outcome"},
	read:     schedules,
}

// Schedule is a repeating timer. Expr is empty if its execution cannot be read.
type Schedule struct {
	ExecutionID, DefinitionID, Timer string
	Expr, Zone                       string
	Next                             time.Time
	// Last is when the tick before was due, if that is known. It has been handled, parked or discarded.
	Last time.Time `json:",omitzero"`
	// Periodic tells that it is a periodic job. Only that has an Outcome, once it has ticked.
	Periodic  bool        `json:",omitzero"`
	Outcome   TickOutcome `json:",omitzero"`
	Suspended bool        `json:",omitzero"`
}

// Cells implements [Row].
func (s Schedule) Cells() []string {
	return []string{s.ExecutionID, s.DefinitionID, s.Timer, s.Expression(), s.NextText(), s.LastText(), s.Outcome.String()}
}

// Expression returns Expr with its zone.
func (s Schedule) Expression() string {
	return strings.TrimSpace(cmp.Or(s.Expr, "unreadable") + " " + s.Zone)
}

// NextText is Next for people.
func (s Schedule) NextText() string { return words.Stamp(s.Next) + " (" + words.Ago(s.Next) + ")" }

// LastText is Last for people.
func (s Schedule) LastText() string { return words.Ago(s.Last) }

func schedules(ctx context.Context, s *store.Store, q Query) (found []Schedule, err error) {
	const page = 64
	for behind := (*tables.Tick)(nil); len(found) < q.Limit; {
		rows, err := tables.Inbox{Store: s}.Ticks(ctx, q.Definition, behind, page)
		if err != nil || len(rows) == 0 {
			return found, err
		}
		ids := make([]string, len(rows))
		for i, row := range rows {
			behind, ids[i] = &row, row.ExecutionID
		}
		executions, err := s.LoadMany(ctx, ids...)
		if err != nil && !errors.Is(err, store.ErrInvalidData) {
			return nil, err
		}
		for i, row := range rows {
			c := Schedule{ExecutionID: ids[i], DefinitionID: row.DefinitionID, Timer: row.Timer}
			if !c.fill(executions[i], row.Event) {
				continue
			}
			if state, isPeriodic := record.PeriodicStateOf(executions[i]); isPeriodic {
				c.Periodic = true
				if c.Outcome, err = c.readOutcome(ctx, s, state); err != nil {
					return nil, err
				}
			}
			found = append(found, c)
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
	s.Expr, s.Zone, s.Last = stored.Expr, stored.Zone, stored.Last
	s.Suspended = x.Status == store.StatusSuspended
	return !x.Status.Finished() && (err != nil || stored.Key == tick.ID)
}
