//go:build extra

package sim

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// world is one run.
type world struct {
	// hasLargeEvents tells that pages are cut short, and that few tasks fill a stage.
	hasLargeEvents bool

	loop
	config   sched.Config
	notifies bool
	glances  bool // in place of notifications, as on rqlite
	lossy    bool // requests fail, and processes stall
	jobs     bool // handlers use checkpoints, SQL and schedules
	// prioritizes tells that sends have priorities, and that "order" counts as a job.
	prioritizes bool
	// resetsTimers tells that one execution sets its timer again and again, while the feed's reads are slow.
	resetsTimers bool
	skew         time.Duration
	delay        time.Duration // of a usual request
	pause        time.Duration // between two lists of writers
	targets      []string      // of events

	db        *database
	processes []*process // that want slots
	started   int
	leases    [len(slots)]*lease
	locks     map[string]*lease
	scripts   map[string]*script // by event id

	limits
	line               line
	stormy, rolledBack bool
	progressAt         time.Duration // when an event last came or went, or a handler began or returned
	running            []*task
	excused            map[string]bool
	seen               map[string]int // what has happened, so that the test can tell that it did
}

// script is what the handler of an event does.
type script struct {
	takes, snooze, timer time.Duration
	failures             int
	stops, hangs, kills  bool
	sendsTo              string
	fallback             fallback
	returnedAt           time.Duration
	job
}

const day = 24 * time.Hour

var slots = [...]struct {
	definition string
	id         int64
}{{"order", store.Slot("order", "o0")}, {"order", store.Slot("order", "o1")}, {"child", store.Slot("child", "c0")}}

// Several executions share each slot. The first order is the parent of the children, and the events of
// sleepers ask for a day's time.
var (
	orders   = append(idsIn(0, "o", 4), idsIn(1, "o", 2)...)
	children = idsIn(2, "c", 2)
	sleepers = idsIn(0, "s", 3)
	everyone = slices.Concat(orders, children, sleepers)
	parent   = orders[0]
)

func idsIn(slot int, prefix string, n int) (ids []string) {
	for i := 0; len(ids) < n; i++ {
		if id := prefix + strconv.Itoa(i); store.Slot(slots[slot].definition, id) == slots[slot].id {
			ids = append(ids, id)
		}
	}
	return ids
}

// simulate runs a seed, and returns the first violation or "".
func simulate(seed uint64, seen map[string]int, trace *strings.Builder) string {
	if seed%lineSeeds == lineSeeds-1 {
		return simulateLine(seed, seen, trace)
	}
	if seed%unequalSeeds == 3 {
		return simulateUnequal(seed, seen, trace)
	}
	w := &world{
		loop: loop{rand: rand.New(rand.NewPCG(seed, 0)), trace: trace}, db: newDatabase(), stormy: true, jobs: seed%4 == 2, prioritizes: seed%7 < 3,
		locks: make(map[string]*lease), scripts: make(map[string]*script), excused: make(map[string]bool), seen: seen,
	}
	defer w.close()
	l := &w.loop
	w.config = sched.Config{
		Feed:    feed.Config{Page: pick(l, 2, 3, 100), Horizon: 4 * time.Second, MaxEarlyEvents: int(seed%3) * 2, Concurrent: w.oneIn(2), MaxWriterWait: time.Second},
		Workers: pick(l, 1, 2, 8), Commits: pick(l, 1, 8), Batch: pick(l, 1, 3), Bytes: pick(l, 2500, 1<<20, 1<<20), ReadAhead: 2, Active: pick(l, 3, 100),
		Mailboxes: 100, Cached: 2, CachedBytes: 1 << 20, StageBytes: 1 << 20, StartsToRecord: 4, Grace: 4 * time.Second,
	}
	if w.hasLargeEvents = seed%11 == 2 || seed%11 == 4; w.hasLargeEvents {
		w.config.StageBytes, w.config.CachedBytes = 2000, 2500
	}
	if seed%11 == 0 || seed%11 == 4 || w.config.Workers == 8 { // Few workers never cause a shortage.
		w.config.MinHandlers = 1
	}
	w.notifies, w.lossy, w.skew = !w.oneIn(3), w.oneIn(2), pick(l, 0, 0, 300*time.Millisecond)
	w.delay, w.targets = pick(l, 2*time.Millisecond, 20*time.Millisecond), pick(l, orders[:2], slices.Concat(orders, children))
	w.log("%+v, notifies %t, lossy %t, skew %s", w.config, w.notifies, w.lossy, w.skew)
	for _, id := range everyone {
		w.db.executions[id] = execution{version: pick(l, int64(0), 1), status: store.StatusRunning} // 0 is not stored yet
	}
	if w.config.Feed.Concurrent {
		w.db.server, w.db.inexact, w.db.cluttered = "primary", w.oneIn(4), w.oneIn(2)
		w.pause = pick(l, 0, 0, 300*time.Millisecond)
	}
	w.chooseLimits(seed%5 >= 3)
	w.glances = !w.notifies && !w.config.Feed.Concurrent && seed%3 > 0
	w.resetsTimers = seed%32 == 8
	w.storm()
	w.calm()
	w.endAll()
	return w.failure
}

