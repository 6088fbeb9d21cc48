package coordination

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// sweep begins to remove the rows of caches and limiters that nothing reads any more, on
// one goroutine of the provider, unless it has begun.
func (p *Provider) sweep() {
	p.sweeper.Do(func() { p.keepSweeping(p.sweepInterval, p.sweepOnce) })
}

// firstSweep comes soon, because a process may live for less than the sweep interval.
const firstSweep = 2 * time.Second

// keepSweeping sweeps soon, and then after each pause, until the provider closes.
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

// sweepRows bounds what one transaction removes, so that others get their turn.
const sweepRows = 500

// A removal tests the time again, so that a row stays that was renewed since it was chosen.
const (
	endedEntriesSQL = `SELECT space,key,expires FROM quorate_cache WHERE until<=?1 ORDER BY until LIMIT ?2`
	endedTagsSQL    = `SELECT space,key,tag FROM quorate_cache_tags WHERE until<=?1 ORDER BY until LIMIT ?2`
	hasEnded        = ` WHERE until+0<=?1 AND space=?2 AND key=?3`

	// A value leaves a tombstone, so that a computation that began before it still loses:
	// see cache_row.go.
	sweepValueSQL     = `UPDATE quorate_cache SET value='', expires=0, until=?4, took=0` + hasEnded + ` AND expires>0`
	sweepTombstoneSQL = `DELETE FROM quorate_cache` + hasEnded + ` AND expires=0`
	sweepTagSQL       = `DELETE FROM quorate_cache_tags` + hasEnded + ` AND tag=?4`

	endedLimits = ` FROM quorate_limits WHERE tat<=?1 ORDER BY tat LIMIT ?2`
)

var sweepLimitsSQL = [...]string{
	engine.SQLite:     `DELETE FROM quorate_limits WHERE tat<=?1 AND (name,key) IN (SELECT name,key` + endedLimits + `)`,
	engine.PostgreSQL: `DELETE FROM quorate_limits WHERE tat+0<=?1 AND ctid=ANY(ARRAY(SELECT ctid` + endedLimits + `))`,
}

// sweepOnce removes all that has ended, and takes half of the time for that at most.
func (p *Provider) sweepOnce(ctx context.Context) error {
	for {
		began := time.Now()
		// It locks rows of many names, so its name puts it last in a request.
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

// sweepCaches removes the oldest entries and tags that have ended, and reports whether to go on. If
// they are gone already, another process is sweeping.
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
