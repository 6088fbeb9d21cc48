package polling

import (
	"context"
	"math"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Timers finds the due timers of one definition and name. It is not safe for concurrent use.
type Timers struct {
	Store            query.Store
	Definition, Name string

	cursors cursors
}

// Timer is a due timer of the execution with that ID.
type Timer struct {
	ID     string
	FireAt time.Time
}

var dueTimersSQL = windowSQL(`fire_at,execution_id,path`,
	`path=? AND (SELECT definition_id FROM executions e WHERE e.id=t.execution_id)=?`,
	`timers t WHERE fire_at<=? AND (fire_at,execution_id,path)>(?,?,?)`)

// Poll returns some of the timers that are due by this process's clock. They may be gone already.
func (t *Timers) Poll(ctx context.Context) (Found[Timer], error) {
	now := clock.Now(t.Store.Engine())
	due := float64(now.Unix()) + float64(now.Nanosecond())/1e9
	found, err := t.cursors.poll(ctx, t.Store, func(after query.Row) engine.Statement {
		at, isSet := after.At(0).Float()
		if !isSet {
			at = -math.MaxFloat64
		}
		return engine.Statement{Name: "poll timers", SQL: dueTimersSQL, Args: []engine.Value{
			engine.Text(t.Name), engine.Text(t.Definition), engine.Float(due),
			engine.Float(at), engine.Text(after.Text(1)), engine.Text(after.Text(2)),
		}}
	})
	return convert(found, func(row query.Row) Timer {
		at, _ := row.At(0).Float()
		whole, part := math.Modf(at)
		return Timer{ID: row.Text(1), FireAt: time.Unix(int64(whole), int64(math.Round(part*1e9))).UTC()}
	}), err
}