const stormTime = 15 * time.Second

// storm sends events, in bursts, while processes, the database and operators get in the way.
func (w *world) storm() {
	sometime := func(times int, do func()) {
		for range times {
			w.after(w.upTo(stormTime), nil, do)
		}
	}
	for range 1 + w.rand.IntN(3) {
		w.after(pick(&w.loop, 0, 0, w.upTo(stormTime/2)), nil, func() { w.start(w.oneIn(3)) })
	}
	sometime(6, func() {
		for range 1 + w.rand.IntN(8) {
			w.after(w.upTo(10*w.delay), nil, w.send)
		}
	})
	if w.resetsTimers {
		sometime(20, w.resetTimer)
	}
	sometime(w.rand.IntN(5), w.disturb)
	sometime(w.rand.IntN(6), w.operate)
	if w.config.Feed.Concurrent {
		sometime(w.rand.IntN(3), func() { w.db.cluttered = !w.db.cluttered })
	}
	switch w.rand.IntN(10) {
	case 0:
		sometime(1, w.rollBack)
	case 1:
		sometime(1, func() {
			w.insert(w.newRow(pick(&w.loop, w.targets...), pick(&w.loop, "old", "new"), w.clock(), &script{kills: true, takes: w.upTo(1500 * time.Millisecond)}))
		})
	case 2:
		for _, id := range sleepers {
			w.insert(w.newRow(id, "old", w.clock(), &script{snooze: day}))
		}
	}
	w.runFor(stormTime + 4*time.Second)
}

func (w *world) clock() time.Time { return epoch.Add(w.now) }

func (w *world) latency() time.Duration {
	if w.stormy && w.oneIn(20) {
		return w.upTo(15 * w.delay)
	}
	return w.upTo(w.delay)
}

func (w *world) newRow(id, kind string, created time.Time, s *script) row {
	r := row{sent: w.step}
	r.DefinitionID, r.ExecutionID, r.Event = "order", id, store.Event{ID: strconv.Itoa(len(w.scripts)), Kind: kind, CreatedTime: created}
	if slices.Contains(children, id) || slices.Contains(urgentJobs, id) {
		r.DefinitionID = "child"
	}
	if kind == inboxrow.WakeKind || kind == inboxrow.CancelKind {
		r.At, r.delayed = inboxrow.UrgentAt, true
	}
	r.slot, w.scripts[r.Event.ID] = store.Slot(r.DefinitionID, id), s
	return r
}

func (w *world) wakeRow(id string, gone ...int64) row {
	r := w.newRow(id, inboxrow.WakeKind, w.clock(), nil)
	if len(gone) > 0 {
		r.Event.Data, _ = store.NewObject(record.Wake{Discarded: gone})
	}
	return r
}

// endRows is what an execution sends when it ends.
func (w *world) endRows(id string) []row {
	if !slices.Contains(children, id) {
		return nil
	}
	return []row{w.newRow(parent, "ended", w.clock(), &script{})}
}

// transact runs a transaction that inserts rows if apply succeeds.
func (w *world) transact(rows []row, lasts time.Duration, apply func(*database) error, done func(error)) {
	w.transactWith(w.notify, rows, lasts, apply, done)
}

