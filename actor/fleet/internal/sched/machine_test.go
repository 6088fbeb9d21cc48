package sched

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

// machine runs the tasks of a rig on a model of Go's run queue. Tasks, handlers and measurements all wait there for a core.
type machine struct {
	*rig
	t       *testing.T
	cores   int
	foreign int        // goroutines of other code that compute
	steps   int        // that each task executes in parallel, or 0 if it does the work itself
	quota   int        // starts that the ledger still has
	noise   *rand.Rand // distorts measurements, unless it is nil

	queue          []goroutine
	sleepers       map[int64][]goroutine // by the millisecond at which they wake
	work           map[int64]work        // by event
	forked         map[*Branch]*Task
	open           map[*Task]int // steps that have not ended
	runningForeign int
	wakeAt         time.Time

	running, computing int // handlers
	finished           map[string]int
	order              []int64 // of the events whose handlers have begun
	longestQueue       int     // of computing handlers
	longestLag         time.Duration
	// wasted is for how long work has been held back beside an idle core, without a break.
	wasted, longestWaste time.Duration
	warnings             int
}

// goroutine needs a core for some time slices, and then calls a function.
type goroutine struct {
	needs time.Duration
	then  func()
}

// work is what a handler does, in this order. It uses a core to prepare and to compute.
type work struct{ prepares, waits, computes time.Duration }

func newMachine(t *testing.T, definitions ...Definition) *machine {
	m := &machine{rig: newRig(t, 256, definitions...), t: t, work: make(map[int64]work), finished: make(map[string]int)}
	m.forked, m.open = make(map[*Branch]*Task), make(map[*Task]int)
	m.sleepers = make(map[int64][]goroutine)
	m.setCores(1)
	return m
}

func (m *machine) setCores(n int) {
	m.cores = n
	m.cpu = cpuControl{minHandlers: n * HandlersPerCore, window: unmeasuredLoadFactor * n * HandlersPerCore}
}

func (m *machine) enqueue(definition string, n int, w work) {
	for range n {
		m.seq++
		m.work[m.seq] = w
		e := event(m.seq, definition, "")
		e.ExecutionID = e.Event.ID
		sink{m.Core}.Put(&e, false)
	}
}

func (m *machine) spawn(f func()) { m.queue = append(m.queue, goroutine{then: f}) }

// react starts the effects of the last input.
func (m *machine) react() {
	var effects []Effect
	effects, m.wakeAt = m.Flush()
	for _, e := range effects {
		if e.Action == MeasureRunQueue {
			m.measure()
		} else {
			m.spawn(func() { m.perform(e) })
		}
	}
}

func (m *machine) perform(e Effect) {
	switch {
	case (e.Action == Start || e.Action == Proceed) && !m.AwaitCPU(e.Task):
		m.begin(e.Task)
	case e.Action == AdmitBranch:
		m.execute(m.forked[e.Branch], e.Branch)
	case e.Action == Refuse:
		m.Finish(e.Task, &Result{Hold: Locked})
	case e.Action == ExchangePermits:
		granted := min(m.quota, e.PermitRequests[0].Need)
		m.quota -= granted
		g := permit.Grant{Status: permit.Granted, Permits: granted, Interval: time.Hour, Wait: time.Hour}
		if granted > 0 {
			g.Wait = -time.Duration(granted+m.quota) * time.Hour
		}
		m.PermitsExchanged([]permit.Grant{g})
	}
}

func (m *machine) measure() {
	began := m.now
	isNegligible := len(m.queue) <= m.NegligibleRunQueue()
	m.spawn(func() {
		runnable, lag := len(m.queue), m.now.Sub(began)
		if isNegligible {
			lag = 0
		}
		if m.noise != nil {
			runnable += m.noise.IntN(3)
			lag = lag * time.Duration(90+m.noise.IntN(20)) / 100
		}
		if m.RunQueueMeasured(runnable, lag) {
			m.warnings++
		}
	})
}

