package cleanup

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Ending is how executions have finished, as far as retention tells that apart.
type Ending string

// Done includes executions that were cancelled.
const (
	Done   Ending = plan.EndedDone
	Failed Ending = plan.EndedFailed
)

// lists are the values of quorate_list for each ending.
var lists = map[Ending][]string{Done: {"DONE", "DONE+", "CANCELLED", "CANCELLED+"}, Failed: {"FAILED", "FAILED+"}}

// Interval is the pause between two looks for what is to be removed.
const Interval = 10 * time.Second

const (
	// usualShare is the part of the database's time that retention takes while it keeps up.
	usualShare = 0.1
	// lookShare is the part that it may spend on going through the backlog.
	lookShare = 0.05
	// overlap is how far a pass goes back into the last one, for commits that were under way then.
	overlap = 30 * time.Second
	// A pass starts with the oldest execution at most this often, and for at most this part of the time.
	// That finds those that had to stay, and those that a slow clock dated back.
	fullPassInterval, fullPassShare = time.Minute, 0.01
)

// Retention removes the executions of a definition some time after they have finished.
//
// It works in passes. A pass takes all that have expired when it begins, so one look at the definition's
// backlog would serve it, however many they are. An event that the look misses was accepted after they had
// expired, and counts as sent after their removal. But if its handler runs meanwhile, it has to run again,
// so a long pass renews the look as often as that is cheap. An execution stays while an event is due for
// it: only its owner can tell whether that is a stray or starts it again.
//
// The look is needed because due events have no index by execution. It reads the ids of all due events of the
// definition, and holds four bytes for each. Beside a large backlog there are fewer looks, and each serves more
// removals.
type Retention struct {
	Definition string
	Ending     Ending
	// Keep is for how long they stay; 0 for ever.
	Keep time.Duration
	// Reuse tells that an event may start any of them again, also one that is not marked so.
	Reuse bool
	// Job tells that their ids may have earlier jobs.
	Job bool
	// Workflow tells that they are runs.
	Workflow bool

	purger   Purger
	passed   time.Time // the last pass took those that had finished before
	refused  time.Time // when the oldest finished that the database would not let go; zero if none
	fullPass time.Time // when the next one is due
	notice   notice
}

// Run removes executions until ctx ends, and reports what fails.
func (r *Retention) Run(ctx context.Context, db DB, report func(error)) {
	for ctx.Err() == nil {
		next := time.Now().Add(Interval)
		var err error
		if r.skipsFullPass(ctx, db) {
			next = next.Add(fullPassInterval - Interval)
		} else if r.Keep > 0 {
			var looked time.Duration
			looked, err = r.pass(ctx, db)
			next = next.Add(restAfter(max(looked-quickRead, 0), lookShare))
		}
		unposted := r.notice.post(ctx, db, r)
		if err = cmp.Or(err, unposted); err != nil && ctx.Err() == nil {
			report(err)
		} else if r.Keep == 0 {
			return
		}
		retry.Sleep(ctx, time.Until(next))
	}
}

// skipsFullPass reports whether a full pass is due but nothing can expire within fullPassInterval. It then counts as that
// pass, so an idle definition costs one request in that interval. After an error, the pass runs and reports its own.
func (r *Retention) skipsFullPass(ctx context.Context, db DB) bool {
	began, upTo := time.Now(), db.now().Add(-r.Keep)
	isShort := r.Keep < fullPassInterval+overlap // An execution could both finish and expire during the sleep.
	if isShort || began.Before(r.fullPass) {
		return false
	}
	if found, err := r.expiresWithin(ctx, db, fullPassInterval); found || err != nil {
		return false
	}
	r.passed, r.refused = upTo, time.Time{}
	r.fullPass = began.Add(restAfter(time.Since(began), fullPassShare))
	return true
}

// expiresWithin reports whether a stored execution or earlier job will have expired after d.
func (r *Retention) expiresWithin(ctx context.Context, db DB, d time.Duration) (bool, error) {
	shorter := Retention{Definition: r.Definition, Ending: r.Ending, Keep: r.Keep - d}
	before := db.now().Add(-shorter.Keep)
	stmts := []engine.Statement{finished(r.Definition, r.Ending, 0, before.UnixMicro(), 1)}
	if r.Job {
		stmts = append(stmts, shorter.findOldestExpiredJob(0, before))
	}
	results, err := db.Query(ctx, stmts)
	if err != nil {
		return false, err
	}
	hasExecution := query.FirstOf(results[0]).Int(0) > 0
	hasEarlierJob := r.Job && results[1].Len() > 0
	return hasExecution || hasEarlierJob, nil
}

// through returns the time before which retention has dealt with all that finished.
func (r *Retention) through() time.Time { return cmp.Or(r.refused, r.passed) }

