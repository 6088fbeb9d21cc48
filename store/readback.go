package store

import (
	"context"
	"errors"
	"slices"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// decideByReadBack reads back the rows of writes that an earlier copy of their request may have applied, and reports or
// resends each write. reason is why their latest request was not applied, or nil if they lost their compare-and-swap
// in it.
func (a *applier) decideByReadBack(batch []*Write, reason error) {
	rows, readErr := a.readBack(batch)
	a.decideFromRows(batch, reason, rows, readErr)
}

// decideFromRows carries out the step that [afterReadBack] chooses for each commit. rows and readErr are the results
// of readBack.
func (a *applier) decideFromRows(batch []*Write, reason error, rows versionRows, readErr error) {
	var toResend, creations []*Write
	for _, w := range a.settleAttempts(batch) {
		if w.joint != nil {
			a.decideJoint(w, reason, rows, readErr)
			continue
		}
		if !w.IsCommit() { // Only a commit leaves its token in an execution's row.
			a.reportUnknown(w, UnknownError{}, reason)
			continue
		}
		if readErr != nil {
			a.reportUnknown(w, UnknownError{}, errors.Join(reason, readErr))
			continue
		}
		row := rows.get(w.encoded.ID)
		switch afterReadBack(w, row, reason, nature.MayDuplicateRequests(a.s.traits)) {
		case reportApplied:
			a.s.counters.recovered.Add(1)
			a.reportApplied(w)
		case reportConflict:
			if isTracked(w) {
				w.attempts.closeGap()
			}
			if w.mayHaveLostToExpired(row) {
				creations = append(creations, w)
			} else {
				a.reportConflict(w, row, reason)
			}
		case reportNotApplied:
			a.report(int(w.index), reason)
		case reportBadRow:
			a.report(int(w.index), row.check(w.encoded.ID))
		case reportUnknown:
			a.reportUnknownWithRow(w, row, reason)
		case resendWrite:
			toResend = append(toResend, w)
		}
	}
	toResend = append(toResend, a.freeIDs(creations, rows)...)
	if len(toResend) == 0 {
		return
	}
	if !a.pause() {
		for _, w := range toResend {
			a.reportUnknownWithRow(w, rows.get(w.encoded.ID), nil)
		}
		return
	}
	a.applyBatch(toResend)
}

// reportConflict reports a commit that has lost. row and reason are as for [afterReadBack].
func (a *applier) reportConflict(w *Write, row versionRow, reason error) {
	a.s.counters.conflicts.Add(1)
	w.noteConflict(&w.encoded, row.version)
	a.report(int(w.index), w.conflictError(&ConflictError{
		ID: w.encoded.ID, Expected: w.encoded.Base, Found: row.version,
		token: row.token, definition: row.definition, isFleetWork: row.isFleetWork, gone: isInputGone(w, row, reason),
		mayHaveExpired: row.hasExpiry && !w.mayHaveLostToExpired(row), // Otherwise freeIDs has found it live.
	}))
}

// reportUnknownWithRow reports that a commit's outcome is unknown, and includes what its row showed.
func (a *applier) reportUnknownWithRow(w *Write, row versionRow, reason error) {
	var unknown UnknownError
	if !row.hasInvalidVersion {
		unknown = UnknownError{Found: row.version, Seen: true}
	}
	if row.isPossiblyDeleted {
		reason = errPossiblyDeleted // The failed check of a tombstone would look like a fault in the commit.
	}
	if err := row.check(w.encoded.ID); err != nil {
		reason = errors.Join(unexplained(reason), err)
	}
	a.reportUnknown(w, unknown, reason)
}

// readBack reads the rows of a batch's commits.
func (a *applier) readBack(batch []*Write) (versionRows, error) {
	return a.s.readBackCommits(a.readBackContext(batch), batch)
}

// readBackCommits reads the rows of the commits among some writes, and the tombstones of those that may have created a
// row that is gone.
func (s *Store) readBackCommits(ctx context.Context, writes []*Write) (versionRows, error) {
	ids := make([]string, 0, len(writes))
	for _, w := range writes {
		if !w.IsCommit() {
			continue
		}
		for part := range w.parts {
			ids = append(ids, part.ID)
		}
	}
	rows, err := s.readBack(ctx, ids)
	if err != nil {
		return nil, err
	}
	if err := s.markFleetWork(ctx, writes, rows); err != nil {
		return nil, err
	}
	return rows, s.markPossiblyDeleted(ctx, writes, rows)
}

// readBackContext returns the context for reading back a batch. A request whose response was lost may have been
// committed on the primary alone, so the read must then wait for a synchronous standby before it proves anything.
func (a *applier) readBackContext(batch []*Write) context.Context {
	if slices.ContainsFunc(batch, func(w *Write) bool { return w.encoded.Uncertain }) {
		return enginectx.Replicated.Mark(a.ctx)
	}
	return a.ctx
}

// readBack reads the versions and commit tokens of the given executions, and checks them for a rollback.
func (s *Store) readBack(ctx context.Context, ids []string) (versionRows, error) {
	r := plan.Rows{Text: plan.ReadBack[s.traits.Dialect], Args: make([]engine.Value, 0, len(ids))}
	known := make(map[string]knownVersion, len(ids))
	for _, id := range ids {
		r.Args = append(r.Args, engine.Text(id))
		known[id] = s.versions.lookup(id)
	}
	results, err := s.query(s.briefIfFew(ctx, len(ids)), engine.Linearizable, r.Emit(nil, &s.traits))
	if err != nil {
		return nil, err
	}
	found := make(versionRows, len(ids))
	for i := range results {
		res := &results[i]
		cols, err := columns(res, "id", "version", "token", "before", "created", "definition", "expires")
		if err != nil {
			return nil, err
		}
		for r := range res.Len() {
			values := res.Row(r)
			id, _ := values[cols[0]].Bytes()
			version, ok := values[cols[1]].Int()
			token, _ := values[cols[2]].Bytes()
			before, _ := values[cols[3]].Bytes()
			created, _ := values[cols[4]].Int()
			definition, _ := values[cols[5]].Bytes()
			row := versionRow{version: version, token: token, previousToken: before, definition: definition, created: created, hasInvalidVersion: !ok}
			expires, _ := values[cols[6]].Bytes()
			row.hasExpiry = expires != ""
			if ok {
				row.rollback = s.versions.detectRollback(s.log, id, known[id], version, created)
			}
			found[id] = row
		}
	}
	return found, nil
}
