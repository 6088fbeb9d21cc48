package store

import (
	"context"
	"errors"
	"slices"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// resolve finds out what became of writes that lost, or seem to have lost, their
// compare-and-swap. refusal is the error of the last send, if it was refused.
func (a *applier) resolve(batch []*Write, refusal error) {
	rows, err := a.readBack(batch)
	a.resolveFromRows(rows, err, batch, refusal)
}

// resolveFromRows is judge with the results of lookAt.
func (a *applier) resolveFromRows(rows map[string]versionRow, err error, batch []*Write, refusal error) {
	var again []*Write
	for _, w := range batch {
		if !w.IsCommit() {
			// Beside commits only a refusal leads here: an earlier send of this
			// write may have been applied.
			a.reportUnknown(w, UnknownError{}, refusal)
			continue
		}
		if err != nil {
			a.reportUnknown(w, UnknownError{}, errors.Join(refusal, err))
			continue
		}
		row, there := rows[w.rows.ID]
		if !there {
			row.version = NoVersion
		}
		v := w.verdict(row)
		// It lost, but not to another commit.
		gone := v == verdictOpen && refusal == nil && w.rows.Consumes()
		movedOn := v == verdictUnclear && row.version > w.rows.Base
		switch {
		case v == verdictWon:
			a.s.counters.recovered.Add(1)
			a.reportApplied(w)
		case row.hasInvalidVersion && !w.rows.Uncertain:
			a.report(int(w.index), &InvalidDataError{ID: w.rows.ID, Reason: invalidVersion})
		case row.hasInvalidVersion:
			a.reportUnknown(w, UnknownError{}, errors.Join(refusal, &InvalidDataError{ID: w.rows.ID, Reason: invalidVersion}))
		case row.rollback != nil && w.rows.Uncertain:
			a.reportUnknown(w, UnknownError{Found: row.version, Seen: true}, errors.Join(refusal, row.rollback))
		case row.rollback != nil:
			a.report(int(w.index), row.rollback)
		case movedOn && w.rows.IsAhead() && plan.MayDuplicateRequests(&a.s.traits):
			// A first copy may have won, and no event is gone that would keep the step from being made again.
			a.reportUnknown(w, UnknownError{Found: row.version, Seen: true}, refusal)
		case v == verdictLost, gone, refusal == nil && !w.rows.Uncertain:
			// A definite answer that the compare-and-swap was lost stays one, whatever
			// the row says by now.
			a.s.counters.conflicts.Add(1)
			a.report(int(w.index), &ConflictError{ID: w.rows.ID, Expected: w.rows.Base, Found: row.version, token: row.token, gone: gone})
		case v == verdictOpen && refusal == nil && !w.rows.IsAhead():
			// One that lost to a waiting event would only lose again, while an earlier send of it may yet win.
			again = append(again, w)
		case v == verdictOpen && !w.rows.Uncertain:
			a.report(int(w.index), refusal)
		default:
			a.reportUnknown(w, UnknownError{Found: row.version, Seen: true}, refusal)
		}
	}
	if len(again) == 0 {
		return
	}
	if !a.pause() {
		for _, w := range again {
			found := NoVersion
			if row, there := rows[w.rows.ID]; there {
				found = row.version
			}
			a.reportUnknown(w, UnknownError{Found: found, Seen: true}, nil)
		}
		return
	}
	a.applyBatch(again)
}

// readBack reads the rows of a batch's commits.
func (a *applier) readBack(batch []*Write) (map[string]versionRow, error) {
	ids := make([]string, 0, len(batch))
	for _, w := range batch {
		if w.IsCommit() {
			ids = append(ids, w.rows.ID)
		}
	}
	ctx := a.ctx
	if slices.ContainsFunc(batch, func(w *Write) bool { return w.rows.Uncertain }) {
		ctx = enginectx.Replicated.Mark(ctx) // an earlier send may have reached the primary alone
	}
	return a.s.readBack(ctx, ids)
}

// readBack reads what shows the fate of commits. Ids without a row are absent from the
// map.
func (s *Store) readBack(ctx context.Context, ids []string) (map[string]versionRow, error) {
	r := plan.Rows{Text: plan.ReadBack[s.traits.Dialect], Args: make([]engine.Value, 0, len(ids))}
	known := make(map[string]knownVersion, len(ids))
	for _, id := range ids {
		r.Args = append(r.Args, engine.Text(id))
		known[id] = s.versions.lookup(id)
	}
	results, err := s.query(ctx, engine.Linearizable, r.Emit(nil, &s.traits))
	if err != nil {
		return nil, err
	}
	found := make(map[string]versionRow, len(ids))
	for i := range results {
		res := &results[i]
		cols, err := columns(res, "id", "version", "token", "before", "created")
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
			row := versionRow{version: version, token: token, previousToken: before, hasInvalidVersion: !ok}
			if ok {
				row.rollback = s.versions.detectRollback(s.log, id, known[id], version, created)
			}
			found[id] = row
		}
	}
	return found, nil
}
