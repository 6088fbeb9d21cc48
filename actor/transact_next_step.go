package actor

import (
	"errors"

	"github.com/quorate/quorate/store"
)

// This file decides what an owner does next with a group whose functions have run. It does no I/O and changes nothing.
//
// A group takes at most one commit and one read of its events. Reading the events costs a request, and a commit fails
// anyway if one of them is a repeat. So the owner reads them only if it expects a repeat, or if no commit can show one.

// groupFacts is what an owner knows about its group.
type groupFacts struct {
	isBlocked   bool // the group is empty, because its first update has met an expired record
	isTentative bool // see transact_tentative.go

	changers, changes, records int // how many updates have made changes, and how many changes and records they have
	consumes                   bool

	hasUncheckedEvents bool
	hasRefusedEvent    bool
	expectsRepeats     bool

	requests groupRequests
}

// groupRequests holds the results of the requests that have been made for a group.
type groupRequests struct {
	checkErr  error // of the read of its events
	hasRepeat bool  // that read has found a recorded event

	isSent    bool
	commitErr error
}

// groupStep is what an owner does next with its group.
type groupStep string

const (
	// After these two steps, the owner decides again.
	checkEvents groupStep = "read which events are already recorded"
	sendCommit  groupStep = "send the changes"

	deleteExpired       groupStep = "delete the expired records, and load again"
	finishUnchanged     groupStep = "finish the updates that saw current records, and run the others again"
	finishCommitted     groupStep = "finish all updates"
	failAll             groupStep = "fail all updates, because their events cannot be read"
	failChanges         groupStep = "fail the updates that made changes, and run the others again"
	rerunWithRepeats    groupStep = "run again, now that the repeats are known"
	rerunAfterConflict  groupStep = "load and run again after a pause"
	rerunAfterProof     groupStep = "load with a proof, and run again"
	rerunInSmallerGroup groupStep = "run again in a group of half the size"
)

// nextStep returns the next step for a group. The first case that matches applies.
func nextStep(f groupFacts) groupStep {
	switch {
	case f.isBlocked:
		return deleteExpired
	case f.requests.checkErr != nil:
		return failAll
	case f.requests.hasRepeat:
		return rerunWithRepeats
	case f.requests.isSent:
		return afterCommit(f)
	case f.hasUncheckedEvents && (f.hasRefusedEvent || f.expectsRepeats):
		return checkEvents
	case f.changes > 0:
		return sendCommit
	default:
		return finishUnchanged
	}
}

// afterCommit is nextStep for a group whose commit has ended, and in which no repeat has been found.
func afterCommit(f groupFacts) groupStep {
	err := f.requests.commitErr
	// ErrGone does not say what is gone, so it is clear only for a single change to a single record.
	hasSeveralChangesOrRecords := f.changes+f.records > 2 // A commit has at least one of each.
	isGoneUnclear := errors.Is(err, store.ErrGone) && hasSeveralChangesOrRecords
	// An update that repeats an event must fail with ErrGone, even if its change would also take another record's key.
	mayHideRepeat := isGoneUnclear || errors.Is(err, store.ErrTaken)
	switch {
	case err == nil:
		return finishCommitted
	case mayHideRepeat && f.hasUncheckedEvents:
		return checkEvents
	// The group removes no timer or inbox event that could be gone. So the cause is a conflict: a record that the group
	// found absent has existed briefly.
	case isGoneUnclear && !f.consumes:
		return rerunAfterConflict
	case isConflict(err):
		return rerunAfterConflict
	case !mayBeCausedByChange(err):
		return failChanges
	// The change may have been made on a state that was never current.
	case f.isTentative:
		return rerunAfterProof
	// Either one update is at fault, or the group is too large.
	case f.changers > 1:
		return rerunInSmallerGroup
	default:
		return failChanges
	}
}

// provesRecordsCurrent reports whether a commit that has ended with err has found all its records unchanged.
func provesRecordsCurrent(err error, records int) bool {
	hasWonSwap := records == 1 && errors.Is(err, store.ErrTaken) // A key is checked only when its row changes.
	return err == nil || errors.Is(err, store.ErrGone) || hasWonSwap
}

// isConflict reports whether another writer has changed an execution.
func isConflict(err error) bool {
	return errors.Is(err, store.ErrConflict) && !errors.Is(err, store.ErrGone)
}

// mayBeCausedByChange reports whether a commit was certainly not applied, and its content may be the reason.
func mayBeCausedByChange(err error) bool {
	return !isRetryable(err) && !errors.Is(err, store.ErrClosed) && !errors.Is(err, store.ErrRolledBack)
}
