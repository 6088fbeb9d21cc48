package store

import (
	"cmp"
	"fmt"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/plan"
)

// Committed is the result of a successful commit.
type Committed struct {
	// ID is the execution's id, and Version is its new version.
	ID      string
	Version int64
	// Token is the unique token that the commit wrote into the execution's row.
	Token string
	// Outbox and Spawns are the sequence numbers of the commit's Emits and Spawns, in order. They
	// are empty if there were none, if the response to the successful request was lost, or if the
	// result comes from [Store.Settle].
	Outbox, Spawns SeqRange

	write *Write
	ownState
}

// Ref returns the [CommitRef] that identifies this commit.
func (c Committed) Ref() CommitRef {
	if c.write == nil {
		return CommitRef{}
	}
	return c.write.Ref()
}

// Execution returns the committed state at its new version, on which you can base the next commit.
// Each call returns an independent copy. It returns nil for a zero Committed, which [Store.Update]
// returns after [ErrSkip]. After actor.Store.Update, it is the state that the update's own function
// left. If later updates have replaced that state, a commit that is based on it conflicts.
func (c Committed) Execution() *Execution {
	if c.write == nil {
		return nil
	}
	return new(c.state())
}

// state is apart from Execution so that the compiler inlines the latter, which spares many callers an allocation.
func (c Committed) state() Execution {
	if c.ownState != (ownState{}) { // The comparison saves most calls the allocation that hidden.Of causes.
		return *(*hidden.Of(new(c.ownState))).Clone()
	}
	return *c.write.Next()
}

// Committed returns the result of a commit that [Store.Apply] has reported as successful.
func (w *Write) Committed() Committed {
	c := Committed{ID: w.encoded.ID, Version: w.encoded.Version, Token: w.encoded.Token, write: w}
	if w.settledState != nil {
		c.ID, c.Version = w.settledState.ID, w.settledState.Version
		for part := range w.parts {
			if part.ID == c.ID {
				c.Token = part.Token
			}
		}
		c.ownState = holding(w.settledState)
	}
	if b := w.encoded.SideEffects; b != nil && !w.isSettleCopy {
		c.Outbox, c.Spawns = SeqRange(b.OutboxSeqs), SeqRange(b.SpawnSeqs)
	}
	return c
}

func holding(state *Execution) (field ownState) {
	*hidden.Of(&field) = state
	return field
}

// UnknownError reports that a commit was sent, but its outcome could not be determined. Pass it to
// [Store.Settle] to find out. It matches [ErrOutcomeUnknown] and any error that Err wraps.
type UnknownError struct {
	// Ref identifies the commit; give it to [Store.Resolve] to ask later.
	Ref CommitRef
	// Found is the last version seen in the database, or [NoVersion] if the row was missing. It is
	// valid only if Seen is true.
	Found int64
	// Seen reports whether the store read the row after sending the commit.
	Seen bool
	// Err is the failure that prevented a definite response.
	Err error

	write *Write
	ownState
}

// Again lets you retry the commit whose outcome is unknown: it returns a copy of the commit to pass
// to [Store.Apply]. The commit is applied at most once, however often it is sent. Again returns nil
// if the error did not originate in this process. Most callers should use [Store.Settle], which
// does the resending.
func (e *UnknownError) Again() *Write {
	if e.write == nil {
		return nil
	}
	w := e.write.cloneForResend()
	w.settledState = cmp.Or(*hidden.Of(&e.ownState), e.write.settledState)
	return w
}

// Error describes the commit, the last version seen and the cause.
func (e *UnknownError) Error() string {
	s := fmt.Sprintf("execution %q: outcome of the commit on version %d is unknown", e.Ref.ID, e.Ref.Base)
	if e.Seen {
		if e.Found == NoVersion {
			s += ", no row was found"
		} else {
			s += fmt.Sprintf(", found version %d", e.Found)
		}
	}
	if e.Err != nil {
		s += ": " + e.Err.Error()
	}
	return s
}

// Unwrap returns ErrOutcomeUnknown and the cause.
func (e *UnknownError) Unwrap() []error {
	if e.Err == nil {
		return []error{ErrOutcomeUnknown}
	}
	return []error{ErrOutcomeUnknown, e.Err}
}

// Unknown returns an error which says that the outcome of the commit w is unknown, with err as the
// cause. Use it if you stop waiting for a commit that has already been sent. w must be a commit.
func (w *Write) Unknown(err error) *UnknownError {
	return &UnknownError{Ref: w.Ref(), Err: err, write: w}
}

// cloneForResend returns a copy of a commit that is marked as Uncertain. The original request may still be running
// and storing its results in w, so the copy shares only immutable data, and the attempts.
func (w *Write) cloneForResend() *Write {
	second := &Write{encoded: cloneCommit(&w.encoded), size: w.size, state: w.state, isSettleCopy: true, reloadsAfterConflict: w.reloadsAfterConflict}
	second.encoded.Uncertain = true
	second.attempts = w.attempts
	second.successorTokens.Store(w.successorTokens.Load())
	if w.joint != nil {
		second.joint = w.joint.cloneFor(&second.encoded)
	}
	return second
}

// cloneCommit returns a copy of a commit without what its requests have found out.
func cloneCommit(w *plan.Write) plan.Write {
	commit := *w.Commit
	if b := commit.SideEffects; b != nil {
		commit.SideEffects = &plan.SideEffects{SideRows: b.SideRows}
	}
	return plan.Write{Kind: w.Kind, ID: w.ID, Token: w.Token, Commit: &commit}
}
