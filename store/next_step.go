package store

import (
	"errors"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// This file decides what Apply does next. It does no I/O and changes nothing.
//
// afterResponse decides for a whole batch. Two of its steps lead to a decision for each write: afterNotApplied if the
// request had no effect, and afterReadBack once the row of a commit's execution has been read.
//
// One rule explains most cases: a response describes only one copy of a request. The store resends a request whose
// response was lost, and a proxy may duplicate a request without the store's knowledge. A commit can therefore lose
// its compare-and-swap to an earlier copy of itself, so the store reads the row back before it reports a conflict.

// response describes how a request ended. The zero value is a success.
type response struct {
	// err is the engine's error.
	err error
	// reason is set if the request was not applied. It is err as callers get it: attributed to a statement of the
	// application if one caused it, and with the earlier error if the writes ran out of time after being held up.
	reason error

	isAborted bool // a conflict rolled back the whole transaction
	isExpired bool // the call's context has ended

	isSingleWrite        bool
	isConditional        bool // the plan had a conditional form: see package plan
	isPostgresOptimistic bool
	canSplitConcurrently bool
	canBisect            bool
}

// batchStep is what Apply does with a batch after a response.
type batchStep string

const (
	reportResults       batchStep = "report the winners, and read back the losers"
	readBackBatch       batchStep = "read back"
	resendUnchanged     batchStep = "resend the same request after a pause"
	resendConditional   batchStep = "resend in the form that tolerates conflicts"
	resendWithoutLosers batchStep = "find the commits that lost, and resend the other writes"
	splitOffStatements  batchStep = "give each commit with statements its own transaction"
	splitHeldUp         batchStep = "split to find the writes that wait"
	splitRefused        batchStep = "split to find the refused writes, and send the parts concurrently"
	splitInHalves       batchStep = "split in halves, and send one after the other"
	decideEachWrite     batchStep = "decide for each write with afterNotApplied"
	recoverWithoutRows  batchStep = "learn the outcomes without the rows that the server did not return"
	giveUpAsUnknown     batchStep = "report that the outcome is unknown"
)

// afterResponse returns the next step for a batch. The first case that matches applies.
func afterResponse(r response) batchStep {
	isNotApplied := engine.OutcomeOf(r.err) == engine.NotApplied
	switch {
	case r.err == nil:
		return reportResults
	case errors.Is(r.err, appsql.ErrUnshared):
		return splitOffStatements

	// A single write must itself be the loser. PostgreSQL's optimistic form is the exception, because it also aborts
	// for other causes, such as a send that was already stored.
	case r.isAborted && r.isSingleWrite && !r.isPostgresOptimistic:
		return readBackBatch
	// A conditional form aborts only if a commit with statements of the application lost, and would abort again.
	case r.isAborted && r.isConditional:
		return resendWithoutLosers
	case r.isAborted:
		return resendConditional

	// A row was locked, or a statement was slow.
	case engine.HeldUp(r.err) && !r.isExpired:
		return splitHeldUp

	// One write may have caused the failure, and must not fail the others.
	case isNotApplied && failure.Refused(r.reason) && r.canSplitConcurrently && !r.isExpired:
		return splitRefused
	case isNotApplied && failure.Splittable(r.reason) && r.canBisect:
		return splitInHalves
	case isNotApplied:
		return decideEachWrite

	case errors.Is(r.err, failure.ErrRowsMissing):
		return recoverWithoutRows
	// The database refused a statement, and may not have rolled back the earlier ones. Resending would repeat that.
	case failure.Refused(r.err):
		return giveUpAsUnknown
	// The response was lost or unreadable. A second copy of an applied request has no effect, so resending is safe.
	default:
		return resendUnchanged
	}
}

// writeStep is what Apply does with one write.
type writeStep string

const (
	reportApplied    writeStep = "report success"
	reportConflict   writeStep = "report a conflict"
	reportNotApplied writeStep = "report why the request was not applied"
	reportBadRow     writeStep = "report that the row is invalid or was rolled back"
	reportUnknown    writeStep = "report that the outcome is unknown"
	readBackWrite    writeStep = "read back"
	resendWrite      writeStep = "resend after a pause"
	releaseKeys      writeStep = "resend, and let its records give up their keys first"
)

// afterNotApplied returns the next step for a write whose latest request was not applied, for the given reason. The
// write fails with that reason only if no earlier request can have applied it.
func afterNotApplied(w *Write, reason error, isExpired bool) writeStep {
	isTemporary := errors.Is(reason, engine.ErrUnavailable) && !errors.Is(reason, engine.ErrClosed)
	switch {
	case w.encoded.Uncertain && isTemporary && !isExpired:
		return resendWrite
	case w.encoded.Uncertain:
		return readBackWrite
	case mayPassKeysOn(w, reason):
		return releaseKeys
	// The key may have been refused before the joint's other conditions were checked.
	case w.joint != nil && errors.Is(reason, ErrTaken):
		return readBackWrite
	// The aborted request may have been the second copy of one that was applied. A refused statement rules that out,
	// because the statements of a write that is already applied do nothing.
	case w.encoded.Aborted && !failure.Refused(reason):
		return readBackWrite
	default:
		return reportNotApplied
	}
}

// afterReadBack returns the next step for a commit, given the row of its execution. reason is why the commit's latest
// request was not applied, or nil if the commit lost its compare-and-swap in that request. mayBeDuplicated is true if
// a request can reach the database twice without the store's knowledge.
func afterReadBack(w *Write, row versionRow, reason error, mayBeDuplicated bool) writeStep {
	verdict := w.verdict(row)
	lostSwap := reason == nil
	isDirectCall := w.encoded.IsAhead() // see plan.Ahead
	isBadRow := row.hasInvalidVersion || row.rollback != nil
	areTokensOverwritten := verdict == verdictUnclear && row.version > w.encoded.Base
	switch {
	case verdict == verdictWon:
		return reportApplied
	case isBadRow && w.encoded.Uncertain:
		return reportUnknown
	case isBadRow:
		return reportBadRow
	// An unnoticed first copy may have won. After a conflict the caller would run the step again, and a direct call has
	// no inbox event whose removal would prevent that.
	case areTokensOverwritten && isDirectCall && mayBeDuplicated:
		return reportUnknown
	case verdict == verdictLost, isInputGone(w, row, reason):
		return reportConflict
	// No response was lost, so the database's answer stands, whatever has happened to the row since.
	case lostSwap && !w.encoded.Uncertain:
		return reportConflict
	// The row is unchanged, so an earlier copy may still arrive. Resending forces a decision. That does not work for a
	// direct call, which has lost to a waiting event and would lose again.
	case verdict == verdictOpen && lostSwap && !isDirectCall:
		return resendWrite
	case verdict == verdictOpen && !w.encoded.Uncertain:
		return reportNotApplied
	default:
		return reportUnknown
	}
}

// isInputGone reports whether a commit lost although its execution is unchanged, which means that an event or timer
// that it handles no longer exists. The arguments are those of afterReadBack.
func isInputGone(w *Write, row versionRow, reason error) bool {
	return reason == nil && w.verdict(row) == verdictOpen && w.encoded.Consumes()
}
