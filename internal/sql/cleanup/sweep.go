package cleanup

import (
	"context"
	"fmt"
	"math"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// expiring is a kind of row that is needed only for a time. An index has them in the order of their ends.
type expiring struct {
	name, table, column, key string
	// expired returns the range of the column in which rows have ended by that time.
	expired func(time.Time) (from, to engine.Value)
	// grace is how long it may take to remove a row that has ended.
	grace time.Duration
}

func tokens(r plan.Tokens) (from, to engine.Value) { return engine.Text(r.From), engine.Text(r.To) }

var (
	replies = expiring{"replies", "quorate_replies", "expires", "execution_id,call_id,expires",
		func(t time.Time) (from, to engine.Value) { return engine.Int(0), engine.Int(t.UnixMilli()) }, 10 * time.Minute}
	requests = expiring{"tokens of requests", "quorate_sent", "token", "token",
		func(t time.Time) (from, to engine.Value) { return tokens(plan.AbandonedTokens(t)) }, time.Hour}
	// The keys of a whole period end together, so they may take until the next ones do.
	keys = expiring{"Once keys", "quorate_sent", "token", "token",
		func(t time.Time) (from, to engine.Value) { return tokens(plan.ExpiredKeys(t)) }, plan.OncePeriod}

	allExpiring = [...]expiring{replies, requests, keys}
)

const (
	// sweepRate is how many rows a sweep removes in a second: three for each key at the highest rate of sends.
	// With a single writer that rate is lower, and all other writes wait for the sweep.
	sweepRate, singleWriterRate = 50_000, 30_000
	// A transaction is as small as the rate allows if one begins every sweepBeat.
	sweepBeat, maxSweep = 5 * time.Millisecond, 5000
	// rewindInterval is how often a sweep on PostgreSQL begins at the start, for rows that a slow clock wrote
	// behind it. Elsewhere no dead rows are in the way, so each does.
	rewindInterval = time.Hour
)

// first returns a query for the first rows from ?1 on, up to ?2.
func (e expiring) first(columns, upTo string) string {
	return "SELECT " + columns + " FROM " + e.table + " WHERE " + e.column + ">=?1 AND " + e.column + upTo + "?2 ORDER BY " + e.column + " LIMIT ?3"
}

// page reads how many rows a range has, up to size, and where the last of those is.
func (e expiring) page(from, to engine.Value, size int) engine.Statement {
	return engine.Statement{Name: "expired rows", Args: []engine.Value{from, to, engine.Int(int64(size))},
		SQL: "SELECT count(*) AS n,max(" + e.column + ") AS last FROM (" + e.first(e.column, "<") + ") q"}
}

// look is page for one who only wants to know whether there are so many rows.
func (e expiring) look(db DB, from, to engine.Value, many int) engine.Statement {
	if e.isScattered(db) {
		return sampleKeys(from, to)
	}
	return e.page(from, to, many)
}

// removeFirst returns the statement that removes the first ?3 rows from ?1 up to and including ?2.
func (e expiring) removeFirst(db DB) string {
	if db.isPostgres() {
		return "DELETE FROM " + e.table + " WHERE ctid=ANY(ARRAY(" + e.first("ctid", "<=") + " FOR UPDATE SKIP LOCKED))"
	}
	return "DELETE FROM " + e.table + " WHERE (" + e.key + ") IN (" + e.first(e.key, "<=") + ")"
}

// sweep removes up to most rows of a range, and returns how many and where it has got to. It leaves the
// range to another process that turns out to be at work on it.
func (e expiring) sweep(ctx context.Context, db DB, from, to engine.Value, most int) (removed int, at engine.Value, err error) {
	remove := e.removeFirst(db)
	removed, err = paced(ctx, db, most, func(size int) (int, bool, error) {
		found, err := db.Query(ctx, []engine.Statement{e.page(from, to, size)})
		if err != nil {
			return 0, false, err
		}
		page := query.FirstOf(found[0])
		n := page.Int(0)
		if n == 0 {
			return 0, false, nil
		}
		results, err := db.Exec(ctx, []engine.Statement{{Name: "sweep", SQL: remove, Args: []engine.Value{from, page.At(1), engine.Int(n)}}})
		if err != nil {
			return 0, false, err
		}
		if results[0].RowsAffected == n {
			from = page.At(1)
		}
		return int(results[0].RowsAffected), results[0].RowsAffected == int64(size), nil
	})
	return removed, from, err
}

// paced repeats a step that removes up to size rows, until it has no more or has removed most. It rests at
// least as long as it works.
func paced(ctx context.Context, db DB, most int, step func(size int) (removed int, more bool, err error)) (total int, err error) {
	rate := float64(singleWriterRate)
	if db.isPostgres() {
		rate = sweepRate
	}
	least := int(sweepBeat.Seconds() * rate)
	for size := least; ; {
		began := time.Now()
		n, more, err := step(size)
		total += n
		if err != nil || !more || total >= most {
			return total, err
		}
		took := time.Since(began)
		if !retry.Sleep(ctx, max(took, sweepBeat-took)) {
			return total, retry.Ended(ctx)
		}
		size = min(max(int(time.Since(began).Seconds()*rate), least), 2*size, maxSweep)
	}
}

// Sweeper removes replies, keys and tokens that have expired. The zero value is ready.
type Sweeper struct {
	running sync.Mutex
	at      [len(allExpiring)]engine.Value // all before is gone
	rewound time.Time
	page    engine.Value // of the last keys that went, on PostgreSQL; null if a look from there found no more
}

// sweepTurn is how many rows of one kind go before the others have their turn.
const sweepTurn = 10 * sweepRate

// Run sweeps until ctx ends, and reports what fails. Of several calls, one works and the others stand by.
func (s *Sweeper) Run(ctx context.Context, db DB, report func(error)) {
	for !s.running.TryLock() {
		if !retry.Sleep(ctx, Interval) {
			return
		}
	}
	defer s.running.Unlock()
	for ; ctx.Err() == nil; retry.Sleep(ctx, Interval) {
		if err := s.Sweep(ctx, db); err != nil && ctx.Err() == nil {
			report(err)
			retry.Sleep(ctx, time.Minute)
		}
	}
}

// Sweep removes all that has expired. It is for one goroutine at a time.
func (s *Sweeper) Sweep(ctx context.Context, db DB) error { return s.sweepSome(ctx, db, math.MaxInt) }

// sweepSome removes about so many rows at most.
func (s *Sweeper) sweepSome(ctx context.Context, db DB, most int) error {
	rewind := !db.isPostgres() || s.rewound.IsZero() || time.Since(s.rewound) >= rewindInterval
	if rewind {
		s.rewound = time.Now()
	}
	for more, first := true, true; more && most > 0; first = false {
		more = false
		var ends [len(allExpiring)]engine.Value
		var looks []engine.Statement
		for i, e := range allExpiring {
			var start engine.Value
			start, ends[i] = e.expired(db.now())
			if rewind && first {
				s.at[i] = start
			}
			looks = append(looks, e.look(db, s.at[i], ends[i], 1))
		}
		// Most often there is nothing, which one request finds out. A stale result only leaves rows to the next sweep.
		found, err := db.Query(enginectx.Poll.Mark(ctx), looks)
		if err != nil {
			return fmt.Errorf("look for expired rows: %w", err)
		}
		var failed error // of one kind, which does not keep the others
		for i, e := range allExpiring {
			var n int
			var err error
			switch look := query.FirstOf(found[i]); {
			case e.isScattered(db):
				if look.Int(0) > 0 {
					s.page = look.At(1)
				}
				if page, known := s.page.Int(); known && (look.Int(0) > 0 || first) {
					n, s.page, err = sweepKeyPages(ctx, db, s.at[i], ends[i], page, min(most, sweepTurn))
				}
				more = more || n > 0 // other pages may have some too
			case look.Int(0) > 0:
				n, s.at[i], err = e.sweep(ctx, db, s.at[i], ends[i], min(most, sweepTurn))
				more = more || n >= sweepTurn
			default:
				s.at[i] = ends[i]
			}
			most -= n
			if err != nil {
				failed = fmt.Errorf("remove expired %s: %w", e.name, err)
			}
		}
		if failed != nil {
			return failed
		}
	}
	return nil
}
