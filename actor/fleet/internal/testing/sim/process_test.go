//go:build extra

package sim

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// process drives a core, as the fleet's driver does.
type process struct {
	w    *world
	name string
	old  bool // its program does not know the kind "new"
	skew time.Duration
	core *sched.Core
	wake time.Duration

	tenures []*tenure
	tasks   []*task
	holder  *holder
	waste

	dead, stopping        bool
	frozenUntil, cutUntil time.Duration
	term                  int // grows when its leases expire
}

// lease is that of a slot or of an execution's lock.
type lease struct {
	holder   *process
	term     int
	released bool
}

func (l *lease) valid() bool { return l != nil && !l.released && l.holder.term == l.term }

const leaseTime = 3 * time.Second

type tenure struct {
	*lease
	index  int // in slots
	slot   *sched.Slot
	gained int // step
}

func (w *world) start(old bool) {
	w.started++
	p := &process{w: w, name: fmt.Sprint("p", w.started), old: old, skew: w.upTo(2*w.skew+1) - w.skew}
	p.workers = w.config.Workers
	p.core = sched.New(w.config, []sched.Definition{{Name: "order", Job: w.prioritizes, HasHandler: p.knows, Needs: w.needs, Grouped: w.isGrouped()}, {Name: "child", Priority: 1, Workers: 1, HasHandler: p.knows, Needs: w.needs, Grouped: w.isGrouped()}})
	w.processes = append(w.processes, p)
	w.log("%s starts, old: %t", p.name, old)
	p.input(func() { p.core.OpenDefinition("order"); p.core.OpenDefinition("child"); p.core.Notified(w.notifies) })
	if w.glances {
		p.glance()
	}
	p.balance()
}

func (p *process) knows(kind string) bool { return kind != "new" || !p.old }
func (p *process) clock() time.Time       { return epoch.Add(p.w.now + p.skew) }
func (p *process) reachable() bool        { return max(p.frozenUntil, p.cutUntil) <= p.w.now }

func (p *process) input(tell func()) {
	w := p.w
	p.core.Tick(p.clock())
	tell()
	effects, wake := p.core.Flush()
	for _, e := range effects {
		p.perform(e)
	}
	if err := p.core.Verify(); err != nil {
		w.fail("%s: %v", p.name, err)
	}
	if at := w.now + wake.Sub(p.clock()); at < p.wake || p.wake <= w.now {
		p.wake = at
		w.after(at-w.now, p, func() {
			if p.wake == at {
				p.input(func() {})
			}
		})
	}
}

func (p *process) perform(e sched.Effect) {
	w := p.w
	var t *task
	if i := slices.IndexFunc(p.tasks, func(t *task) bool { return t.Task == e.Task }); i >= 0 {
		t = p.tasks[i]
	}
	switch e.Action {
	case sched.Read:
		w.spawn(p, func(th *thread) {
			res := e.Read.Perform(connection{p, th})
			if w.resetsTimers && w.stormy {
				th.sleep(w.upTo(time.Second))
			}
			p.input(func() { p.core.ReadDone(res) })
		})
	case sched.ExchangePermits:
		p.exchange(e.PermitRequests)
	case sched.StartPrefetch:
		p.prefetch(e.Prefetch)
	case sched.MeasureRunQueue:
		p.measureCPU()
	case sched.Start:
		p.startTask(e.Task)
	case sched.Proceed, sched.Refuse:
		t.resumed = append(t.resumed, e.Action)
	case sched.MarkRunning, sched.HandOver, sched.ResetCrashScore, sched.CancelIfEnded:
		t.doSideAction(e.Action)
	case sched.Cancel:
		if t.cancelled = true; t.running != nil && !p.stopping && t.entitled() && !w.lossy {
			w.fail("%s cancels the handler of %s, although it neither stops nor has lost a lease", p.name, t.Execution)
		}
	case sched.Abandon:
		w.log("%s abandons %s", p.name, t.Execution)
		t.forget()
	case sched.ReleaseSlot:
		i := slices.IndexFunc(p.tenures, func(t *tenure) bool { return t.slot == e.Slot })
		w.log("%s releases slot %d", p.name, p.tenures[i].index)
		p.tenures[i].released = p.tenures[i].valid()
		p.tenures = slices.Delete(p.tenures, i, i+1)
	case sched.ReportRollback:
		w.log("%s notices a rollback: %s", p.name, e.Text)
		if w.seen["rollback noticed"]++; !w.rolledBack {
			w.fail("%s reports a rollback that never was: %s", p.name, e.Text)
		}
	}
}

