package sched

import (
	"testing"
	"time"
)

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
	m.longestQueue, m.longestLag = 0, 0
	m.run(11 * time.Minute)
	withEightWorkers := 8 * int(12*time.Minute/(time.Second+8*computing.computes))
	if m.longestLag > time.Second+slowLag || m.finished["order"] < withEightWorkers || m.warnings != 1 {
		t.Errorf("%d computed at once, %d finished, %d warnings", m.longestQueue, m.finished["order"], m.warnings)
	}
}

func TestWaitingHandlersGetAllWorkers(t *testing.T) {
	for foreign, within := range map[int]time.Duration{0: 0, 50: 15 * time.Second} {
		m := newMachine(t, order)
		m.foreign = foreign
		m.run(2 * time.Second)
		m.enqueue("order", 300, endless)
		m.run(within)
		if m.running != 256 || m.warnings > 0 {
			t.Errorf("with %d other goroutines, %d handlers run after %s; %d warnings", foreign, m.running, within, m.warnings)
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
	if m.running != 256 {
		t.Errorf("%d handlers run", m.running)
	}
}

func TestWokenHandlersAreNotBlamedForOtherCode(t *testing.T) {
	m := newMachine(t, order)
	m.enqueue("order", 10, endless)
	m.run(time.Second)
	m.foreign = 16
	m.enqueue("order", 200, work{waits: time.Second})
	m.run(25 * time.Second)
	if m.finished["order"] != 200 {
		t.Errorf("%d of 200 finished", m.finished["order"])
	}
}

func TestDefinitionThatStartsLaterIsNotHeldBack(t *testing.T) {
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

func TestDefinitionThatWaitsIsToldFromOneThatComputes(t *testing.T) {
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

// Each probe leaves a few more of these handlers running.
func TestLongComputationsDoNotPileUp(t *testing.T) {
	m := newMachine(t, order, other)
	m.enqueue("order", 200, work{computes: time.Hour})
	m.enqueue("other", 200, work{computes: time.Hour})
	m.run(30 * time.Minute)
	if lag := m.longestLag; lag < slowLag || lag > time.Second {
		t.Errorf("%d handlers compute, and the lag is %s", m.running, lag)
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
	for pause, within := range map[time.Duration]time.Duration{0: 0, time.Minute: 0} {
		m := newMachine(t, order)
		m.enqueue("order", 50, computing)
		m.run(15*time.Second + pause)
		m.enqueue("order", 300, endless)
		m.run(within)
		if m.running != 256 || m.warnings != 1 {
			t.Errorf("after a pause of %s, %d handlers run within %s; %d warnings", pause, m.running, within, m.warnings)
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

func TestBurstsOfOtherCodeDoNotWearAWindowDown(t *testing.T) {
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
