package sched

import (
	"cmp"
	"fmt"
	"iter"
	"math/rand/v2"
	"path"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
	"github.com/quorate/quorate/store"
)

// load describes processes that share limits. Each process has an endless backlog of each job for each tenant.
type load struct {
	processes, tenants int
	jobs               []limitedJob
	// work is the time that a handler takes, and roundTrip that of a request from the nearest process.
	work, roundTrip time.Duration
	// workers is the concurrency of each process, or 0 for the default.
	workers int
	// queued is the length of each backlog, or 0 for 20.
	queued int
	// pause, if it is set, adds a tenant that has one job at a time, and enqueues the next this long after the last has ended.
	pause time.Duration
}

// limitedJob has its limits in the order in which a worker would put them. A limit whose name begins with "tenant"
// applies to each tenant separately.
type limitedJob struct {
	priority int
	limits   []*permit.Limit
}

func (j limitedJob) needs(e *store.InboxEntry) *Needs {
	needs := &Needs{}
	for _, limit := range j.limits {
		key := permit.Key{Limit: limit}
		if strings.HasPrefix(limit.Name, "tenant") {
			key.Group = path.Dir(e.ExecutionID)
		}
		needs.Keys = append(needs.Keys, key)
	}
	return needs
}

// backlog names one of a load's backlogs.
type backlog struct{ process, job, tenant int }

// cluster runs a load on one Core for each process, in simulated time.
type cluster struct {
	load
	t       *testing.T
	random  *rand.Rand
	now     time.Time
	agenda  deadlineHeap[*appointment]
	made    uint64
	members []*member
	rows    map[permit.Key]permit.Row
	running map[permit.Key]int

	starts map[backlog]int
	times  map[permit.Key][]time.Time
	asks   int // each reads one row
	writes int
}

type appointment struct {
	alarm
	do func()
}

type member struct {
	*rig
	number       int
	wake         *appointment
	stopExchange func()
	backlogs     map[string]backlog // by execution
}

// runFor runs the load, and returns the cluster with its counts.
func (l load) runFor(t *testing.T, duration time.Duration, seed uint64) *cluster {
	c := &cluster{
		load:    l,
		t:       t,
		random:  rand.New(rand.NewPCG(seed, 0)),
		rows:    make(map[permit.Key]permit.Row),
		running: make(map[permit.Key]int),
		starts:  make(map[backlog]int),
		times:   make(map[permit.Key][]time.Time),
	}
	for range l.processes {
		c.join()
	}
	end := c.now.Add(duration)
	for c.agenda.hasDue(end) {
		next := c.agenda[0]
		c.agenda.remove(next)
		c.now = next.deadline
		next.do()
	}
	for _, m := range c.members {
		m.stopExchange()
	}
	return c
}

func (c *cluster) join() {
	var definitions []Definition
	for i, job := range c.jobs {
		definitions = append(definitions, Definition{Name: strconv.Itoa(i), Priority: job.priority, Needs: job.needs, Grouped: true})
	}
	m := &member{rig: newRig(c.t, cmp.Or(c.workers, Defaults().Workers), definitions...), number: len(c.members), backlogs: make(map[string]backlog)}
	c.members = append(c.members, m)
	c.now = m.now
	m.wake = c.after(c.latency(m), func() { c.input(m, func() {}) })
	if c.pause > 0 {
		c.enqueueAfterPause(m)
	}
	for job := range c.jobs {
		for range cmp.Or(c.queued, 20) {
			for tenant := range c.tenants {
				m.enqueue(backlog{m.number, job, tenant})
			}
		}
	}
}

func (c *cluster) enqueueAfterPause(m *member) {
	c.after(c.pause, func() {
		c.input(m, func() { m.enqueue(backlog{m.number, 0, c.tenants}) })
	})
}