// transactWith is transact, which calls notify when it has inserted rows.
func (w *world) transactWith(notify func(), rows []row, lasts time.Duration, apply func(*database) error, done func(error)) {
	d := w.db
	commit := func() {
		err := errUnavailable
		if d == w.db {
			err = apply(d)
		}
		if err == nil && len(rows) > 0 {
			if !w.config.Feed.Concurrent {
				d.number(rows)
			}
			d.insert(rows, w.step)
			w.progressAt = w.now
			for i := range rows {
				w.log("accepted #%d %s for %s, due %s", rows[i].Seq, rows[i].Event.Kind, rows[i].ExecutionID, max(0, rows[i].At.Sub(epoch)))
			}
			notify()
		}
		done(err)
	}
	if len(rows) == 0 || !w.config.Feed.Concurrent {
		commit()
		return
	}
	// It has its locks before it takes numbers, and keeps them for a moment after its rows can be seen.
	unlock, numbered := d.lock(), w.upTo(min(lasts, w.delay)+1)
	w.after(numbered, nil, func() {
		d.number(rows)
		w.after(lasts-numbered, nil, func() {
			commit()
			w.after(w.upTo(w.delay), nil, unlock)
		})
	})
}

func (w *world) notify() {
	for _, p := range w.processes {
		if w.notifies && !w.oneIn(10) {
			w.after(w.latency(), p, func() { p.input(func() { p.core.Notified(true) }) })
		}
	}
}

func always(*database) error { return nil }

func (w *world) insert(rows ...row) { w.transact(rows, w.latency(), always, func(error) {}) }

func (w *world) sendFrom(p *process, r row) {
	w.spawn(p, func(th *thread) { _ = connection{p, th}.send(r) }) // then it may not be accepted
}

func (w *world) send() {
	l, s := &w.loop, &script{stops: w.oneIn(2), job: w.chooseJob()}
	if s.stops && !w.oneIn(3) {
		s.timer = 1 + w.upTo(pick(l, 5*w.delay, time.Second, 7*time.Second))
	}
	switch w.rand.IntN(20) {
	case 0, 1:
		s.failures = 1 + w.rand.IntN(4)
	case 2:
		s.snooze = 1 + w.upTo(3*time.Second)
	case 3, 4:
		s.takes, s.hangs = w.upTo(7*time.Second), w.oneIn(3)
	case 5, 6, 7:
		s.sendsTo = pick(l, w.targets...)
	case 8, 9, 10:
		s.takes = w.upTo(5 * w.delay)
	}
	r := w.newRow(pick(l, w.targets...), "old", w.clock().Add(w.upTo(2*w.skew+1)-w.skew), s)
	if w.oneIn(10) {
		r.Event.Kind = "new"
	}
	if w.oneIn(10) {
		r.At, r.delayed = w.clock().Add(w.upTo(7*time.Second)).Truncate(time.Millisecond), true
	}
	if w.prioritizes && w.oneIn(2) {
		record.SetPriority(&r.Event, record.NewPriority(w.rand.IntN(sched.Priorities)))
	}
	switch {
	case w.oneIn(8): // another service, in a long transaction
		r.slot = -1
		w.transact([]row{r}, w.upTo(3500*time.Millisecond), always, func(error) {})
	case w.oneIn(3) || len(w.processes) == 0:
		w.insert(r)
	default:
		w.sendFrom(pick(l, w.processes...), r)
	}
}

// resetTimer lets a process send two events that each set the timer anew, and later one that has to follow that timer.
func (w *world) resetTimer() {
	if len(w.processes) == 0 {
		return
	}
	p := pick(&w.loop, w.processes...)
	send := func(after time.Duration, s *script) {
		w.after(after, p, func() { w.sendFrom(p, w.newRow(parent, "old", w.clock(), s)) })
	}
	send(0, &script{stops: true, timer: time.Second})
	send(3*w.delay, &script{stops: true, timer: w.delay})
	send(30*w.delay, &script{})
}

