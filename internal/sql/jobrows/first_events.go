package jobrows

import (
	"context"
	"slices"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// An execution of handlers is not stored until it has handled an event. So, like a job, it takes its state from the inbox.

// OfFirstEvents are the states that it can have besides [Queued], in the order in which they prevail. No index finds the
// other events of an id.
var OfFirstEvents = []State{Running, Retrying, Parked}

// FirstEventsAt returns which of [OfFirstEvents] the events have that wait at some ids of a definition, in that order. It
// leaves out timers, and the starts that [StatesAt] reads.
func FirstEventsAt(ctx context.Context, s query.Store, definition string, ids []string) (map[string][]State, error) {
	d := s.Engine().Traits().Dialect
	states := make(map[string][]State)
	for some := range slices.Chunk(ids, idsPerRequest) {
		b := newStatement(d, clock.Now(s.Engine()))
		rows, err := query.Rows(ctx, s, "first events at ids", b.firstEvents(d, definition, some), b.args...)
		if err != nil {
			return nil, err
		}
		for _, state := range OfFirstEvents {
			for _, row := range rows {
				id := row.Text(0)
				if State(row.Text(1)) == state {
					states[id] = append(states[id], state)
				}
			}
		}
	}
	return states, nil
}

// firstEvents has one part for each index. The expressions keep a part from the other indexes.
func (b *statement) firstEvents(d engine.Dialect, definition string, ids []string) string {
	name, list := b.bindText(definition), b.bindTexts(ids)
	part := func(where string) string {
		return `SELECT q.execution_id AS id,` + stateOf(d, b.now, b.until) + ` AS state FROM quorate_inbox q WHERE ` + where +
			` AND NOT ` + facts.SQLIsStart(d, "q") + ` AND NOT ` + facts.SQLIsWithdrawn(d, "q")
	}
	byID := ` AND execution_id IN (` + list + `) AND definition_id||''=` + name + ` AND coalesce(name,'')=''`
	noted := part(Noted(d) + ` AND definition_id=` + name + ` AND execution_id||'' IN (` + list + `)`)
	parked := part(`(name IS NOT NULL OR due>0 OR parked=1) AND parked+0=1` + byID)
	return noted + ` UNION ` + part(Tried+byID) + ` UNION ` + parked
}
