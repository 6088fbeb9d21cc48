package cleanup

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/store/engine"
)

// Only the processes that run a definition know its retention. So that others can tell whether it is
// behind, they post it, with how far it has got. Nothing depends on these notices but [Look], so they are
// entries of coordination's cache, under a prefix that no program can have.
// A notice lasts for 30 days. Without one, a definition counts as having no retention.
const (
	noticeSpace = `space='~retention'`

	postNotice = `INSERT INTO quorate_cache(space,key,value,expires,until,took,version,written) VALUES('~retention',?1,?2,?3,?3,0,0,?4)` +
		` ON CONFLICT(space,key) DO UPDATE SET value=excluded.value,expires=excluded.expires,until=excluded.until,written=excluded.written`
	findNotice   = `SELECT 1 AS found FROM quorate_cache WHERE ` + noticeSpace + ` AND key=?`
	removeNotice = `DELETE FROM quorate_cache WHERE ` + noticeSpace + ` AND key=?`
	readNotices  = `SELECT key AS key,value AS value FROM quorate_cache WHERE ` + noticeSpace + ` AND expires+0>?`

	noticeFormat = "keep %d through %d" // in microseconds
	noticeLife   = 30 * 24 * time.Hour
	// A notice is renewed at these intervals: while retention finds work, and while it does not.
	busyRenewal, idleRenewal = time.Minute, 24 * time.Hour
)

func noticeKey(definition string, ending Ending) string { return string(ending) + "/" + definition }

// removedKey is that of a second notice, whose "through" is when the latest execution finished that retention has removed.
func removedKey(definition string, ending Ending) string {
	return "removed/" + noticeKey(definition, ending)
}

// Lately is how far back others compare the numbers of executions that were done and that failed.
const Lately = time.Hour

// announce posts that notice before executions go, which are in order. Without it, those that stay would seem to be all
// that have ended lately. They go also if it fails, as on a full disk.
func (n *notice) announce(ctx context.Context, db DB, r *Retention, victims []*Victim) {
	if len(victims) == 0 {
		return
	}
	if last := victims[len(victims)-1].moved; last > max(n.removed, db.now().Add(-Lately).UnixMicro()) {
		if _, err := db.Exec(ctx, []engine.Statement{post(removedKey(r.Definition, r.Ending), r.Keep, last, Lately)}); err == nil {
			n.removed = last
		}
	}
}

func post(key string, keep time.Duration, through int64, life time.Duration) engine.Statement {
	return engine.Statement{Name: "retention notice", SQL: postNotice, Args: []engine.Value{
		engine.Text(key), engine.Text(fmt.Sprintf(noticeFormat, keep.Microseconds(), through)), engine.Now(life), engine.Now(0)}}
}

// notice is what a process knows of the one that it keeps up.
type notice struct {
	posted   time.Time
	outdated bool
	removed  int64 // as announced
}

// post renews the notice if it is time to. Without retention, it takes down that of an earlier program.
func (n *notice) post(ctx context.Context, db DB, r *Retention) error {
	if age := time.Since(n.posted); age < busyRenewal || age < idleRenewal && !n.outdated {
		return nil
	}
	stmt := post(noticeKey(r.Definition, r.Ending), r.Keep, max(0, r.through().UnixMicro()), noticeLife)
	if r.Keep == 0 {
		if found, err := db.Rows(ctx, stmt.Name, findNotice, stmt.Args[0]); len(found) == 0 {
			return err
		}
		stmt.SQL, stmt.Args = removeNotice, stmt.Args[:1]
	}
	if _, err := db.Exec(ctx, []engine.Statement{stmt}); err != nil {
		return fmt.Errorf("record the progress of retention: %w", err)
	}
	n.posted, n.outdated = time.Now(), false
	return nil
}

// posting is what a notice says.
type posting struct {
	keep, through int64       // in microseconds
	successes     []time.Time // see [Successes]
}

// postings returns all notices by their keys.
func postings(ctx context.Context, db DB) (map[string]posting, error) {
	rows, err := db.Rows(ctx, "retention notices", readNotices, engine.Now(0))
	if failure.Refused(err) && !errors.Is(err, engine.ErrUnauthorized) {
		return nil, nil // no fleet has made the table yet
	}
	all := make(map[string]posting)
	for _, row := range rows {
		var p posting
		if _, err := fmt.Sscanf(row.Text(1), noticeFormat, &p.keep, &p.through); err == nil {
			all[row.Text(0)] = p
		} else if strings.HasPrefix(row.Text(0), successesKey("")) {
			all[row.Text(0)] = posting{successes: DecodeTimes(row.Text(1))}
		}
	}
	return all, err
}