func (m *machine) begin(t *Task) {
	m.Begin(t)
	m.order = append(m.order, t.Events[0].Seq)
	m.open[t] = m.steps
	if m.steps == 0 {
		m.execute(t, nil)
	}
	for range m.steps {
		b := new(Branch)
		m.forked[b] = t
		m.spawn(func() {
			if !m.Fork(t, b) {
				m.execute(t, b)
			}
		})
	}
}

func (m *machine) execute(t *Task, b *Branch) {
	m.running++
	w := m.work[t.Events[0].Seq]
	m.compute(w.prepares, func() {
		m.sleep(w.waits, func() {
			m.compute(w.computes, func() { m.end(t, b) })
		})
	})
}

// compute goes on with the goroutine that has the core.
func (m *machine) compute(d time.Duration, then func()) {
	if d == 0 {
		then()
		return
	}
	m.computing++
	m.queue = slices.Insert(m.queue, 0, goroutine{d, func() {
		m.computing--
		then()
	}})
}

func (m *machine) sleep(d time.Duration, then func()) {
	if d == 0 {
		then()
		return
	}
	at := m.now.Add(d.Round(timeSlice)).UnixMilli()
	m.sleepers[at] = append(m.sleepers[at], goroutine{then: then})
}

func (m *machine) end(t *Task, b *Branch) {
	m.running--
	m.finished[t.Definition]++
	if b != nil {
		m.Join(b)
		m.open[t]--
	}
	if m.open[t] == 0 {
		m.Returned(t, 1)
		m.Finish(t, &Result{Gone: []int64{t.Events[0].Seq}})
	}
}

// continueForeign queues a goroutine of other code for another time slice, unless there are too many.
func (m *machine) continueForeign() {
	if m.runningForeign > m.foreign {
		m.runningForeign--
		return
	}
	m.queue = append(m.queue, goroutine{timeSlice, m.continueForeign})
}

// dispatch runs what needs no time, until each core has a goroutine that computes. Those stay at the queue's front, and
// dispatch returns their number.
func (m *machine) dispatch() (busyCores int) {
	for busyCores < min(m.cores, len(m.queue)) {
		g := m.queue[busyCores]
		if g.needs > 0 {
			busyCores++
			continue
		}
		m.queue = slices.Delete(m.queue, busyCores, busyCores+1)
		g.then()
		m.react()
	}
	return busyCores
}

func (m *machine) observe(busyCores int) {
	m.longestQueue = max(m.longestQueue, m.computing)
	m.longestLag = max(m.longestLag, time.Duration(m.computing/m.cores)*timeSlice)
	couldStart := func(d *definition) bool { return d.inState[ready] > 0 && m.busyWorkers < m.cfg.Workers }
	holdsBack := len(m.cpu.waiters)+len(m.cpu.deferredWaiters) > 0 || slices.ContainsFunc(m.sortedDefinitions, couldStart)
	if holdsBack && busyCores < m.cores {
		m.wasted += timeSlice
	} else {
		m.wasted = 0
	}
	m.longestWaste = max(m.longestWaste, m.wasted)
}

func (m *machine) run(d time.Duration) {
	for m.runningForeign < m.foreign {
		m.runningForeign++
		m.continueForeign()
	}
	m.react()
	for busyCores := m.dispatch(); d > 0; d -= timeSlice {
		m.observe(busyCores)
		m.Tick(m.now.Add(timeSlice))
		for range busyCores {
			g := m.queue[0]
			m.queue = m.queue[1:]
			if g.needs -= timeSlice; g.needs > 0 {
				m.queue = append(m.queue, g)
			} else {
				g.then()
				m.react()
			}
		}
		m.queue = append(m.queue, m.sleepers[m.now.UnixMilli()]...)
		if !m.wakeAt.After(m.now) {
			m.react()
		}
		busyCores = m.dispatch()
	}
	if err := m.Verify(); err != nil {
		m.t.Fatal(err)
	}
}
