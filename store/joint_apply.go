package store

import (
	"errors"
	"slices"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// trackedRequest is what a transaction needs beyond its writes if some of them track their attempts, as all joint writes
// do. A nil trackedRequest does nothing.
type trackedRequest struct {
	s       *Store
	writes  []*Write         // those with attempts
	token   plan.IssuedToken // zero if the engine cannot lose a response
	cleanup cleanup.Removal  // deletes the removed executions, and old tokens

	isUnanswered bool
}

func isJoint(w *Write) bool { return w.joint != nil }

func isTracked(w *Write) bool { return w.attempts != nil }

// newTrackedRequest returns the trackedRequest of a batch, or nil if no write is tracked. It plans the deletion of the
// executions that the joints remove, which takes a read. If the engine can lose a response, it also issues the request's
// token, gives each joint its receipt, and adds the removal of old tokens.
func (a *applier) newTrackedRequest(batch []*Write) (*trackedRequest, error) {
	if !slices.ContainsFunc(batch, isTracked) {
		return nil, nil
	}
	s, now := a.s, clock.Now(a.s.eng)
	r := &trackedRequest{s: s}
	r.writes, _ = partition(batch, isTracked)
	var heads []*Write
	var victims []*cleanup.Victim
	for _, head := range r.writes {
		if !isJoint(head) {
			continue
		}
		heads = append(heads, head)
		for _, w := range head.joint.removed {
			// The deletion requires the version and token that the commit writes, so a joint that loses deletes nothing.
			victims = append(victims, &cleanup.Victim{
				ID: w.ID, Definition: w.Definition, Version: w.Version, Token: &w.Token, Created: w.Created,
				Receipt: plan.DeletionToken(w.ID, w.Created, now),
			})
		}
	}
	if len(victims) > 0 {
		var err error
		if r.cleanup, err = cleanup.PlanDeletion(a.ctx, s.tables(), victims); err != nil {
			return nil, deletionNotApplied(err)
		}
	}
	if !plan.NeedsSendTokens(&s.traits) {
		return r, nil
	}
	r.token = s.receipts.Issue(now, len(heads))
	for i, head := range heads {
		head.joint.Receipt = plan.Receipt{Token: r.token.Token, Number: i}
	}
	if r.token.BeginsSeries {
		r.cleanup.SweepTokens(s.tables(), plan.SeriesJoints)
	}
	if r.token.Forget != (plan.Tokens{}) {
		// A series has about SeriesJoints joints. Each leaves at most its own mark and the two tokens of its request.
		const maxTokensOfSeries = 4 * plan.SeriesJoints
		r.cleanup.RemoveTokens(s.tables(), r.token.Forget, maxTokensOfSeries)
	}
	return r, nil
}

func (r *trackedRequest) forPlan() plan.Request {
	if r == nil {
		return plan.Request{}
	}
	return plan.Request{Token: r.token.Token, Extra: r.cleanup.Statements}
}

func (r *trackedRequest) receiptOf(w *Write) plan.Receipt {
	if isJoint(w) {
		return w.joint.Receipt
	}
	return plan.Receipt{Token: r.token.Token}
}

// end lets the request's tokens be deleted, unless they may still have to show an outcome.
func (r *trackedRequest) end() {
	if r != nil && r.token.Token != "" && !r.isUnanswered {
		r.s.receipts.Answered(r.token)
	}
}

var errDuplicated = errors.New("an earlier copy of the request has reached the database")

// sendTracked calls send, which sends a transaction that begins with p. It records the attempt of each tracked write.
func (a *applier) sendTracked(r *trackedRequest, p *plan.Plan, send func() error) error {
	if r == nil {
		return send()
	}
	for _, w := range r.writes {
		w.attempts.begin(r.receiptOf(w))
	}
	err := send()
	if p.RefusedAtReceipt(err) {
		// Storing the request's token fails on purpose if an earlier copy of the request has stored it. That copy may have
		// been applied, so the outcome is unknown unless a read shows that the token is absent.
		if stored, readErr := a.readReceipts([]string{r.token.Token}); readErr != nil || stored[r.token.Token] {
			err = &engine.Error{Op: "exec", Outcome: engine.Unknown, Err: errDuplicated}
		}
	}
	if err != nil && engine.OutcomeOf(err) != engine.NotApplied {
		r.isUnanswered = true
		return err
	}
	if err == nil {
		r.cleanup.Read(p.ExtraResults)
	}
	for _, w := range r.writes {
		w.attempts.end(r.receiptOf(w), err == nil && w.encoded.Won)
	}
	return err
}

// splitOverlapping returns the writes of a batch that can share a transaction, and the others. A queue orders a joint
// write by its head alone, so another write of the batch may have one of its other executions.
func splitOverlapping(batch []*Write) (first, later []*Write) {
	isCompound := func(w *Write) bool { return w.joint != nil && len(w.joint.expected) > 1 }
	if len(batch) == 1 || !slices.ContainsFunc(batch, isCompound) {
		return batch, nil
	}
	seen := make(map[string]bool, 2*len(batch))
	later, first = partition(batch, func(w *Write) (overlaps bool) {
		for part := range w.parts {
			overlaps = overlaps || part.ID != "" && seen[part.ID]
			seen[part.ID] = true
		}
		return overlaps
	})
	return first, later
}

// parts yields the commits and reads of a joint write, or else the write itself.
func (w *Write) parts(yield func(*plan.Write) bool) {
	if w.joint == nil {
		yield(&w.encoded)
		return
	}
	for _, part := range w.joint.expected {
		if !yield(part) {
			return
		}
	}
}

// hasChanged reports whether an execution's row is not as a commit or a read expects it.
func hasChanged(expected *plan.Write, row versionRow) bool {
	if expected.Base == 0 {
		return row.version != NoVersion
	}
	return row.version != expected.Base || expected.BaseKnown && row.token != expected.BaseToken
}

// decideJoint reports a joint write for which no earlier request is open. The arguments are those of decideFromRows.
func (a *applier) decideJoint(w *Write, reason error, rows versionRows, readErr error) {
	lostSwap := reason == nil
	head := verdictUnclear
	if readErr == nil {
		head = w.verdict(rows.get(w.encoded.ID))
	}
	// A copy of a write that has lost would lose too, so only an earlier copy could have won.
	noCopyHasWon := w.attempts.areAllKnown() || head == verdictOpen
	isNotApplied := !w.encoded.Uncertain || head == verdictLost || lostSwap && noCopyHasWon
	switch {
	case head == verdictWon:
		a.s.counters.recovered.Add(1)
		a.reportApplied(w)
	case !isNotApplied && readErr != nil:
		a.reportUnknown(w, UnknownError{}, errors.Join(reason, readErr))
	case !isNotApplied:
		a.reportUnknownWithRow(w, rows.get(w.encoded.ID), reason)
	case readErr != nil:
		a.report(int(w.index), &engine.Error{Op: "commit", Outcome: engine.NotApplied, Err: errors.Join(reason, failure.Why(readErr))})
	default:
		a.report(int(w.index), a.whyNotApplied(w, reason, rows))
	}
}

// whyNotApplied returns the error of a joint write. A conflict names the first execution that has changed.
func (a *applier) whyNotApplied(w *Write, reason error, rows versionRows) error {
	var conflict *ConflictError
	for part := range w.parts {
		row := rows.get(part.ID)
		if err := row.check(part.ID); err != nil {
			return err
		}
		if !hasChanged(part, row) {
			continue
		}
		w.noteConflict(part, row.version)
		if conflict == nil {
			conflict = &ConflictError{ID: part.ID, Expected: part.Base, Found: row.version, mayHaveExpired: row.hasExpiry}
		}
	}
	if conflict == nil && reason != nil {
		return reason
	}
	if conflict == nil {
		conflict = &ConflictError{ID: w.encoded.ID, Expected: w.encoded.Base, Found: rows.get(w.encoded.ID).version, gone: a.isGone(w.joint)}
	}
	a.s.counters.conflicts.Add(1)
	return conflict
}

// isGone reports whether a joint has lost because of a timer or an event, given that its executions are as it expects
// them. The other possible cause is an absent execution that has existed for a moment. A joint with only processed
// events is not checked for that, because its sender reads those anyway, together with those of other joints.
func (a *applier) isGone(j *joint) bool {
	expectsAbsence := slices.ContainsFunc(j.expected, func(w *plan.Write) bool { return w.Base == 0 })
	handlesRows := slices.ContainsFunc(j.Commits, func(w *plan.Write) bool { return w.SideEffects != nil && len(w.Fires)+len(w.Takes) > 0 })
	if !expectsAbsence || !handlesRows {
		return slices.ContainsFunc(j.Commits, func(w *plan.Write) bool { return w.Consumes() })
	}
	// After a failed read, a conflict makes the sender try again.
	results, _ := a.s.query(a.ctx, Linearizable, j.FindGone(&a.s.traits))
	return slices.ContainsFunc(results, func(r engine.Result) bool { return r.Len() > 0 })
}
