//go:build extra

package sim

import (
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Some seeds give a few workers more slow jobs than they can do, and judge the order in which those begin. Most of the
// jobs are in one slot, so each process's own order would be far off. Some are terminated or cancelled, which must not wait for
// their turn.

const (
	lineSeeds = 16 // one in so many
	// A job must not begin while one waits that is muchOlder. An urgent one that has waited for longWait must get one of
	// each two starts.
	muchOlder = 6 * time.Second
	longWait  = 2 * time.Second
	// unrest is how long the order may suffer from a process that comes or goes.
	unrest = 10 * time.Second
	// A job that was terminated is gone after endsWithin. A request to cancel that is as old must get one of each two starts of its owner.
	endsWithin = 6 * time.Second
)

var (
	urgentJobs = idsIn(2, "u", 60)
	jobIDs     = [len(slots)][]string{idsIn(0, "j", 60), idsIn(1, "j", 60), urgentJobs} // by slot
)

// line is what the judge of the order remembers.
type line struct {
	isJudged  bool
	calmAfter time.Duration
	// passed has, for each process that has begun a job, the urgent one that its last start has passed, or "".
	passed map[*process]string
	// passedCancel has the processes whose last start has passed a request to cancel.
	passedCancel map[*process]bool
}

func simulateLine(seed uint64, seen map[string]int, trace *strings.Builder) string {
	w := &world{
		loop: loop{rand: rand.New(rand.NewPCG(seed, 0)), trace: trace}, db: newDatabase(), stormy: true,
		locks: make(map[string]*lease), scripts: make(map[string]*script), excused: make(map[string]bool), seen: seen,
		prioritizes: seed/lineSeeds%2 == 1,
	}
	defer w.close()
	l := &w.loop
	w.config = sched.Defaults()
	w.config.Workers, w.config.Grace, w.config.StartsToRecord = pick(l, 1, 2), 4*time.Second, 4
	w.config.RecallAbove = pick(l, 0, w.config.RecallAbove)
	w.config.Feed.Page, w.config.Feed.Concurrent = pick(l, 5, 100), w.oneIn(2)
	w.notifies, w.lossy, w.delay = w.oneIn(2), w.oneIn(5), pick(l, time.Millisecond, 5*time.Millisecond)
	w.line = line{isJudged: !w.lossy, calmAfter: 5 * time.Second, passed: make(map[*process]string), passedCancel: make(map[*process]bool)}
	w.resetLimits()
	if w.oneIn(3) {
		w.chosen = []*permit.Limit{{Definition: "order", Name: "all", Running: 2}}
	}
	w.log("a line: %+v, notifies %t, lossy %t, limits %d", w.config, w.notifies, w.lossy, len(w.chosen))
	for range 2 + w.rand.IntN(3) {
		w.start(false)
	}
	const sending = 40 * time.Second
	for i := range len(jobIDs[0]) {
		slot := pick(l, 0, 0, 0, 0, 0, 1, 1, 2)
		var priority record.Priority
		if slot == 2 && w.prioritizes { // the urgent jobs are of the same definition as the others
			slot, priority = w.rand.IntN(2), record.NewPriority(1)
		}
		w.after(2*time.Second+w.upTo(sending), nil, func() { w.sendJob(jobIDs[slot][i], priority) })
	}
	for range w.rand.IntN(3) {
		w.after(w.upTo(sending), nil, func() {
			w.line.calmAfter = w.now + unrest
			w.disturb()
		})
	}
	w.runFor(sending + 5*time.Second)
	w.stormy = false
	w.drain(nil)
	w.checkLeaks()
	return w.failure
}

func (w *world) sendJob(id string, priority record.Priority) {
	s := &script{takes: 1500*time.Millisecond + w.upTo(3*time.Second), failures: w.rand.IntN(7) / 6}
	r := w.newRow(id, "old", w.clock(), s)
	record.SetPriority(&r.Event, priority)
	if w.oneIn(8) {
		r.At, r.delayed = w.clock().Add(w.upTo(10*time.Second)).Truncate(time.Millisecond), true
	}
	w.db.executions[id] = execution{status: store.StatusRunning}
	w.insert(r)
	if !r.delayed && w.oneIn(8) {
		w.after(time.Second+w.upTo(5*time.Second), nil, func() { w.endJob(id) })
	}
}

// endJob terminates or cancels a job, unless it is over.
func (w *world) endJob(id string) {
	isIts := func(r row) bool { return r.ExecutionID == id && r.Event.Kind == "old" && !r.Parked }
	if !slices.ContainsFunc(w.db.rows, isIts) {
		return
	}
	wasCalm := w.now >= w.line.calmAfter
	if w.oneIn(2) {
		w.insert(w.newRow(id, inboxrow.CancelKind, w.clock(), &script{takes: 1500 * time.Millisecond}))
		return
	}
	w.setStatus(id, store.StatusCancelled)
	w.after(endsWithin, nil, func() {
		if isCalm := wasCalm && w.now >= w.line.calmAfter; !w.line.isJudged || !isCalm {
			return
		}
		w.seen["ended in the line"]++
		if slices.ContainsFunc(w.db.rows, isIts) {
			w.fail("%s has ended, and its job still waits", id)
		}
	})
}

// waitsSince returns when an event came, fell due or ended its backoff.
func waitsSince(e *store.InboxEntry) time.Time {
	return slices.MaxFunc([]time.Time{e.Event.CreatedTime, e.At, e.RetryAt}, time.Time.Compare)
}

// couldRun reports whether a job has waited for long, and nothing keeps it from a process.
func (p *process) couldRun(r *row) bool {
	w := p.w
	hasTask := func(p *process) bool {
		return slices.ContainsFunc(p.tasks, func(t *task) bool { return t.Execution == r.ExecutionID && !t.Offer })
	}
	hasBegun := r.Crashes > 0 || w.locks[r.ExecutionID].valid() || slices.ContainsFunc(w.processes, hasTask)
	isEnding := w.db.executions[r.ExecutionID].status.Finished() || slices.ContainsFunc(w.db.rows, func(other row) bool {
		return other.ExecutionID == r.ExecutionID && other.Event.Kind == inboxrow.CancelKind
	})
	hasWaited := w.clock().Sub(waitsSince(&r.InboxEntry)) >= longWait
	return r.Event.Kind == "old" && !r.Parked && !hasBegun && !isEnding && hasWaited
}

func isUrgent(e *store.InboxEntry) bool {
	return e.DefinitionID == "child" || record.PriorityOf(&e.Event) != 0
}

// checkCleanupsGoFirst holds when a job starts.
func (w *world) checkCleanupsGoFirst(t *task, e *store.InboxEntry) {
	p := t.p
	at := slices.IndexFunc(w.db.rows, func(r row) bool {
		isOwn := slices.ContainsFunc(p.tenures, func(t *tenure) bool { return slots[t.index].id == r.slot })
		hasTask := slices.ContainsFunc(p.tasks, func(t *task) bool { return t.Execution == r.ExecutionID })
		hasWaited := w.clock().Sub(r.Event.CreatedTime) > endsWithin
		return r.Event.Kind == inboxrow.CancelKind && r.DefinitionID == t.Definition && isOwn && hasWaited && !hasTask
	})
	passes := at >= 0 && w.now >= w.line.calmAfter
	if passes && w.line.passedCancel[p] {
		w.fail("%s begins #%d, and so passes the request to cancel #%d twice", p.name, e.Seq, w.db.rows[at].Seq)
	}
	w.line.passedCancel[p] = passes
}

// checkLine holds when a handler starts.
func (w *world) checkLine(t *task, e *store.InboxEntry) {
	if !w.line.isJudged {
		return
	}
	p := t.p
	if e.Event.Kind == inboxrow.CancelKind {
		w.seen["cleanup in the line"]++
		w.line.passedCancel[p] = false
		return
	}
	w.checkCleanupsGoFirst(t, e)
	passedBefore, knowsItsTempo := w.line.passed[p]
	w.line.passed[p] = ""
	if w.now < w.line.calmAfter || !knowsItsTempo {
		return
	}
	w.seen["judged in the line"]++
	if record.PriorityOf(&e.Event) != 0 {
		w.seen["priority judged in the line"]++
	}
	runsUrgent := slices.ContainsFunc(p.tasks, func(t *task) bool { return t.Definition == "child" }) // it may run one at a time
	for i := range w.db.rows {
		switch r := &w.db.rows[i]; {
		case !p.couldRun(r):
		case isUrgent(&r.InboxEntry) == isUrgent(e):
			if older := waitsSince(e).Sub(waitsSince(&r.InboxEntry)); older > muchOlder {
				w.fail("%s begins #%d while #%d waits, which is %s older", p.name, e.Seq, r.Seq, older)
			}
		case runsUrgent, isUrgent(e):
		case r.Event.ID == passedBefore:
			w.fail("%s begins #%d, and so passes the urgent #%d twice", p.name, e.Seq, r.Seq)
		case w.line.passed[p] == "":
			w.line.passed[p] = r.Event.ID
		}
	}
}
