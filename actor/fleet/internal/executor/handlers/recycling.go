package handlers

import (
	"sync"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/store"
)

// jobMemory is what the task of one job hands on to that of another. Only jobs do so, because their code reaches the step
// by its context alone, and that lets go of it on return. A handler may keep its step, and would then change another's commit.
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

// takeStep returns the memory for a step. m may be nil.
func (m *jobMemory) takeStep() *stepMemory {
	if m == nil || m.isStepTaken {
		return new(stepMemory)
	}
	m.isStepTaken = true
	return &m.step
}

// Recycle makes the executor an [attempt.Recycler].
func (ex *Executor) Recycle() {
	if m := ex.memory; m != nil {
		*m = jobMemory{}
		jobMemoryPool.Put(m)
	}
}
