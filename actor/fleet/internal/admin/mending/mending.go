// Package mending implements the actions that depend on more than an execution's status: mend, retry-step and restart.
// Each action returns a plan for an execution, or a refusal. Previews and changes use the same plans, so an operator
// confirms exactly what is then done.
package mending

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/admin/queued"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Mender makes and carries out plans through one process.
type Mender struct {
	control.Operator
	Queued queued.Reader
	// ReadRun reads the journal of an execution. It returns nil if there is none.
	ReadRun func(context.Context, *store.Execution) (*Run, error)
}

// Run is the journal of a workflow run.
type Run struct {
	Entries []*runlog.Entry
	// RetryFrom and NoRetry are as in fleet.Journal.
	RetryFrom, NoRetry string
}

// Action makes the plan for an execution.
type Action func(Mender, context.Context, *Subject) Plan

// Plan is what an action would do to an execution.
type Plan struct {
	// Err is the reason why the action would do nothing. A refusal matches [store.ErrConflict].
	Err error
	// Condition describes the execution's state, such as "parked". Cause is the error that led to that state.
	Condition, Cause string
	// CreatedAt is zero unless the execution is stored.
	CreatedAt time.Time
	// HasFailedJob is true if the execution is a job that has ended as failed, and that [Mend] would run again.
	HasFailedJob bool
	// IsAbandoned is true if that job is a child which its run has given up: see [Ancestors.WhyAbandoned].
	IsAbandoned bool

	replay []int64
	do     func(context.Context) error // runs after the replay, and may be nil
}

// Replays returns the sequence numbers of the events that the action would try again.
func (p Plan) Replays() []int64 { return p.replay }

type refusal struct{ id, done, why string }

func (e refusal) Error() string { return fmt.Sprintf("%q cannot be %s: %s", e.id, e.done, e.why) }
func (refusal) Unwrap() []error { return []error{store.ErrConflict, engine.ErrNotApplied} }

// batch is how many executions are read and changed at a time.
const batch = 250

// Plans returns the action's plan for each execution in list. It changes nothing.
func (m Mender) Plans(ctx context.Context, a Action, list []store.Summary) (plans []Plan, _ error) {
	for part := range slices.Chunk(list, batch) {
		subjects, err := m.read(ctx, part)
		if err != nil {
			return nil, err
		}
		for _, s := range subjects {
			p := Plan{Err: s.unreadable}
			if p.Err == nil {
				p = a(m, ctx, s)
			}
			if s.x != nil {
				p.CreatedAt = s.x.CreatedAt
			}
			plans = append(plans, p)
		}
	}
	return plans, nil
}

// Do applies an action to one execution.
func (m Mender) Do(ctx context.Context, a Action, it store.Summary) error {
	plans, err := m.Plans(ctx, a, []store.Summary{it})
	if err != nil {
		return err
	}
	return m.carryOut(ctx, plans)[0]
}

// DoAll applies an action to each execution in list that the action does not refuse. It returns how many it has
// changed, and the gravest error as chosen by [overtime.Graver].
func (m Mender) DoAll(ctx context.Context, a Action, list []store.Summary) (n int, first error) {
	for part := range slices.Chunk(list, batch) {
		plans, err := m.Plans(ctx, a, part)
		if err != nil {
			return n, overtime.Graver(first, err)
		}
		for _, err := range m.carryOut(ctx, plans) {
			if err == nil {
				n++
			} else if !overtime.IsOvertaken(err) {
				first = overtime.Graver(first, err)
			}
		}
	}
	return n, first
}

// carryOut carries out plans concurrently, and returns the outcome of each.
func (m Mender) carryOut(ctx context.Context, plans []Plan) []error {
	var seqs []int64
	for _, p := range plans {
		seqs = append(seqs, p.replay...)
	}
	replayed := m.Replay(ctx, seqs...)
	outcomes := make([]error, len(plans))
	var running sync.WaitGroup // concurrent commits share transactions
	for i, p := range plans {
		outcomes[i] = p.Err
		if len(p.replay) > 0 {
			outcomes[i] = replayed
		}
		if outcomes[i] == nil && p.do != nil {
			running.Go(func() { outcomes[i] = p.finish(ctx) })
		}
	}
	running.Wait()
	return outcomes
}

// finish runs p.do. The plan's events, if any, have already been replayed.
func (p Plan) finish(ctx context.Context) error {
	err := overtime.Change(ctx, p.do)
	if len(p.replay) > 0 {
		return overtime.AfterWrite(ctx, err)
	}
	return err
}
