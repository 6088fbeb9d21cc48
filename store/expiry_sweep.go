package store

import (
	"cmp"
	"context"
	"math"
	"strconv"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

const (
	sweepPage = 512
	// sweepShare is the part of the time for which a sweep that rests keeps the database busy.
	sweepShare = 0.1
	// sweepPatience is the age of an expired record from which on a sweep takes large transactions, and does not rest.
	sweepPatience = time.Minute
	// maxSweepSlip is how much older the expired records may get during a sweep before it warns.
	maxSweepSlip = 5 * time.Minute
)

// Sweep deletes the expired executions, oldest first. If there are none, it writes nothing, not even to rqlite's log.
// An execution that the database refuses to delete blocks no other.
func (x expiry) Sweep(ctx context.Context) error { return x.sweep(ctx, time.Time{}, sweepPatience) }

// SweepWithoutRest is Sweep for a caller that has little time.
func (x expiry) SweepWithoutRest(ctx context.Context) error { return x.sweep(ctx, time.Time{}, 0) }

// SweepRecent deletes, without rest, the executions that are too young for Sweep to hurry. It is cheap enough to call
// often, because it does not pass the older ones that cannot be deleted.
func (x expiry) SweepRecent(ctx context.Context) error {
	now, err := x.Now(enginectx.Poll.Mark(ctx))
	if err != nil {
		return err
	}
	return x.sweep(ctx, now.Add(-sweepPatience), 0)
}

// sweep deletes the executions that have expired since a time, or all expired ones if since is zero. It rests between
// transactions only while the oldest of a page has been expired for less than patience. It continues past an execution that
// the database refuses to delete, and returns the last such refusal.
func (x expiry) sweep(ctx context.Context, since time.Time, patience time.Duration) error {
	s := x.s
	ctx = enginectx.Poll.Mark(ctx) // Each deletion checks its version, so an old state does no harm.
	warn := sync.OnceFunc(func() {
		s.log.Warn("quorate: records expire faster than they can be deleted; they stay hidden, but take up space")
	})
	leastAge := time.Duration(math.MaxInt64)
	var refusal error
	const beforeAllTimes = "0" // The label of the zero time is empty.
	after := labelledExpiry{at: cmp.Or(expiryLabel(expiryMicros(since)), beforeAllTimes)}
	for {
		page, err := x.nextExpired(ctx, after)
		if err != nil || len(page.ids) == 0 {
			return cmp.Or(err, refusal)
		}
		leastAge = min(leastAge, page.age)
		if page.age-leastAge > maxSweepSlip {
			warn()
		}
		deadline := time.Now().Add(patience - page.age)
		victims, err := s.findExpired(ctx, loadsOf(page.ids))
		if err != nil {
			return err
		}
		refused := 0
		deleted, err := s.purger.Expire(ctx, s.tables(), victims, sweepShare, deadline, func(_ *cleanup.Victim, err error) {
			refused, refusal = refused+1, err
		})
		// Two processes that sweep the same rows would only double the load, so the slower one stops. A sweep is the slower
		// one if more than half of its victims were already gone or changed.
		isOvertaken := 2*(deleted+refused) < len(victims)
		if err != nil || isOvertaken || len(page.ids) < sweepPage {
			return cmp.Or(err, refusal)
		}
		after = page.last
	}
}

// labelledExpiry is a position among the labels of expiry.
type labelledExpiry struct{ at, id string }

// expiredPage has ids whose labels say that they have expired.
type expiredPage struct {
	ids  []string
	age  time.Duration // since the first of them expired
	last labelledExpiry
}

func (x expiry) nextExpired(ctx context.Context, after labelledExpiry) (page expiredPage, _ error) {
	results, err := x.s.query(ctx, Linearizable, []engine.Statement{{
		Name: "expired",
		SQL: `SELECT l.value AS at,l.execution_id AS id FROM quorate_labels l` + query.NoSortOn(x.s.traits.Dialect) +
			` WHERE l.name='` + facts.LabelExpires + `' AND (l.value,l.execution_id)>(?,substr(?,2)) ORDER BY l.value,l.execution_id LIMIT ?`,
		Args: []engine.Value{engine.Text(after.at), query.Bound(after.id), engine.Int(sweepPage)},
	}})
	rows := query.RowsOf(results...)
	if err != nil || len(rows) == 0 {
		return page, err
	}
	now, err := x.Now(ctx)
	if err != nil {
		return page, err
	}
	due := expiryLabel(expiryMicros(now))
	for _, row := range rows {
		if row.Text(0) <= due {
			page.last = labelledExpiry{at: row.Text(0), id: row.Text(1)}
			page.ids = append(page.ids, page.last.id)
		}
	}
	first, _ := strconv.ParseInt(rows[0].Text(0), 10, 64) // A damaged label counts as old.
	page.age = now.Sub(time.UnixMicro(first))
	return page, nil
}
