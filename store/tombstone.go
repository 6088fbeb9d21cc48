package store

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
)

// This file reads the tokens that deletions leave: see tombstone.go in package plan.

var (
	errPossiblyDeleted = errors.New("the execution may have been created and deleted since")
	errUnsafeToResend  = errors.New("the commit cannot be resent, because it may have been applied, and the execution deleted since")
)

// isUnsafeToResend reports whether nothing would keep w from being applied a second time.
func (s *Store) isUnsafeToResend(w *Write) bool {
	return mayHaveWonUnmarked(w) || s.isTooOldToResend(w)
}

// isTooOldToResend reports whether w may bring back an execution whose tombstone has expired.
func (s *Store) isTooOldToResend(w *Write) bool {
	return w.encoded.MayRecreate() && clock.Now(s.eng).Sub(time.UnixMicro(w.encoded.Created)) > plan.ResendLife
}

// markPossiblyDeleted marks the rows that cannot show the outcome of a creation. It must follow the read of the rows,
// so that it sees the tombstone of each deletion that they reflect.
func (s *Store) markPossiblyDeleted(ctx context.Context, writes []*Write, rows versionRows) error {
	var undecided []*Write
	var tombstones []string
	for _, w := range writes {
		if w.encoded.MayRecreate() && w.verdict(rows.get(w.encoded.ID)) != verdictWon {
			undecided = append(undecided, w)
			tombstones = append(tombstones, plan.Tombstone(w.encoded.ID, w.encoded.Created))
		}
	}
	isStored, err := s.findTokens(ctx, tombstones)
	for i, w := range undecided {
		row := rows.get(w.encoded.ID)
		row.isPossiblyDeleted = isStored[tombstones[i]] || s.isTooOldToResend(w)
		rows[w.encoded.ID] = row
	}
	return err
}

// findTokens returns those of the prefixes with which a stored token begins.
func (s *Store) findTokens(ctx context.Context, prefixes []string) (map[string]bool, error) {
	if len(prefixes) == 0 {
		return nil, nil
	}
	ranges := plan.Rows{Text: plan.FindTokens}
	for _, prefix := range prefixes {
		ranges.Args = append(ranges.Args, plan.TokenRange(prefix)...)
	}
	results, err := s.query(ctx, Linearizable, ranges.Emit(nil, &s.traits))
	if err != nil {
		return nil, err
	}
	found := make(map[string]bool)
	for _, row := range query.RowsOf(results...) {
		found[row.Text(0)] = true
	}
	return found, nil
}
