//go:build extra

package sim

import (
	"errors"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// What the scheduler decides about checkpoints, the application's SQL and schedules: whose attempt a
// failed request costs, and what is stored before an event is parked. A call is to it an event like any
// other. The SQL of all four is left to TestJobsInAStorm.

// job is the part of a script that uses them.
type job struct {
	memo    bool // the handler stores a checkpoint
	refused bool // the database refuses its statement
	ticks   int  // that are to follow this event
}

var (
	errCheckpoint = errors.New("a checkpoint's request has failed")
	errStatement  = &engine.Error{Op: "exec", Outcome: engine.NotApplied, Err: &engine.StatementError{Message: "CHECK constraint failed"}}
)

func (w *world) chooseJob() job {
	if !w.jobs {
		return job{}
	}
	return job{memo: w.oneIn(3), refused: w.oneIn(10), ticks: pick(&w.loop, 0, 0, 0, 0, 3)}
}

// memo reads an event's checkpoint, and makes it if there is none. A side action may run meanwhile.
func (t *task) memo(e *store.InboxEntry) error {
	w, conn, stored := t.w, connection{t.p, t.worker}, false
	onRow := func(do func(*row)) error {
		err := conn.request(nil, func(d *database) error {
			if !t.entitled() {
				w.excuse(t.Execution, "a checkpoint's request lands after its lease")
			}
			r := d.find(e)
			if r == nil {
				return store.ErrGone
			}
			do(r)
			return nil
		})
		if err != nil {
			w.seen["checkpoint failed"]++
			return errCheckpoint
		}
		return nil
	}
	if err := onRow(func(r *row) { stored = r.checkpoint }); err != nil || stored {
		return err
	}
	if r := w.db.find(e); r != nil && r.checkpoint && t.entitled() && !w.excused[t.Execution] && !w.rolledBack {
		w.fail("the stored checkpoint of #%d runs again", e.Seq)
	}
	return onRow(func(r *row) { r.checkpoint = true })
}

// nextTick returns the tick that an event sets, if it begins a schedule or is its pending tick.
func (t *task) nextTick(e *store.InboxEntry) []row {
	w, left := t.w, t.w.scripts[e.Event.ID].ticks
	if r := w.db.find(e); left == 0 || r == nil || e.Event.Kind == "cron" && !r.pending {
		return nil
	}
	tick := w.newRow(t.Execution, "cron", t.Now(), &script{job: job{ticks: left - 1}, failures: pick(&w.loop, 0, 4)})
	tick.At, tick.Name, tick.delayed, tick.pending = t.Now().Add(time.Second).Truncate(time.Millisecond), "cron", true, left > 1
	return []row{tick}
}

// BeforePark sets the next tick in a commit of its own.
func (t *task) BeforePark(e *store.InboxEntry, _ attempt.Failure) error {
	if r := t.w.db.find(e); r == nil || !r.pending {
		return nil
	}
	next := t.state
	next.version++
	err := t.write(t.nextTick(e), func(d *database) error {
		r := d.find(e)
		if r == nil || d.executions[t.Execution] != t.state {
			return store.ErrConflict
		}
		t.w.seen["tick parked"]++
		d.executions[t.Execution], r.pending = next, false
		return nil
	})
	if err == nil {
		t.state = next
	}
	return err
}

// checkJob holds when a failure was stored.
func (w *world) checkJob(e *store.InboxEntry, f attempt.Failure) {
	switch r := w.db.find(e); {
	case f.Err == errCheckpoint:
		w.fail("an outage costs #%d an attempt", e.Seq)
	case f.Err == errStatement && !w.scripts[e.Event.ID].refused:
		w.fail("#%d is blamed for the statement of another event", e.Seq)
	case f.Err == errStatement:
		w.seen["statement refused"]++
	case r != nil && r.Parked && r.pending && !w.rolledBack:
		w.fail("the parked tick #%d ends its schedule", e.Seq)
	}
}
