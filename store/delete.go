package store

import (
	"context"
	"errors"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// Delete removes an execution in one transaction, together with its processed event ids, timers,
// trace, labels, inbox events and pending spawns. A new execution with the same id starts from
// scratch, and accepts events that the old one would have treated as duplicates. Delete keeps
// existing children and everything that the execution has sent: outbox entries, events for other
// executions, and messages published through package fleet.
//
// Delete succeeds only if this call has removed the execution. If the execution is missing, it fails
// with [ErrNotFound], so only one of several callers can redeem a one-time token. If the execution has
// changed since e was loaded, Delete removes nothing and returns a [*ConflictError]. A later commit
// that is based on the deleted execution conflicts too.
//
// To delete a row that cannot be loaded, pass an Execution with only ID and Version set. A loop of
// Load and Delete asks busy writers for a turn, as [Store.Update] describes.
//
// After a lost response, Delete repeats its request until it knows the outcome, as [Store.Commit]
// does. It can also fail with [ErrInvalid], [ErrRolledBack], [ErrOutcomeUnknown], [ErrUnavailable],
// [ErrClosed], an [engine.StatementError] or the context's error.
func (s *Store) Delete(ctx context.Context, e *Execution) error {
	w, err := s.prepareDelete(ctx, e, false /* sparesFailedJobs */)
	if err != nil {
		return err
	}
	return s.applyOne(ctx, w)
}

func (s *Store) prepareDelete(ctx context.Context, e *Execution, sparesFailedJobs bool) (*Write, error) {
	if e == nil {
		return nil, &InvalidError{Field: "Execution", Reason: "is nil"}
	}
	if err := s.limits.name("Execution.ID", e.ID); err != nil {
		return nil, err
	}
	if e.Version < 1 {
		return nil, &InvalidError{Field: "Execution.Version", Reason: "is less than 1"}
	}
	victim := victimOf(e, sparesFailedJobs)
	victim.IsExpired = expiry{s}.HasEnded(e)
	if !e.base.known() {
		// Without the row's token, a repeated request could remove the id's next execution.
		rows, err := s.readBack(ctx, []string{e.ID})
		if err != nil {
			return nil, deletionNotApplied(err)
		}
		row := rows.get(e.ID)
		if row.version != e.Version {
			return nil, s.whyNotDeleted(&victim, row)
		}
		victim.Definition, victim.Token, victim.Created = row.definition, &row.token, row.created
	}
	return &Write{encoded: plan.Write{Kind: plan.KindDelete, ID: e.ID}, victim: &victim, size: int32(512 + 16*len(e.ID))}, nil
}

func victimOf(e *Execution, sparesFailedJobs bool) cleanup.Victim {
	v := cleanup.Victim{ID: e.ID, Definition: e.base.definition, Version: e.Version, Created: e.base.created, SparesFailedJobs: sparesFailedJobs}
	if e.base.known() {
		v.Token = new(e.base.token)
	}
	return v
}

func isDeletion(w *Write) bool { return w.victim != nil }

// applyDeletions is [applier.applyTransaction] for a batch of deletions.
func (a *applier) applyDeletions(batch []*Write) {
	victims := make([]*cleanup.Victim, len(batch))
	for i, w := range batch {
		if w.victim.Receipt == "" {
			w.victim.Receipt = plan.DeletionToken(w.victim.ID, w.victim.Created, clock.Now(a.s.eng))
		}
		victims[i] = w.victim
	}
	removal, err := cleanup.PlanDeletion(a.ctx, a.s.tables(), victims)
	if err != nil {
		a.handleNotApplied(batch, deletionNotApplied(err))
		return
	}
	for {
		results, err := a.s.eng.Exec(enginectx.ByIndex.Mark(a.requestCtx), removal.Statements)
		if err == nil && len(results) != len(removal.Statements) {
			err = mismatchedResultsError()
		}
		r := response{err: err, reason: a.stage.Explain(a.ctx, err), isExpired: a.isExpired(), canBisect: len(batch) > 1}
		switch afterResponse(r) {
		case reportResults:
			a.reportDeletions(batch, removal.Read(results) == len(batch))
		case splitHeldUp:
			a.deferHeldUp(batch, err)
		case splitInHalves:
			a.applyHalves(batch)
		case decideEachWrite:
			a.handleNotApplied(batch, r.reason)
		case resendUnchanged:
			if a.prepareResend(batch, err) {
				continue
			}
		default:
			markUncertain(batch)
			a.reportAllUnknown(batch, err)
		}
		return
	}
}

// reportDeletions reports a batch whose request was applied. Unless that request has removed all executions, the
// stored tokens show which deletions won, in it or in an earlier copy.
func (a *applier) reportDeletions(batch []*Write, hasRemovedAll bool) {
	if hasRemovedAll {
		a.reportDeleted(batch)
		return
	}
	receipts := make([]string, len(batch))
	for i, w := range batch {
		receipts[i] = w.victim.Receipt
	}
	isStored, err := a.s.findTokens(a.readBackContext(batch), receipts)
	if err != nil {
		markUncertain(batch)
		a.reportAllUnknown(batch, err)
		return
	}
	won, lost := partition(batch, func(w *Write) bool { return isStored[w.victim.Receipt] })
	a.reportDeleted(won)
	if len(lost) > 0 {
		a.reportNotDeleted(lost)
	}
}

func (a *applier) reportDeleted(won []*Write) {
	for _, w := range won {
		a.s.requester.Won(w.victim.ID)
		a.report(int(w.index), nil)
	}
}

// reportNotDeleted reads why deletions have removed nothing, and reports that.
func (a *applier) reportNotDeleted(lost []*Write) {
	ids := make([]string, len(lost))
	for i, w := range lost {
		ids[i] = w.victim.ID
	}
	rows, err := a.s.readBack(a.ctx, ids)
	for _, w := range lost {
		if err != nil {
			a.report(int(w.index), deletionNotApplied(err))
		} else {
			a.report(int(w.index), a.s.whyNotDeleted(w.victim, rows.get(w.victim.ID)))
		}
	}
}

// whyNotDeleted returns the error of a deletion that has found row instead of its victim.
func (s *Store) whyNotDeleted(v *cleanup.Victim, row versionRow) error {
	switch {
	case row.version == NoVersion:
		return &NotFoundError{ID: v.ID}
	case row.rollback != nil:
		return row.rollback
	case row.version > v.Version:
		s.requester.Lost(v.ID, v.Version)
	}
	return &ConflictError{ID: v.ID, Expected: v.Version, Found: row.version, token: row.token}
}

// overtakenDeletion is [Write.Overtaken] for two deletions. Of those that have the same victim, only the first can win.
func (w *Write) overtakenDeletion(earlier *Write, err error) error {
	isSameVictim := w.victim.Version == earlier.victim.Version && *w.victim.Token == *earlier.victim.Token
	if isSameVictim && (err == nil || errors.Is(err, ErrNotFound)) {
		return &NotFoundError{ID: w.victim.ID}
	}
	return nil
}

// deletionNotApplied returns the error of a deletion that has had no effect, and whose read has failed with err.
func deletionNotApplied(err error) error {
	return &engine.Error{Op: "delete", Outcome: engine.NotApplied, Err: failure.Why(err)}
}
