package sched

import (
	"testing"
	"time"
)

func TestFewParallelStepsComputeAtOnce(t *testing.T) {
	for _, runs := range []int{3, 50} {
		m := newMachine(t, order, other)
		m.steps = 100
		m.enqueue("order", runs, computing)
		m.run(10 * time.Second)
		m.enqueue("other", 1, work{waits: timeSlice})
		m.run(55 * time.Second)
		if m.longestQueue > 24 || m.finished["order"] < 300 || m.finished["other"] != 100 || m.warnings != 1 {
			t.Errorf("%d runs: %d computed at once, %v finished, %d warnings", runs, m.longestQueue, m.finished, m.warnings)
		}
	}
}

func TestRunsPassTheHeldBackStepsOfAnother(t *testing.T) {
	m := newMachine(t, order)
	m.steps = 300
	m.enqueue("order", 1, computing)
	m.run(5 * time.Second)
	m.steps = 0
	m.enqueue("order", 3, computing)
	m.run(5 * time.Second)
	if len(m.order) != 4 || len(m.cpu.deferredWaiters) == 0 || m.longestQueue > 24 {
		t.Errorf("%d of 4 runs have begun, %d steps are held back, and %d computed at once", len(m.order), len(m.cpu.deferredWaiters), m.longestQueue)
	}
}

func TestParallelStepsThatWaitAllStartAtOnce(t *testing.T) {
	m := newMachine(t, order)
	m.steps = 100
	m.enqueue("order", 20, endless)
	m.run(0)
	if m.running != 2000 {
		t.Errorf("%d of 2000 steps run", m.running)
	}
}

func TestParallelStepsOutgrowTheWorkersAfterComputing(t *testing.T) {
	m := newMachine(t, order)
	m.steps = 50
	m.enqueue("order", 1, computing)
	m.run(15 * time.Second)
	m.enqueue("order", 60, endless)
	m.run(0)
	if m.running != 3000 || m.warnings != 1 {
		t.Errorf("%d of 3000 steps run; %d warnings", m.running, m.warnings)
	}
}

func TestBranchesThatStopWaitingAreForgotten(t *testing.T) {
	m := newMachine(t, order)
	m.steps = 100
	m.enqueue("order", 1, work{computes: time.Second})
	m.run(3 * time.Second)
	cancelled := 0
	for b, task := range m.forked {
		if b.awaitsCPU {
			m.Join(b)
			m.open[task]--
			cancelled++
		}
	}
	m.run(time.Minute)
	d := m.definitions["order"]
	if cancelled == 0 || m.finished["order"] != 100-cancelled {
		t.Errorf("%d steps were cancelled, and %d finished", cancelled, m.finished["order"])
	}
	if d.branches != 0 || m.cpu.handlers != 0 || len(m.cpu.deferredWaiters) != 0 {
		t.Errorf("%d branches, %d handlers and %d kept applicants are left", d.branches, m.cpu.handlers, len(m.cpu.deferredWaiters))
	}
}
