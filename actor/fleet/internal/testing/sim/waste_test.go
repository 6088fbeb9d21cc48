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
	"github.com/quorate/quorate/store"
)

// This file judges waste. In every seed, a process may make only so many requests that bring no progress. Some seeds fill one
// of several unequal machines with long jobs, and let timers and retries fall due there. Those must not wait beside an idle worker.

const (
	// maxFruitless bounds the requests of a process in a second in which no event comes or goes, and no handler begins or returns.
	// Polls at their quickest pace come near it, since a page may have only one or two rows here.
	maxFruitless = 260

	unequalSeeds = 16 // one in so many
	// maxIdleWait allows for two sweeps: one shows the owner that its offers are taken, and one brings the next to the idle.
	maxIdleWait = 12 * time.Second
	longJob     = 30 * time.Second
)

// waste is what the judges remember of a process.
type waste struct {
	workers int
	// fullAt is when it was last seen without an idle worker.
	fullAt time.Duration

	fruitless      int
	fruitlessSince time.Duration
}

// checkRequest holds when a process makes one.
func (p *process) checkRequest() {
	w := p.w
	if w.progressAt > p.fruitlessSince || w.now-p.fruitlessSince > time.Second {
		p.fruitless, p.fruitlessSince = 0, w.now
	}
	p.fruitless++
	if p.fruitless > maxFruitless {
		w.fail("%s is in a busy loop: %d requests in %s bring no progress", p.name, p.fruitless, w.now-p.fruitlessSince)
	}
}

func simulateUnequal(seed uint64, seen map[string]int, trace *strings.Builder) string {
	w := &world{
		loop: loop{rand: rand.New(rand.NewPCG(seed, 0)), trace: trace}, db: newDatabase(),
		locks: make(map[string]*lease), scripts: make(map[string]*script), excused: make(map[string]bool), seen: seen,
	}
	defer w.close()
	l := &w.loop
	w.config = sched.Defaults()
	w.config.RecallAbove = pick(l, 0, w.config.RecallAbove)
	w.config.Feed.Concurrent = w.oneIn(2)
	w.prioritizes, w.notifies, w.delay = w.oneIn(2), w.oneIn(2), 2*time.Millisecond
	w.resetLimits()
	if w.oneIn(3) {
		w.chosen = []*permit.Limit{{Definition: "order", Name: "all", Running: pick(l, 2, 3, 100)}}
	}
	for range 2 + w.rand.IntN(2) {
		w.config.Workers = pick(l, 1, 2, 17, 32)
		w.log("a machine: %+v, notifies %t, limits %d", w.config, w.notifies, len(w.chosen))
		w.start(false)
	}
	w.runFor(3 * time.Second)

	const shortJobs = 12
	for _, id := range jobIDs[0][:shortJobs] {
		w.after(w.upTo(4*time.Second), nil, func() { w.sendShortJob(id) })
	}
	w.runFor(2 * time.Second)
	fill := w.processes[0].workers
	for _, limit := range w.chosen {
		fill = min(fill, limit.Running-1)
	}
	for _, id := range jobIDs[0][shortJobs:][:fill] {
		w.insert(w.newJob(id, &script{takes: longJob}))
	}
	w.insert(w.newJob(urgentJobs[0], &script{takes: longJob / 3}))
	for end := w.now + longJob; w.now < end; {
		w.runFor(250 * time.Millisecond)
		w.checkIdleWorkers()
	}
	w.drain(nil)
	w.checkLeaks()
	return w.failure
}

func (w *world) newJob(id string, s *script) row {
	w.db.executions[id] = execution{status: store.StatusRunning}
	return w.newRow(id, "old", w.clock(), s)
}

// sendShortJob sends one that has more to do a few seconds later.
func (w *world) sendShortJob(id string) {
	s := &script{takes: w.upTo(300 * time.Millisecond)}
	r := w.newJob(id, s)
	later := time.Second + w.upTo(6*time.Second)
	switch w.rand.IntN(4) {
	case 0:
		s.stops, s.timer = true, later
	case 1:
		s.snooze = later
	case 2:
		s.failures = 1 + w.rand.IntN(3)
	case 3:
		r.At, r.delayed = w.clock().Add(later).Truncate(time.Millisecond), true
	}
	if w.oneIn(3) {
		record.SetPriority(&r.Event, record.NewPriority(sched.Priorities-1))
	}
	w.insert(r)
}

// checkIdleWorkers holds at any time in a fleet without faults, if each execution has one event at a time.
func (w *world) checkIdleWorkers() {
	var idle *process
	isAtLimit := slices.ContainsFunc(w.chosen, func(l *permit.Limit) bool { return len(w.running) >= l.Running })
	for _, p := range w.processes {
		if len(p.tasks) >= p.workers || isAtLimit {
			p.fullAt = w.now
		}
		if w.now-p.fullAt > maxIdleWait {
			idle = p
		}
	}
	if idle == nil {
		return
	}
	if w.processes[0].fullAt == w.now {
		w.seen["idle beside a full machine"]++
	}
	for i := range w.db.rows {
		r := &w.db.rows[i]
		runs := slices.ContainsFunc(w.running, func(t *task) bool { return t.Execution == r.ExecutionID })
		waited := min(w.clock().Sub(waitsSince(&r.InboxEntry)), w.now-w.scripts[r.Event.ID].lastReturn())
		if !r.Parked && !runs && waited > maxIdleWait {
			w.fail("#%d has been due for %s beside an idle worker of %s", r.Seq, waited, idle.name)
		}
	}
}

// lastReturn returns when the handler has last returned, or 0. s is nil for a wake event.
func (s *script) lastReturn() time.Duration {
	if s == nil {
		return 0
	}
	return s.returnedAt
}
