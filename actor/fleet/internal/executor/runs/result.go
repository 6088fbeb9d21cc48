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

// IfReplicated returns x once a failover to a synchronous standby would keep it, or nil if it has changed.
func IfReplicated(ctx context.Context, p *process.Process, x *store.Execution) (*store.Execution, error) {
	s := p.Store.Sync()
	if !nature.MayHaveStandby(s.Traits()) {
		return x, nil
	}
	kept, err := s.Load(enginectx.Replicated.Mark(ctx), x.ID)
	if errors.Is(err, store.ErrNotFound) || err == nil && kept.Version != x.Version {
		return nil, nil
	}
	return kept, err
}

// UnlessResuming returns the latest state of a run, or nil if it has failed or is parked, and a request
// waits that lets it go on.
func UnlessResuming(ctx context.Context, p *process.Process, x *store.Execution) (*store.Execution, error) {
	resumes := lifecycle.IsRetryRequest
	if record.PhaseOf(x) == record.Halted {
		resumes = func(e *store.InboxEntry) bool {
			isUrgentCancel := e.Event.Kind == record.CancelKind && lifecycle.IsUrgent(e)
			return !e.Parked && (record.IsHaltedBy(x, e) || isUrgentCancel)
		}
	} else if h, _, _ := runlog.HeaderOf(x); h.RetryFrom == "" {
		return x, nil
	}
	if request, err := p.EventsOf(x.DefinitionID, x.ID).FindLasting(ctx, resumes); request != nil || err != nil {
		return nil, err
	}
	return p.LoadOf(ctx, x.DefinitionID, x.ID) // the request may have been handled meanwhile
}