// measureCPU finds a run queue of any length during a storm, and an empty one after it.
func (p *process) measureCPU() {
	w, queued := p.w, 0
	if w.stormy && w.oneIn(2) {
		queued = w.rand.IntN(20)
	}
	lag := time.Duration(queued) * 50 * time.Millisecond
	w.after(lag, p, func() { p.input(func() { p.core.RunQueueMeasured(queued, lag) }) })
}

// balance takes and drains slots, as package coordination has a process do.
func (p *process) balance() {
	w := p.w
	if p.stopping && len(p.tenures)+len(p.tasks) == 0 {
		p.dead = true
		p.term++
		return
	}
	w.after(500*time.Millisecond+w.upTo(500*time.Millisecond), p, p.balance)
	if !p.reachable() {
		return
	}
	for i, s := range slots {
		wanted := !p.stopping && w.processes[i%len(w.processes)] == p
		switch at := slices.IndexFunc(p.tenures, func(t *tenure) bool { return t.index == i }); {
		case at >= 0 && !wanted:
			p.input(func() { p.core.DrainSlot(p.tenures[at].slot) })
		case at < 0 && wanted && !w.leases[i].valid():
			abandoned := w.leases[i] != nil && !w.leases[i].released
			t := &tenure{lease: &lease{holder: p, term: p.term}, index: i, gained: w.step}
			w.leases[i], p.tenures = t.lease, append(p.tenures, t)
			w.log("%s gains slot %d, abandoned: %t", p.name, i, abandoned)
			p.input(func() { t.slot = p.core.AddSlot(s.definition, s.id, func(string) bool { return true }, abandoned) })
		}
	}
}

func (p *process) leave() {
	p.w.processes = slices.DeleteFunc(p.w.processes, func(other *process) bool { return other == p })
}

func (p *process) stop() {
	p.w.log("%s stops", p.name)
	p.leave()
	p.stopping = true
	p.w.after(0, p, func() { p.input(func() { p.core.StopDefinition("order"); p.core.StopDefinition("child") }) })
}

func (p *process) crash() {
	w := p.w
	w.log("%s crashes", p.name)
	p.dead = true
	w.after(w.upTo(leaseTime), nil, func() { p.term++ })
	if p.leave(); !p.stopping {
		w.start(p.old && w.stormy)
	}
}

// stall freezes the process or cuts it off. If that lasts, its leases expire.
func (p *process) stall(until *time.Duration, d time.Duration) {
	w := p.w
	w.log("%s stalls for %s, frozen: %t", p.name, d, until == &p.frozenUntil)
	if *until = max(*until, w.now+d); d < leaseTime {
		return
	}
	w.after(leaseTime, nil, func() {
		p.term++
		if i := slices.Index(w.processes, p); i >= 0 { // so that others get its slots
			w.processes = append(w.processes[1:], w.processes[0])
		}
		w.after(w.upTo(50*time.Millisecond), p, func() {
			p.checkHolder()
			for _, t := range p.tasks {
				t.cancelled = t.cancelled || t.lock != nil && !t.lock.valid()
			}
			for _, t := range slices.Clone(p.tenures) {
				if !t.valid() {
					p.input(func() { p.core.LoseSlot(t.slot) })
				}
			}
		})
	})
}

