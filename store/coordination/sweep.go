package coordination

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// sweep starts the provider's goroutine that deletes the expired rows of caches and limiters, unless it is already
// running.
func (p *Provider) sweep() {
	p.sweeper.Do(func() { p.keepSweeping(p.sweepInterval, p.sweepOnce) })
}

// firstSweep is the delay before the first sweep. It is short, because a process may live for less than the sweep
// interval.
const firstSweep = 2 * time.Second

// keepSweeping calls sweep in the background, first after at most about firstSweep and then after each pause, until the
// provider closes.
func (p *Provider) keepSweeping(pause time.Duration, sweep func(context.Context) error) {
	p.spawn(func(ctx context.Context) {
		for wait := min(p.sweepInterval, firstSweep); ; wait = pause {
			select {
			case <-time.After(jittered(wait, 0.2)):
			case <-p.quit:
				return
			}
			if err := sweep(ctx); err != nil && !errors.Is(err, ErrClosed) {
				p.log.Warn("coordination: expired rows were not removed", "error", err)
			}
		}
	})
}

// sweepRows limits the rows that one transaction deletes, so that it does not block other writes for long.
const sweepRows = 500

// Each deletion checks the expiry again, so that it spares a row that was rewritten after it was selected.
const (
	endedEntriesSQL = `SELECT space,key,expires FROM quorate_cache WHERE until<=?1 ORDER BY until LIMIT ?2`
	endedTagsSQL    = `SELECT space,key,tag FROM quorate_cache_tags WHERE until<=?1 ORDER BY until LIMIT ?2`
	hasEnded        = ` WHERE until+0<=?1 AND space=?2 AND key=?3`

	// An expired value leaves a tombstone, so that a computation that began before the value was written still cannot
	// store its result: see cache_row.go.
	sweepValueSQL     = `UPDATE quorate_cache SET value='', expires=0, until=?4, took=0` + hasEnded + ` AND expires>0`
	sweepTombstoneSQL = `DELETE FROM quorate_cache` + hasEnded + ` AND expires=0`
	sweepTagSQL       = `DELETE FROM quorate_cache_tags` + hasEnded + ` AND tag=?4`

	endedLimits = ` FROM quorate_limits WHERE tat<=?1 ORDER BY tat LIMIT ?2`
)

var sweepLimitsSQL = [...]string{
	engine.SQLite:     `DELETE FROM quorate_limits WHERE tat<=?1 AND (name,key) IN (SELECT name,key` + endedLimits + `)`,
	engine.PostgreSQL: `DELETE FROM quorate_limits WHERE tat+0<=?1 AND ctid=ANY(ARRAY(SELECT ctid` + endedLimits + `))`,
}

// sweepOnce deletes all expired rows. After each batch it pauses for as long as the batch took, so it uses the database
// at most half of the time.
func (p *Provider) sweepOnce(ctx context.Context) error {
	for {
		began := time.Now()
		// The statement locks rows of many names, so the name "~" sorts it last in its request.
		limits, err := p.doBulk(ctx, "sweep", "~", sweeping(sweepLimitsSQL[p.traits.Dialect], p.now(0), engine.Int(sweepRows)))
		if err != nil {
			return err
		}
		more, err := p.sweepCaches(ctx)
		if err != nil {
			return err
		}
		finished := !more && limits[0].RowsAffected < sweepRows
		if finished || !retry.Sleep(ctx, time.Since(began)) {
			return nil
		}
	}
}

func sweeping(sql string, args ...engine.Value) engine.Statement {
	return engine.Statement{Name: "sweep", SQL: sql, Args: args}
}

// sweepCaches deletes one batch of the oldest expired entries and tags, and reports whether to continue. It returns
// false if the rows were already gone, because another process is then sweeping.
func (p *Provider) sweepCaches(ctx context.Context) (more bool, err error) {
	now, limit := p.now(0), engine.Int(sweepRows)
	ended, err := p.readBulk(ctx, "sweep", "", sweeping(endedEntriesSQL, now, limit), sweeping(endedTagsSQL, now, limit))
	if err != nil {
		return false, err
	}
	removals := make(map[string][]engine.Statement) // by cache
	remove := func(sql string, row []engine.Value, args ...engine.Value) {
		space, _ := row[0].Text()
		removals[space] = append(removals[space], sweeping(sql, append([]engine.Value{now, row[0], row[1]}, args...)...))
	}
	for i := range ended[0].Len() {
		if row := ended[0].Fields(i, 3); row[2] == engine.Int(0) {
			remove(sweepTombstoneSQL, row)
		} else {
			remove(sweepValueSQL, row, p.now(tombstoneLife))
		}
	}
	for i := range ended[1].Len() {
		row := ended[1].Fields(i, 3)
		remove(sweepTagSQL, row, row[2])
	}
	for space, stmts := range removals {
		res, err := p.doBulk(ctx, "sweep cache", space, slices.Insert(stmts, 0, beginCacheWrite(space, 0))...)
		if err != nil {
			return false, err
		}
		more = more || slices.ContainsFunc(res[1:], func(r engine.Result) bool { return r.RowsAffected > 0 })
	}
	return more && max(ended[0].Len(), ended[1].Len()) == sweepRows, nil
}