// pass removes what has expired, and returns how long it has looked at the backlog.
func (r *Retention) pass(ctx context.Context, db DB) (looked time.Duration, err error) {
	began := time.Now()
	upTo, full := db.now().Add(-r.Keep), !began.Before(r.fullPass)
	at := position{moved: max(1, r.passed.Add(-overlap).UnixMicro())} // 0 is not known
	if full {
		at.moved = 1
	}
	var reading time.Duration
	var events, children members
	var first int64
	var refused time.Time
	var refusal error
	extent := purging
	if r.Job {
		extent = sparing
		_, refusal = r.expireEarlierJobs(ctx, db, upTo) // an error does not keep the executions from going
	}
	for more := true; more; {
		asked, size := time.Now(), r.purger.appetite()
		victims, next, err := r.page(ctx, db, at, upTo, size)
		if err != nil {
			return looked, fmt.Errorf("list finished executions: %w", err)
		}
		reading += time.Since(asked)
		if next.read == 0 {
			break
		}
		at, more, r.notice.outdated = next.position, next.read == size, true
		if len(victims) == 0 {
			continue
		}
		if first == 0 {
			asked := time.Now()
			if events, err = dueEvents(db, r.Definition).members(ctx, db); err == nil {
				children, err = waitingChildren.members(ctx, db)
			}
			looked, first = time.Since(asked), victims[0].moved
		} else if events.stale() {
			events, err = dueEvents(db, r.Definition).members(ctx, db)
		}
		if err != nil {
			return looked, fmt.Errorf("look at the backlog: %w", err)
		}
		victims = slices.DeleteFunc(victims, events.has)
		parents := slices.DeleteFunc(slices.Clone(victims), func(v *Victim) bool { return !children.has(v) })
		if err = findChildren(ctx, db, parents); err == nil {
			err = findIndexed(ctx, db, victims)
		}
		if err != nil {
			return looked, fmt.Errorf("check for pending events and children: %w", err)
		}
		// A large backlog may take its time, so that nobody notices. But executions have to go well
		// faster than they finished, whatever share that takes. Those of one interval are spread over
		// the next, or others would have to wait for them all at its end.
		span := time.Duration(at.moved-first) * time.Microsecond
		pace := pace{usualShare, began.Add(looked + Interval/10 + min(span, Interval)/3 + span/2)}
		victims = slices.DeleteFunc(victims, func(v *Victim) bool { return v.due || v.restarts || v.sent && r.Reuse })
		r.notice.announce(ctx, db, r, victims)
		_, err = r.purger.removeAll(ctx, db, victims, extent, pace, func(v *Victim, err error) {
			refused, refusal = cmp.Or(refused, time.UnixMicro(v.moved)), cmp.Or(refusal, err)
		})
		if err == nil && more { // a pass may take days
			err = r.notice.post(ctx, db, r)
		}
		if err != nil {
			return looked, err
		}
	}
	r.passed = upTo
	if full {
		r.refused, r.fullPass = refused, began.Add(max(fullPassInterval, restAfter(reading, fullPassShare)))
	} else {
		r.refused = cmp.Or(r.refused, refused)
	}
	return looked, refusal
}

// position is a place among finished executions.
type position struct {
	moved int64
	id    string
}

// pageEnd is the last row of a page, and how many rows the page has read.
type pageEnd struct {
	position
	read int
}

// page returns the next executions that finished before a time, the oldest first. They have to be old enough by the
// database's clock too, so that a process whose clock is ahead removes nothing early.
//
// It leaves out the application's records that have the definition's name. They count towards size, so that a request
// reads no more however many there are.
func (r *Retention) page(ctx context.Context, db DB, after position, before time.Time, size int) (victims []*Victim, end pageEnd, _ error) {
	d := db.Engine.Traits().Dialect
	id, behind := query.InByteOrder(d, "id"), "substr(?3,2)" // rqlite would take some ids for blobs
	isOwn := facts.SQLMayBeOfHandlers(d, "executions")
	if r.Job || r.Workflow {
		isOwn = facts.SQLMayBeJobOrRun(d, "executions")
	}
	var parts []string
	for _, list := range lists[r.Ending] {
		parts = append(parts, `SELECT * FROM (SELECT `+id+` AS id,version AS version,commit_token AS token,quorate_moved AS moved,`+
			`CASE WHEN `+isOwn+` THEN 1 ELSE 0 END AS own FROM executions WHERE definition_id=?1 AND quorate_list='`+list+
			`' AND (quorate_moved,`+id+`)>(?2,`+behind+`) AND quorate_moved<?4 AND quorate_moved<?6 ORDER BY quorate_moved,`+id+` LIMIT ?5) q`)
	}
	rows, err := db.Rows(ctx, "expired executions", strings.Join(parts, " UNION ALL ")+` ORDER BY moved,id LIMIT ?5`,
		engine.Text(r.Definition), engine.Int(after.moved), query.Bound(after.id), engine.Int(before.UnixMicro()), engine.Int(int64(size)), engine.Now(-r.Keep))
	for _, row := range rows {
		end = pageEnd{position{row.Int(3), row.Text(0)}, len(rows)}
		if row.Int(4) == 1 {
			victims = append(victims, &Victim{ID: row.Text(0), Definition: r.Definition, Version: row.Int(1), Token: new(row.Text(2)), moved: row.Int(3)})
		}
	}
	return victims, end, err
}
