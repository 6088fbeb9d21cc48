package sched

import (
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

// machine runs the tasks of a rig on a model of one core, which all computing goroutines share equally.
type machine struct {
	*rig
	t       *testing.T
	work    map[string]work // by definition
	foreign int             // goroutines of other code that compute
	steps   int             // that each task executes in parallel, or 0 if it does the work itself
	running []*handler
	forked  map[*Branch]*Task
	open    map[*Task]int // steps that have not ended
	// isRestless lets waiting handlers appear in the run queue, although they need no time there.
	isRestless bool

	quota        int       // starts that the ledger still has
	measuredAt   time.Time // of the measurement in progress, or zero
	finished     map[string]int
	order        []int64 // of the events whose handlers have begun
	longestQueue int
	warnings     int
}

// work is what a handler does, in this order.
type work struct{ waits, computes time.Duration }

type handler struct {
	*Task
	work
	branch *Branch // or nil
}

func newMachine(t *testing.T, definitions ...Definition) *machine {
	m := &machine{rig: newRig(t, 256, definitions...), t: t, work: make(map[string]work), finished: make(map[string]int)}
	m.cpu = cpu{floor: HandlersPerCore, window: HandlersPerCore}
	m.forked, m.open = make(map[*Branch]*Task), make(map[*Task]int)
	return m
}

func (m *machine) enqueue(definition string, n int, w work) {
	m.work[definition] = w
	for range n {
		m.seq++
		e := event(m.seq, definition, "")
		e.ExecutionID = e.Event.ID
		sink{m.Core}.Put(&e, false)
	}
}

func (m *machine) queue() (length int, lag time.Duration) {
	length = m.foreign
	for _, h := range m.running {
		if h.waits <= 0 {
			length++
		}
	}
	return length, time.Duration(length) * timeSlice
}

// react carries out effects until there are no more at this time.
func (m *machine) react() {
	for {
		if !m.measuredAt.IsZero() && !m.measuredAt.After(m.now) {
			m.measuredAt = time.Time{}
			length, lag := m.queue()
			if m.isRestless {
				length = m.foreign + len(m.running)
			}
			if m.Measured(length, lag) {
				m.warnings++
			}
		}
		effects, _ := m.Flush()
		if len(effects) == 0 {
			return
		}
		for _, e := range slices.Clone(effects) {
			switch {
			case e.Action == Proceed, e.Action == Start && !m.AwaitCPU(e.Task):
				m.begin(e.Task)
			case e.Action == Admit:
				m.execute(m.forked[e.Branch], e.Branch)
			case e.Action == Refuse:
				m.Finish(e.Task, &Result{Hold: Locked})
			case e.Action == Exchange:
				granted := min(m.quota, e.Asks[0].Need)
				m.quota -= granted
				g := permit.Grant{Status: permit.Granted, Permits: granted, Interval: time.Hour, Wait: time.Hour}
				if granted > 0 {
					g.Wait = -time.Duration(granted+m.quota) * time.Hour
				}
				m.Exchanged([]permit.Grant{g})
			case e.Action == Measure:
				_, lag := m.queue()
				m.measuredAt = m.now.Add(lag)
			}
		}
	}
}

func (m *machine) begin(t *Task) {
	m.Begin(t)
	m.order = append(m.order, t.Events[0].Seq)
	if m.steps == 0 {
		m.execute(t, nil)
	}
	m.open[t] = m.steps
	for range m.steps {
		b := new(Branch)
		m.forked[b] = t
		if !m.Fork(t, b) {
			m.execute(t, b)
		}
	}
}

func (m *machine) execute(t *Task, b *Branch) {
	m.running = append(m.running, &handler{t, m.work[t.Definition], b})
}

func (m *machine) end(h *handler) {
	m.finished[h.Definition]++
	if h.branch != nil {
		m.Join(h.branch)
		m.open[h.Task]--
	}
	if m.open[h.Task] == 0 {
		m.Returned(h.Task, 1)
		m.Finish(h.Task, &Result{Gone: []int64{h.Events[0].Seq}})
	}
}

func (m *machine) run(d time.Duration) {
	for m.react(); d > 0; d -= timeSlice {
		length, _ := m.queue()
		m.longestQueue = max(m.longestQueue, length)
		m.Tick(m.now.Add(timeSlice))
		m.running = slices.DeleteFunc(m.running, func(h *handler) bool {
			if h.waits > 0 {
				h.waits -= timeSlice
			} else {
				h.computes -= timeSlice / time.Duration(length)
			}
			if h.waits > 0 || h.computes > 0 {
				return false
			}
			m.end(h)
			return true
		})
		m.react()
	}
	if err := m.Verify(); err != nil {
		m.t.Fatal(err)
	}
}

var (
	computing = work{computes: 200 * time.Millisecond}
	endless   = work{waits: 24 * time.Hour}
)

func TestFewHandlersComputeAtOnce(t *testing.T) {
	for _, d := range []Definition{order, {Name: "publisher", OwnWorkers: true, Workers: 256}} {
		m := newMachine(t, d)
		m.enqueue(d.Name, 600, computing)
		m.run(time.Minute)
		if m.longestQueue > 24 || m.finished[d.Name] < 270 || m.warnings != 1 {
			t.Errorf("%s: %d computed at once, %d of 300 finished, %d warnings", d.Name, m.longestQueue, m.finished[d.Name], m.warnings)
		}
		for i, seq := range m.order {
			if seq > int64(i+24) {
				t.Fatalf("%s: event %d was start number %d", d.Name, seq, i+1)
			}
		}
	}
}

func TestHandlersThatWaitFirstCrowdTheCoreOnlyOnce(t *testing.T) {
	m := newMachine(t, order)
	m.enqueue("order", 4000, work{waits: time.Second, computes: computing.computes})
	m.run(time.Minute)
	m.longestQueue = 0
	m.run(11 * time.Minute)
	withEightWorkers := 8 * int(12*time.Minute/(time.Second+8*computing.computes))
	longestLag := time.Duration(m.longestQueue) * timeSlice
	if longestLag > dangerousLag+slowLag || m.finished["order"] < withEightWorkers || m.warnings != 1 {
		t.Errorf("%d computed at once, %d finished, %d warnings", m.longestQueue, m.finished["order"], m.warnings)
	}
}

func TestWaitingHandlersGetAllWorkers(t *testing.T) {
	for foreign, within := range map[int]time.Duration{0: 0, 50: 15 * time.Second} {
		m := newMachine(t, order)
		m.foreign = foreign
		m.enqueue("order", 300, endless)
		m.run(within)
		if len(m.running) != 256 || m.warnings > 0 {
			t.Errorf("with %d other goroutines, %d handlers run after %s; %d warnings", foreign, len(m.running), within, m.warnings)
		}
	}
}

func TestOtherCodeDoesNotStopStarts(t *testing.T) {
	m := newMachine(t, order)
	m.enqueue("order", 100, endless)
	m.run(time.Second)
	m.foreign = 20
	m.run(5 * time.Second)
	m.enqueue("order", 200, endless)
	m.run(time.Minute)
	if len(m.running) != 256 {
		t.Errorf("%d handlers run", len(m.running))
	}
}

func TestWokenHandlersAreNotBlamedForOtherCode(t *testing.T) {
	m := newMachine(t, order)
	m.enqueue("order", 10, endless)
	m.run(time.Second)
	m.foreign, m.isRestless = 16, true
	m.enqueue("order", 200, work{waits: time.Second})
	m.run(25 * time.Second)
	if m.finished["order"] != 200 {
		t.Errorf("%d of 200 finished", m.finished["order"])
	}
}

func TestDefinitionThatStartsLaterHasNoCeiling(t *testing.T) {
	for name, keepCoreBusy := range map[string]func(*machine){
		"other code": func(m *machine) {
			m.enqueue("order", 10, endless)
			m.run(time.Second)
			m.foreign = 16
		},
		"another definition": func(m *machine) { m.enqueue("order", 600, computing) },
	} {
		m := newMachine(t, order, other)
		keepCoreBusy(m)
		m.run(5 * time.Second)
		m.enqueue("other", 200, work{waits: time.Second})
		m.run(5 * time.Second)
		if m.finished["other"] != 200 {
			t.Errorf("beside %s, %d of 200 finished", name, m.finished["other"])
		}
	}
}

func TestProbeFindsTheDefinitionThatWaits(t *testing.T) {
	for _, names := range [][2]string{{"order", "other"}, {"other", "order"}} {
		computes, waits := names[0], names[1]
		m := newMachine(t, order, other)
		m.enqueue(computes, 1000, computing)
		m.enqueue(waits, 200, endless)
		m.run(90 * time.Second)
		if running := m.definitions[waits].handlers; running != 200 || m.longestQueue > 24 {
			t.Errorf("%d of 200 handlers of %s wait, and %d computed at once", running, waits, m.longestQueue)
		}
	}
}

// Each failed probe leaves a few more of these handlers running.
func TestLongComputationsDoNotPileUp(t *testing.T) {
	m := newMachine(t, order, other)
	m.enqueue("order", 200, work{computes: time.Hour})
	m.enqueue("other", 200, work{computes: time.Hour})
	m.run(30 * time.Minute)
	if _, lag := m.queue(); lag < slowLag || lag > dangerousLag+slowLag {
		t.Errorf("%d handlers compute, and the lag is %s", len(m.running), lag)
	}
}

func TestQuickHandlersPassThoseThatCompute(t *testing.T) {
	m := newMachine(t, order, other)
	m.enqueue("order", 600, work{computes: time.Minute})
	m.run(5 * time.Second)
	m.enqueue("other", 100, work{waits: timeSlice})
	m.run(3 * time.Second)
	if m.finished["other"] != 100 {
		t.Errorf("%d of 100 finished", m.finished["other"])
	}
}

func TestAllWorkersReturnAfterComputing(t *testing.T) {
	for pause, within := range map[time.Duration]time.Duration{0: time.Minute, ceilingLife: 0} {
		m := newMachine(t, order)
		m.enqueue("order", 50, computing)
		m.run(15*time.Second + pause)
		m.enqueue("order", 300, endless)
		m.run(within)
		if len(m.running) != 256 || m.warnings != 1 {
			t.Errorf("after a pause of %s, %d handlers run within %s; %d warnings", pause, len(m.running), within, m.warnings)
		}
	}
}

func TestHeldBackJobsLoseNoStartsOfAQuota(t *testing.T) {
	quota := every("quota", time.Hour)
	quota.Burst = 100
	m := newMachine(t, Definition{Name: "order", Needs: jobUnder(0, quota).needs})
	m.quota = quota.Burst
	m.enqueue("order", 100, computing)
	m.run(5 * time.Second) // This verifies the Core while tasks are kept.
	m.run(25 * time.Second)
	if m.finished["order"] != 100 || m.longestQueue > 24 {
		t.Errorf("%d of 100 finished, and %d computed at once", m.finished["order"], m.longestQueue)
	}
}

func TestBurstsOfOtherCodeDoNotWearACeilingDown(t *testing.T) {
	m := newMachine(t, order)
	for second := range 60 {
		m.foreign = 0
		if second%4 == 3 {
			m.foreign = 20
		}
		for range 10 {
			m.enqueue("order", 10, work{waits: time.Second})
			m.run(time.Second / 10)
		}
	}
	if m.finished["order"] < 5800 {
		t.Errorf("%d of 6000 finished", m.finished["order"])
	}
}
