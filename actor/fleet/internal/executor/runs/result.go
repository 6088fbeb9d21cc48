package runs

import (
	"context"
	"errors"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/store"
)

// IfReplicated makes sure that the run x would survive a failover to a synchronous standby, so that its result can be
// reported. It returns the run, or nil if the run has changed or is gone. Without a standby it returns x at once.
func IfReplicated(ctx context.Context, p *process.Process, x *store.Execution) (*store.Execution, error) {
	s := p.Store.Sync()
	if !nature.MayHaveStandby(s.Traits()) {
		return x, nil
	}
	// The primary may show a commit that the standby does not have yet. With this mark, the load waits for the standby.
	replicated, err := s.Load(enginectx.Replicated.Mark(ctx), x.ID)
	hasChanged := err == nil && replicated.Version != x.Version
	if hasChanged || errors.Is(err, store.ErrNotFound) {
		return nil, nil
	}
	return replicated, err
}

// UnlessResuming returns the latest state of the run x, or nil if x is about to continue, in which case its failure
// must not be reported as its result.
//
// A parked run is about to continue if the event that parked it has been replayed, or if an urgent request to cancel is
// waiting. A failed run is about to continue if it can be retried, and a request to retry is waiting. Any run that is
// neither parked nor retryable is returned as it is.
func UnlessResuming(ctx context.Context, p *process.Process, x *store.Execution) (*store.Execution, error) {
	resumes := lifecycle.IsRetryRequest
	if record.PhaseOf(x) == record.Halted {
		resumes = func(e *store.InboxEntry) bool {
			isUrgentCancel := e.Event.Kind == record.CancelKind && lifecycle.IsUrgent(e)
			return !e.Parked && (record.IsHaltedBy(x, e) || isUrgentCancel)
		}
	} else if !canBeRetried(x) {
		return x, nil
	}
	resumingEvent, err := p.EventsOf(x.DefinitionID, x.ID).FindLasting(ctx, resumes)
	if resumingEvent != nil || err != nil {
		return nil, err
	}
	return p.LoadOf(ctx, x.DefinitionID, x.ID) // An event may have resumed the run since x was read.
}

// canBeRetried reports whether the failed run x has a step from which a retry could continue.
func canBeRetried(x *store.Execution) bool {
	h, _, _ := runlog.HeaderOf(x)
	return h.RetryFrom != ""
}
