package store

import (
	"context"
	"errors"
	"fmt"

	"github.com/quorate/quorate/internal/base/replicated"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// Overtaken returns the conflict that w is bound to meet, now that earlier, another
// write of the same execution, has ended with err; nil if w may still win. w must
// not have been sent yet. Sending it could only cost a request.
func (w *Write) Overtaken(earlier *Write, err error) error {
	if !w.IsCommit() || !earlier.IsCommit() {
		return nil
	}
	// One that was sent in a chain may have won, but not if the commit before it has failed.
	followsFailure := err != nil && (bridge{}).Follows(w, earlier)
	if w.rows.Uncertain && !followsFailure {
		return nil
	}
	lost := &ConflictError{ID: w.rows.ID, Expected: w.rows.Base, Found: earlier.rows.Base + 1, token: earlier.rows.Token}
	base, known := w.rows.BaseToken, w.rows.BaseKnown
	if err != nil {
		var conflict *ConflictError
		var back *RolledBackError
		switch {
		case errors.As(err, &conflict):
			lost.Found, lost.token = conflict.Found, conflict.token
		case errors.As(err, &back) && !errors.Is(err, ErrOutcomeUnknown):
			lost.Found, lost.token = back.Found, ""
		case engine.OutcomeOf(err) == engine.NotApplied:
			lost.Found, lost.token = earlier.rows.Base, ""
		default:
			return nil // perhaps it was applied
		}
		if known && base == earlier.rows.Token {
			return lost // it was built on what never came to be
		}
		if conflict == nil {
			return nil
		}
	}
	sameVersion := lost.Found == w.rows.Base && w.rows.Base > 0
	otherToken := known && lost.token != "" && base != lost.token
	if lost.Found > w.rows.Base || sameVersion && otherToken {
		return lost
	}
	return nil
}

// Settle sends a commit again whose outcome was unknown, until it has a verdict. It
// is applied at most once, also if the first request arrives after all. unknown is
// the error that the commit ended with, in this process; in another one, use
// [Store.Resolve]. It blocks as [Store.Commit] does, with the same errors.
func (s *Store) Settle(ctx context.Context, unknown *UnknownError) (Committed, error) {
	w := unknown.Again()
	if w == nil {
		return Committed{}, &InvalidError{Field: "unknown", Reason: "does not hold the commit"}
	}
	if err := s.apply(ctx, w); err != nil {
		return Committed{}, err
	}
	return w.Committed(), nil
}

// Resolution is what [Store.Resolve] finds out about a commit.
type Resolution uint8

const (
	// ResolutionUnclear: the execution has moved on by more than one version, or
	// is gone. The commit may have been applied and built upon, or not.
	ResolutionUnclear Resolution = iota
	// ResolutionCommitted: the commit was applied, and is the last one that was
	// made by this library.
	ResolutionCommitted
	// ResolutionLost: another commit took its place; it left nothing behind and
	// never will.
	ResolutionLost
	// ResolutionOpen: the execution is as it was before. The commit has not been
	// applied; as long as a request may still be on its way, it may yet be.
	// Committing again on the same version settles it: one of the two wins.
	ResolutionOpen
)

// String returns the resolution in a word.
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

// Resolve reports what became of a commit that ended with an [*UnknownError],
// whose Ref it takes. It blocks for one linearizable read, and on PostgreSQL until the
// synchronous standby has what was read. Errors:
// [ErrInvalid], [ErrRolledBack], [ErrUnavailable], [ErrClosed], the context's.
func (s *Store) Resolve(ctx context.Context, ref CommitRef) (Resolution, error) {
	if err := s.limits.name("CommitRef.ID", ref.ID); err != nil {
		return ResolutionUnclear, err
	}
	if len(ref.Token) != 32 || ref.Base < 0 {
		return ResolutionUnclear, &InvalidError{Field: "CommitRef", Reason: "is not one that a commit had"}
	}
	rows, err := s.look(replicated.Require(ctx), []string{ref.ID})
	if err != nil {
		return ResolutionUnclear, fmt.Errorf("resolve execution %q: %w", ref.ID, err)
	}
	row, there := rows[ref.ID]
	switch {
	case !there:
		row.version = NoVersion
	case row.back != nil:
		return ResolutionUnclear, row.back
	}
	w := &Write{rows: plan.Write{ID: ref.ID, Token: ref.Token, Commit: &plan.Commit{Base: ref.Base, BaseToken: ref.BaseToken, BaseKnown: ref.BaseToken != ""}}}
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
