package cleanup

import (
	"context"
	"fmt"
	"math"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/plan"
	"github.com/quorate/quorate/internal/retry"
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
	sweepRate = 50_000
	// A transaction is as small as that rate allows, since on SQLite all other writes wait for it.
	minSweep, maxSweep = 250, 5000
	// rewindInterval is how often a sweep begins at the start, for rows that a slow clock wrote behind it.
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

// sweep removes up to most rows of a range, and returns how many and where it has got to. It leaves the
// range to another process that turns out to be at work on it.
func (e expiring) sweep(ctx context.Context, db DB, from, to engine.Value, most int) (removed int, at engine.Value, err error) {
	remove := "DELETE FROM " + e.table + " WHERE (" + e.key + ") IN (" + e.first(e.key, "<=") + ")"
	if db.isPostgres() {
		remove = "DELETE FROM " + e.table + " WHERE ctid=ANY(ARRAY(" + e.first("ctid", "<=") + " FOR UPDATE SKIP LOCKED))"
	}
	for size := minSweep; removed < most; {
		began := time.Now()
		found, err := db.Query(ctx, []engine.Statement{e.page(from, to, size)})
		if err != nil {
			return removed, from, fmt.Errorf("look for expired %s: %w", e.name, err)
		}
		page := found[0].Fields(0, 2)
		n := integer(page[0])
		if n == 0 {
			break
		}
		results, err := db.Exec(ctx, []engine.Statement{{Name: "sweep", SQL: remove, Args: []engine.Value{from, page[1], engine.Int(n)}}})
		if err != nil {
			return removed, from, fmt.Errorf("remove expired %s: %w", e.name, err)
		}
		if removed += int(results[0].RowsAffected); results[0].RowsAffected < n {
			break
		}
		if from = page[1]; n < int64(size) {
			break
		}
		took := time.Since(began)
		if !retry.Sleep(ctx, max(took, minSweep*time.Second/sweepRate-took)) {
			return removed, from, retry.Ended(ctx)
		}
		size = min(max(int(time.Since(began).Seconds()*sweepRate), minSweep), 2*size, maxSweep)
	}
	return removed, from, nil
}

// Sweeper removes replies, keys and tokens that have expired. The zero value is ready.
type Sweeper struct {
	running sync.Mutex
	at      [len(allExpiring)]engine.Value // all before is gone
	rewound time.Time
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
	rewind := s.rewound.IsZero() || time.Since(s.rewound) >= rewindInterval
	if rewind {
		s.rewound = time.Now()
	}
	for more := true; more && most > 0; rewind = false {
		more = false
		var ends [len(allExpiring)]engine.Value
		var looks []engine.Statement
		for i, e := range allExpiring {
			var start engine.Value
			if start, ends[i] = e.expired(db.now()); rewind {
				s.at[i] = start
			}
			looks = append(looks, e.page(s.at[i], ends[i], 1))
		}
		// Most often there is nothing, which one request finds out.
		found, err := db.Query(ctx, looks)
		if err != nil {
			return fmt.Errorf("look for expired rows: %w", err)
		}
		var failed error // of one kind, which does not keep the others
		for i, e := range allExpiring {
			if integer(found[i].Fields(0, 1)[0]) == 0 {
				continue
			}
			var n int
			if n, s.at[i], err = e.sweep(ctx, db, s.at[i], ends[i], min(most, sweepTurn)); err != nil {
				failed = err
			}
			most, more = most-n, more || n >= sweepTurn
		}
		if failed != nil {
			return failed
		}
	}
	return nil
}