func (w *world) disturb() {
	if len(w.processes) == 0 {
		return
	}
	switch p, fault := pick(&w.loop, w.processes...), w.rand.IntN(6); {
	case fault == 0:
		p.crash()
	case fault == 1 && w.lossy:
		p.stall(&p.frozenUntil, w.upTo(3*leaseTime))
	case fault == 2 && w.lossy:
		p.stall(&p.cutUntil, w.upTo(3*leaseTime))
	case fault == 3 && len(w.processes) < 4:
		w.start(w.oneIn(3))
	default:
		p.stop()
		w.start(w.oneIn(3))
	}
}

func (w *world) rollBack() {
	backup := w.db.clone()
	w.after(w.upTo(3*time.Second), nil, func() {
		w.log("the database is rolled back to #%d", backup.last)
		if w.db, w.rolledBack = backup, true; backup.server != "" {
			backup.server = "standby"
		}
	})
}

func (w *world) operate() {
	switch id := pick(&w.loop, w.targets...); w.rand.IntN(6) {
	case 0:
		w.setStatus(id, store.StatusSuspended)
	case 1:
		w.setStatus(id, store.StatusRunning)
	case 2:
		if id != parent {
			w.end(id)
		}
	case 3:
		if len(w.db.rows) == 0 {
			return
		}
		if r := pick(&w.loop, w.db.rows...); r.Event.Kind == "old" || r.Event.Kind == "new" {
			w.log("#%d is discarded", r.Seq)
			w.db.remove(r.InboxEntry, discarded)
			w.insert(w.wakeRow(r.ExecutionID, r.Seq))
		}
	default:
		w.replay()
	}
}

func (w *world) replay() {
	n := w.db.replay(w.step, func(r *row) bool { return !w.scripts[r.Event.ID].kills })
	w.log("%d events are replayed, up to #%d", n, w.db.last)
	w.seen["replay"] += n
	w.notify()
}

func (w *world) setStatus(id string, status store.Status) {
	rows := []row{w.wakeRow(id)}
	if status.Finished() {
		rows = append(rows, w.endRows(id)...)
	}
	w.transact(rows, w.latency(), func(d *database) error {
		x := d.executions[id]
		if x.status.Finished() {
			return store.ErrSkip
		}
		w.log("%s is %s", id, status)
		d.executions[id] = execution{x.version + 1, status, x.heard}
		return nil
	}, func(error) {})
}

// end terminates or cancels an execution. What sleeps in its mailbox is woken, to be dropped.
func (w *world) end(id string) {
	if w.oneIn(2) || slices.Contains(sleepers, id) {
		w.setStatus(id, store.StatusCancelled)
	} else {
		w.insert(w.newRow(id, inboxrow.CancelKind, w.clock(), &script{takes: w.upTo(300 * time.Millisecond)}))
	}
}

// calm ends the faults. All that can run has to, then.
func (w *world) calm() {
	w.stormy = false
	if !slices.ContainsFunc(w.processes, func(p *process) bool { return !p.old }) {
		w.start(false)
	}
	for _, id := range w.targets {
		if w.db.executions[id].status == store.StatusSuspended {
			w.setStatus(id, store.StatusRunning)
		}
	}
	w.drain(sleepers)
	w.replay()
	w.drain(sleepers)
}

// drain runs until no event waits, except for some executions.
func (w *world) drain(except []string) {
	const bound = 2 * time.Minute // without any progress
	for first, since := "", w.now; w.failure == ""; {
		w.runFor(500 * time.Millisecond)
		i := slices.IndexFunc(w.db.rows, func(r row) bool { return !r.Parked && !slices.Contains(except, r.ExecutionID) })
		if i < 0 {
			return
		}
		r := &w.db.rows[i]
		crashes := 0
		for i := range w.db.rows {
			crashes += w.db.rows[i].Crashes
		}
		if now := fmt.Sprint(r.Seq, r.Attempts, crashes, len(w.db.rows)); now != first {
			first, since = now, w.now
		}
		if w.now-since > bound || w.now > time.Hour {
			w.fail("#%d %s for %s is never handled", r.Seq, r.Event.Kind, r.ExecutionID)
		}
	}
}

func (w *world) endAll() {
	for _, ids := range [][]string{everyone[1:], {parent}} {
		for _, id := range ids {
			w.end(id)
		}
		w.drain(nil)
	}
	w.checkEnd()
	w.checkLeaks()
}
