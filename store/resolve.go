package store

import (
	"context"
	"errors"
	"fmt"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// Overtaken checks whether the unsent commit w is certain to conflict, so that the caller can skip
// sending it. For example, w must conflict if another commit based on the same version has
// succeeded.
//
// earlier is a previous write to the same execution, and err is the result that [Store.Apply]
// reported for it. Overtaken returns the error of w if the conflict is certain, and nil if w may
// still succeed.
func (w *Write) Overtaken(earlier *Write, err error) error {
	if w.victim != nil && earlier.victim != nil {
		return w.overtakenDeletion(earlier, err)
	}
	if !w.IsCommit() || !earlier.IsCommit() || !earlier.decidesOnlyItsRow() || !w.decidesOnlyItsRow() {
		return nil
	}
	// A commit that was already sent in a chain may have won, unless its predecessor failed.
	followsFailure := err != nil && (bridge{}).Follows(w, earlier)
	if w.encoded.Uncertain && !followsFailure {
		return nil
	}
	if w.createsTypedRecord() && mayLeaveExpired(earlier, err) {
		return nil
	}
	// lost describes the row as the earlier commit left it. That is the commit's own version, unless it failed.
	lost := &ConflictError{ID: w.encoded.ID, Expected: w.encoded.Base, Found: earlier.encoded.Version, token: earlier.encoded.Token, definition: earlier.encoded.Definition}
	baseToken, isBaseKnown := w.encoded.BaseToken, w.encoded.BaseKnown
	if err != nil {
		var conflict *ConflictError
		var rollback *RolledBackError
		switch {
		case errors.As(err, &conflict):
			lost.Found, lost.token, lost.definition, lost.isFleetWork = conflict.Found, conflict.token, conflict.definition, conflict.isFleetWork
		case errors.As(err, &rollback) && !errors.Is(err, ErrOutcomeUnknown):
			lost.Found, lost.token = rollback.Found, ""
		case engine.OutcomeOf(err) == engine.NotApplied:
			lost.Found, lost.token = earlier.encoded.Base, ""
		default:
			return nil // The earlier commit may have been applied.
		}
		if isBaseKnown && baseToken == earlier.encoded.Token {
			return lost // w is based on a state that was never stored.
		}
		if conflict == nil {
			return nil // No competing commit is known to have won.
		}
	}
	sameVersion := lost.Found == w.encoded.Base && w.encoded.Base > 0
	otherToken := isBaseKnown && lost.token != "" && baseToken != lost.token
	if lost.Found > w.encoded.Base || sameVersion && otherToken {
		w.noteConflict(&w.encoded, lost.Found)
		return w.conflictError(lost)
	}
	return nil
}

// decidesOnlyItsRow reports whether a commit's outcome and its execution's row follow from each other.
func (w *Write) decidesOnlyItsRow() bool {
	return w.joint == nil || len(w.joint.expected) == 1 && len(w.joint.removed) == 0
}

// Settle resends a commit whose outcome was unknown, until the outcome is definite. The commit is
// applied at most once, even if the original request arrives late. Settle blocks and fails like
// [Store.Commit].
//
// unknown must be the error that the commit returned in this process. From another process, use
// [Store.Resolve].
//
// Settle never brings a deleted execution back. The outcome of a creation therefore stays unknown if
// the execution has been deleted since, or if it is missing more than an hour after the commit.
func (s *Store) Settle(ctx context.Context, unknown *UnknownError) (Committed, error) {
	w := unknown.Again()
	if w == nil {
		return Committed{}, &InvalidError{Field: "unknown", Reason: "does not hold the commit"}
	}
	if err := s.applyOne(ctx, w); err != nil {
		return Committed{}, err
	}
	return w.Committed(), nil
}

// Resolution is the outcome of a commit, as determined by [Store.Resolve].
type Resolution uint8

const (
	// ResolutionUnclear means that the execution's row no longer shows the outcome, for example
	// because it has been deleted or has advanced by several versions.
	ResolutionUnclear Resolution = iota
	// ResolutionCommitted means that the commit was applied.
	ResolutionCommitted
	// ResolutionLost means that a competing commit succeeded. This commit was not applied and never
	// will be. The exception is a creation whose request arrives after the competing execution has been
	// deleted. Only [Store.Settle] stops such a request.
	ResolutionLost
	// ResolutionOpen means that the execution is unchanged. The commit has not been applied, but a
	// delayed request could still apply it. To force a decision, commit again on the same version:
	// only one of the two commits can succeed.
	ResolutionOpen
)

// String returns "committed", "lost", "open" or "unclear".
func (r Resolution) String() string {
	switch r {
	case ResolutionCommitted:
		return "committed"
	case ResolutionLost:
		return "lost"
	case ResolutionOpen:
		return "open"
	}
	return "unclear"
}

// Resolve looks up the outcome of a commit without resending it. ref comes from the commit's
// [*UnknownError], and may be used in any process.
//
// Resolve takes one read at the level [engine.Linearizable]. On PostgreSQL, it also waits until any
// synchronous standby has the data that it read. It can fail with [ErrInvalid], [ErrRolledBack],
// [ErrUnavailable], [ErrClosed] or the context's error.
func (s *Store) Resolve(ctx context.Context, ref CommitRef) (Resolution, error) {
	if err := s.limits.name("CommitRef.ID", ref.ID); err != nil {
		return ResolutionUnclear, err
	}
	if len(ref.Token) != 32 || ref.Base < 0 {
		return ResolutionUnclear, &InvalidError{Field: "CommitRef", Reason: "is malformed; pass the unchanged reference of a commit"}
	}
	w := &Write{encoded: plan.Write{ID: ref.ID, Token: ref.Token, Uncertain: true, Commit: &plan.Commit{
		Base: ref.Base, BaseToken: ref.BaseToken, BaseKnown: ref.BaseToken != "", Created: ids.TimeOf(ref.Token).UnixMicro(),
	}}}
	rows, err := s.readBackCommits(enginectx.Lookup.Mark(enginectx.Replicated.Mark(ctx)), []*Write{w})
	if err != nil {
		return ResolutionUnclear, fmt.Errorf("resolve execution %q: %w", ref.ID, err)
	}
	row := rows.get(ref.ID)
	if row.rollback != nil {
		return ResolutionUnclear, row.rollback
	}
	switch w.verdict(row) {
	case verdictWon:
		return ResolutionCommitted, nil
	case verdictLost:
		return ResolutionLost, nil
	case verdictOpen:
		return ResolutionOpen, nil
	}
	return ResolutionUnclear, nil
}
