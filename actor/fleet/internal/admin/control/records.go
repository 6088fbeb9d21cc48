package control

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store"
)

// Records tells records from work. A record is an execution that only typed calls have written, unless handlers have run
// under its definition's name. Jobs and workflows never take a record, and no worker takes one that has an expiry.
//
// It remembers what it has read of each definition, so it is for one request of an operator.
type Records struct {
	operator    Operator
	hasHandlers map[string]bool
}

// Records returns one that has read nothing yet.
func (o Operator) Records() Records { return Records{o, make(map[string]bool)} }

// PhaseOf returns [record.Record] or [record.Expired] if x is a record that has not finished, and otherwise "".
func (r Records) PhaseOf(ctx context.Context, x *store.Execution) (string, error) {
	switch {
	case x == nil, !record.IsTypedRecord(x), x.Status.Finished():
		return "", nil
	case hidden.Of(r.operator.Store.Sync()).Expiry().HasEnded(x):
		return record.Expired, nil
	case !x.ExpiresAt.IsZero():
		return record.Record, nil
	}
	if _, isKnown := r.hasHandlers[x.DefinitionID]; !isKnown {
		has, err := r.operator.hasHandlers(ctx, x.DefinitionID)
		if err != nil {
			return "", err
		}
		r.hasHandlers[x.DefinitionID] = has
	}
	if r.hasHandlers[x.DefinitionID] {
		return "", nil
	}
	return record.Record, nil
}

// hasHandlers reports whether handlers run under a definition. Stopped workers count, because they handle waiting
// requests when they return.
func (o Operator) hasHandlers(ctx context.Context, definition string) (bool, error) {
	if rules := o.Rules(definition); rules != nil {
		return !rules.Job && !rules.Workflow, nil
	}

	// This process lacks the definition. Workers record jobs and workflows, so any other definition with workers has handlers.
	s := o.Store.Sync()
	hasHadWorkers, err := tables.Locks{Store: s}.HasHadWorkers(ctx, definition)
	if err != nil || !hasHadWorkers {
		return false, err
	}
	kind, err := cleanup.KindOf(ctx, s, definition)
	if err != nil || kind.IsJob {
		return false, err
	}
	isWorkflow, err := cleanup.IsWorkflow(ctx, s, definition)
	if err != nil {
		return false, err
	}
	return !isWorkflow, nil
}

// RefuseRecord returns a refusal as why if x is a record, which may be nil. The second result is the error of a read.
func (o Operator) RefuseRecord(ctx context.Context, x *store.Execution) (why, _ error) {
	if phase, err := o.Records().PhaseOf(ctx, x); phase == "" {
		return nil, err
	}
	return refusal(fmt.Sprintf("%q is a record that no worker handles, and this action needs a worker", x.ID)), nil
}

// cancelTimersOfRecord lets the commit that ends a typed record of handlers remove its timers. The application fires
// those, and DueTimers does not look at the record's status.
func (o Operator) cancelTimersOfRecord(ctx context.Context, s *effects.Step) error {
	paths, err := tables.StoreQueues{Store: o.Store.Sync()}.TimerPathsOf(ctx, s.ID)
	for _, path := range paths {
		s.Commit.Timers = append(s.Commit.Timers, store.CancelTimer(path))
	}
	return err
}