// connection makes the requests of one thread. A request is applied in one step and answered in another.
type connection struct {
	p  *process
	th *thread
}

var errUnavailable = errors.New("unavailable")

// request stores rows if apply succeeds. With concurrent transactions they get their numbers earlier.
func (c connection) request(rows []row, apply func(*database) error) error {
	return c.requestWith(false, rows, apply)
}

// requestWith is request. isLocal tells that it is a local send: see local_test.go.
func (c connection) requestWith(isLocal bool, rows []row, apply func(*database) error) (err error) {
	w := c.p.w
	c.p.checkRequest()
	troubled := func() bool { return c.p.cutUntil > w.now || w.stormy && w.lossy && w.oneIn(40) }
	if troubled() {
		c.th.sleep(w.latency())
		return errUnavailable
	}
	began, wasUnstored := c.p.clock(), false
	applyAndLook := func(d *database) error {
		result := apply(d)
		if len(rows) == 1 && !w.config.Feed.Concurrent {
			wasUnstored = dueOf(&rows[0].InboxEntry) == 0 && d.executions[rows[0].ExecutionID].version == 0
		}
		return result
	}
	w.after(w.latency(), nil, func() {
		notify := w.notify
		if isLocal {
			// Other transactions may commit between this look and the commit of the event.
			wasUnstored = w.db.executions[rows[0].ExecutionID].version == 0
			notify = func() {}
		}
		w.transactWith(notify, rows, w.latency(), applyAndLook, func(result error) {
			if err = result; troubled() {
				err = store.ErrOutcomeUnknown
			}
			w.after(w.latency(), c.p, c.th.resume)
		})
	})
	c.th.park()
	if err == nil && len(rows) > 0 {
		sent := make([]store.InboxEntry, len(rows))
		for i := range rows {
			if sent[i] = rows[i].InboxEntry; w.oneIn(20) {
				sent[i].Seq = 0
			}
		}
		if wasUnstored {
			*hidden.Of(&sent[0]) = &began
		}
		c.p.input(func() { c.p.core.Sent(sent) })
	}
	return err
}

func (c connection) Now() time.Time { return c.p.clock() }

func (c connection) Inbox(q store.InboxQuery) (rows []store.InboxEntry, err error) {
	err = c.request(nil, func(d *database) error { rows = d.inbox(q); return nil })
	c.logRows(q, rows, err)
	return rows, err
}

func (c connection) logRows(q store.InboxQuery, rows []store.InboxEntry, err error) {
	if w := c.p.w; w.trace != nil && len(rows) > 0 {
		var seqs []int64
		for i := range rows {
			seqs = append(seqs, rows[i].Seq)
		}
		w.log("%s reads %v (after %d, delayed %t, of %v%v): %v", c.p.name, seqs, q.After, q.Delayed, q.Executions, q.Seqs, err)
	}
}

// Poll is mostly one request, whose rows are read when the probe has ended.
func (c connection) Poll(question *feed.ProbeQuery, q store.InboxQuery) (page feed.Page, err error) {
	if c.p.w.hasLargeEvents {
		q.Limit = 1 + c.p.w.rand.IntN(2)
	}
	if q.Delayed || c.p.w.oneIn(4) {
		return feed.PollInTwoRequests(c, question, q)
	}
	err = c.request(nil, func(d *database) error {
		page = d.poll(question, q)
		return nil
	})
	if page.Probe != nil && question.Writers {
		page.Probe.Pause = c.p.w.pause
	}
	c.logRows(q, page.Rows, err)
	return page, err
}

// Probe lists the writers a little later than it sees the rest, since locks are in no snapshot.
func (c connection) Probe(q feed.ProbeQuery) (p *feed.Probe, err error) {
	w := c.p.w
	err = c.request(nil, func(d *database) error {
		p = d.probe(q)
		return nil
	})
	if err == nil && q.Writers && p.Server == w.db.server {
		p.Writers, p.Pause = w.db.probe(q).Writers, w.pause
	}
	return p, err
}
