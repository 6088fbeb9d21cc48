package handlers

import (
	"sync"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/store"
)

// jobMemory holds the executor and the first step of a job's task. It is pooled, which saves their allocations.
//
// Only jobs can use the pool. A job's function reaches its step only through its context, which drops the step when the
// function returns. A handler gets a pointer to its step and might keep it, and would then change another task's
// commit.
type jobMemory struct {
	executor    Executor
	step        stepMemory
	isStepTaken bool
}

// stepMemory is a step and its copy of the execution, in one allocation.
type stepMemory struct {
	step      effects.Step
	execution store.Execution
}

var jobMemoryPool = sync.Pool{New: func() any { return new(jobMemory) }}

// takeStep returns the pooled memory for the task's first step, and new memory for later steps or if m is nil.
func (m *jobMemory) takeStep() *stepMemory {
	if m == nil || m.isStepTaken {
		return new(stepMemory)
	}
	m.isStepTaken = true
	return &m.step
}

// Recycle returns the memory of a job's executor to the pool. It implements [attempt.Recycler].
func (ex *Executor) Recycle() {
	if m := ex.memory; m != nil {
		*m = jobMemory{}
		jobMemoryPool.Put(m)
	}
}