func (m *member) enqueue(b backlog) {
	m.seq++
	e := event(m.seq, strconv.Itoa(b.job), fmt.Sprint(b.tenant, "/", m.seq))
	m.backlogs[e.ExecutionID] = b
	sink{m.Core}.Put(&e, false)
}

func (c *cluster) after(wait time.Duration, do func()) *appointment {
	c.made++
	a := &appointment{alarm{id: c.made}, do}
	c.agenda.set(a, c.now.Add(wait))
	return a
}

// latency returns the time of a message to or from the database. Later processes are a little further away.
func (c *cluster) latency(m *member) time.Duration {
	least := (c.roundTrip + time.Duration(1+m.number)*time.Millisecond) / 2
	return least + time.Duration(c.random.Int64N(int64(least/5)))
}

// input gives a Core an input, and performs its effects. Reads of the inbox get no answer.
func (c *cluster) input(m *member, give func()) {
	m.Tick(c.now)
	give()
	effects, wake := m.Flush()
	c.agenda.set(m.wake, wake)
	for _, e := range effects {
		switch e.Action {
		case ExchangePermits:
			c.exchange(m, e.PermitRequests)
		case Start:
			c.handle(m, e.Task)
		}
	}
}

func (c *cluster) handle(m *member, task *Task) {
	b := m.backlogs[task.Execution]
	keys := c.jobs[b.job].needs(&store.InboxEntry{Send: store.Send{ExecutionID: task.Execution}}).Keys
	c.starts[b]++
	for _, key := range keys {
		c.times[key] = append(c.times[key], c.now)
		c.running[key]++
		if !key.IsRate() && c.running[key] > key.Running {
			c.t.Errorf("%d handlers run under the limit %s", c.running[key], key.Name)
		}
	}
	c.after(0, func() { c.input(m, func() { m.Begin(task) }) })
	c.after(c.work+c.latency(m), func() {
		for _, key := range keys {
			c.running[key]--
		}
		c.input(m, func() {
			m.Returned(task, 1)
			m.Finish(task, &Result{Gone: []int64{task.Events[0].Seq}})
			if b.tenant == c.tenants {
				c.enqueueAfterPause(m)
			} else {
				m.enqueue(b)
			}
		})
	})
}

// exchange runs a [permit.Exchange] as a coroutine, so that others can write between its read and its write.
func (c *cluster) exchange(m *member, asks []permit.Request) {
	c.asks += len(asks)
	var grants []permit.Grant
	next, stop := iter.Pull(func(yield func(time.Duration) bool) {
		var err error
		travel := func() { yield(c.latency(m)) }
		grants, err = permit.Exchange(remoteLedgers{c, travel}, permit.Holder{Lock: m.number}, asks)
		if err != nil {
			c.t.Error(err)
		}
	})
	m.stopExchange = stop
	var resume func()
	resume = func() {
		if wait, travels := next(); travels {
			c.after(wait, resume)
		} else {
			c.input(m, func() { m.PermitsExchanged(grants) })
		}
	}
	c.after(0, resume)
}

// remoteLedgers is the permit.Table of a cluster.
type remoteLedgers struct {
	*cluster
	travel func()
}

func (remoteLedgers) Alive(permit.Holder) bool { return true }

func (l remoteLedgers) Read(keys []permit.Key) (rows []permit.Row, now time.Time, err error) {
	l.travel()
	defer l.travel()
	for _, key := range keys {
		row := l.rows[key]
		row.Key = key
		rows = append(rows, row)
	}
	return rows, l.now, nil
}

func (l remoteLedgers) Swap(rows []permit.Row) (won []bool, err error) {
	l.travel()
	defer l.travel()
	l.writes += len(rows)
	for i, row := range rows {
		won = append(won, row.Version == l.rows[row.Key].Version)
		if won[i] {
			l.rows[row.Key] = permit.Row{Version: fmt.Sprint(l.made), Ledger: row.Ledger}
		}
	}
	return won, nil
}
