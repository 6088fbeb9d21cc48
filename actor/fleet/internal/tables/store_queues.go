package tables

import (
	"context"
	"math"
	"time"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// mostQueued is where the counts of [StoreQueues] stop, and how many timers of one execution it reads.
const mostQueued = 1000

// StoreQueues is the tables timers, outbox and spawns. The application handles their rows, and a fleet only shows them.
type StoreQueues struct{ Store *store.Store }

// StoreTimer is a row of the table timers. FireAt is zero if the row does not hold a number.
type StoreTimer struct {
	ExecutionID, Path string
	FireAt            time.Time
}

// QueueCounts is what waits in those tables.
type QueueCounts struct {
	OverdueTimers, Outbox, Spawns store.Count
	// Oldest is the overdue timer that fell due first, if there is any.
	Oldest StoreTimer
	ByName []Queue
}

// Count reads the first rows of each table in one request.
func (t StoreQueues) Count(ctx context.Context, now time.Time) (QueueCounts, error) {
	const overdue = `SELECT execution_id AS id,path AS path,fire_at AS fire_at FROM timers WHERE fire_at<=? ORDER BY fire_at,execution_id,path LIMIT ?`
	count := func(rows string, args ...engine.Value) engine.Statement {
		return engine.Statement{Name: "count store queue", SQL: `SELECT count(*) AS n FROM (` + rows + `) q`, Args: args}
	}
	due, limit := engine.Float(float64(now.UnixMicro())/1e6), engine.Int(mostQueued+1)
	totals := []engine.Statement{
		count(overdue, due, limit),
		count(`SELECT seq FROM outbox ORDER BY seq LIMIT ?`, limit),
		count(`SELECT seq FROM spawns ORDER BY seq LIMIT ?`, limit),
		{Name: "oldest store timer", SQL: overdue, Args: []engine.Value{due, engine.Int(1)}},
	}
	results, err := query.All(ctx, t.Store, append(totals, t.byName(now)...)...)
	if err != nil {
		return QueueCounts{}, err
	}
	countIn := func(result engine.Result) store.Count {
		n := int(query.FirstOf(result).Int(0))
		return store.Count{N: min(n, mostQueued), More: n > mostQueued}
	}
	counts := QueueCounts{OverdueTimers: countIn(results[0]), Outbox: countIn(results[1]), Spawns: countIn(results[2])}
	if rows := query.RowsOf(results[3]); len(rows) > 0 {
		counts.Oldest = storeTimerIn(rows[0])
	}
	counts.ByName = queuesIn(results[len(totals):])
	return counts, nil
}

// TimersOf returns the first timers of an execution by their paths, and whether it has more.
func (t StoreQueues) TimersOf(ctx context.Context, id string) (timers []StoreTimer, more bool, _ error) {
	const sql = `SELECT execution_id AS id,path AS path,fire_at AS fire_at FROM timers WHERE execution_id=? ORDER BY execution_id,path LIMIT ?`
	rows, err := query.Rows(ctx, t.Store, "store timers", sql, engine.Text(id), engine.Int(mostQueued+1))
	return each(rows[:min(len(rows), mostQueued)], storeTimerIn), len(rows) > mostQueued, err
}

// TimerPathsOf returns the paths of all timers of an execution.
func (t StoreQueues) TimerPathsOf(ctx context.Context, id string) ([]string, error) {
	rows, err := query.Rows(ctx, t.Store, "store timers", `SELECT path AS path FROM timers WHERE execution_id=?`, engine.Text(id))
	return each(rows, func(row query.Row) string { return row.Text(0) }), err
}

func storeTimerIn(row query.Row) StoreTimer {
	// Another service may store any number, but JSON only has the years up to 9999.
	const endOfYear9999 = 253402300799
	timer := StoreTimer{ExecutionID: row.Text(0), Path: row.Text(1)}
	if seconds, isNumber := row.At(2).Float(); isNumber && !math.IsNaN(seconds) {
		timer.FireAt = time.UnixMicro(int64(math.Round(min(max(seconds, 0), endOfYear9999) * 1e6))).UTC()
	}
	return timer
}
