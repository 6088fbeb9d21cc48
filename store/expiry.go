package store

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// The time of expiry is a field of the document, which earlier releases preserve, and only that field decides. The commit
// that changes it also sets the label .expires, by which the sweep finds the execution.
//
// A read leaves an expired execution alone. A write that needs its id deletes it first, on condition of its version. So
// processes whose readings of the clock differ a little never both have the id.

// expiry has what the asynchronous store needs to know about expiry.
type expiry struct{ s *Store }

// Expiry gives access to the database's clock and to the sweep.
func (b bridge) Expiry() expiry { return expiry(b) }

// Now returns the database's time. It sends about one request a minute.
func (x expiry) Now(ctx context.Context) (now time.Time, err error) {
	if x.s.clock.IsFresh() {
		return x.s.clock.Last().TimeOfDay(), nil
	}
	err = x.s.limited(ctx, func(ctx context.Context) error {
		now, err = x.s.clock.Now(enginectx.ByIndex.Mark(ctx))
		return err
	})
	return now, err
}

// LastNow returns the database's time by the latest reading of its clock. It does not block.
func (x expiry) LastNow() time.Time { return x.s.clock.Last().TimeOfDay() }

// HasEnded reports whether a loaded execution has expired. It does not block, because its load has read the clock.
func (x expiry) HasEnded(e *Execution) bool {
	return !e.ExpiresAt.IsZero() && !x.LastNow().Before(e.ExpiresAt)
}

// expiryMicros returns the time of expiry in microseconds since 1970, or 0 for none.
func expiryMicros(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return max(1, bounded(t).UnixMicro())
}

// expiryLabel returns the value of the label for a result of expiryMicros. Its byte order is that of the times.
func expiryLabel(micros int64) string {
	if micros == 0 {
		return ""
	}
	return fmt.Sprintf("%0*d", editTimeDigits, micros)
}

func loadsOf(ids []string) []*Read {
	reads := make([]*Read, len(ids))
	for i, id := range ids {
		reads[i] = &Read{kind: readLoad, id: id}
	}
	return reads
}

// findExpired performs some reads, and returns the executions that have expired, each once. It ignores a read that finds
// nothing usable, also because its field is not unique.
func (s *Store) findExpired(ctx context.Context, reads []*Read) (victims []*cleanup.Victim, failed error) {
	now := clock.Now(s.eng)
	s.FetchEach(ctx, reads, func(i int, err error) {
		switch e := reads[i].exec; {
		case errors.Is(err, ErrNotFound), errors.Is(err, ErrInvalidData), errors.Is(err, ErrSchema):
		case err != nil:
			failed = err
		case expiry{s}.HasEnded(e) && !hasVictim(victims, e.ID):
			v := victimOf(e, false /* sparesFailedJobs */)
			if plan.IsYoung(v.Created, now) {
				v.Receipt = plan.DeletionToken(v.ID, v.Created, now)
			}
			v.IsExpired = true
			victims = append(victims, &v)
		}
	})
	return victims, failed
}

func hasVictim(victims []*cleanup.Victim, id string) bool {
	return slices.ContainsFunc(victims, func(v *cleanup.Victim) bool { return v.ID == id })
}

// deleteExpired deletes and returns what findExpired finds. An execution that has changed meanwhile stays.
func (s *Store) deleteExpired(ctx context.Context, reads []*Read) ([]*cleanup.Victim, error) {
	victims, err := s.findExpired(ctx, reads)
	if err != nil || len(victims) == 0 {
		return nil, err
	}
	removal, err := cleanup.PlanDeletion(ctx, s.tables(), victims)
	if err == nil {
		_, err = s.exec(ctx, removal.Statements)
	}
	return victims, err
}

// mayHaveLostToExpired reports whether w is the creation of a record whose id may be free, although w has lost. If there
// is no row, a sweep may have come in between.
func (w *Write) mayHaveLostToExpired(row versionRow) bool {
	return w.createsTypedRecord() && !w.reloadsAfterConflict && (row.hasExpiry || row.version == NoVersion)
}

// mayLeaveExpired reports whether the row that a commit has stored, or has lost to with err, may have expired.
func mayLeaveExpired(w *Write, err error) bool {
	if conflict, ok := errors.AsType[*ConflictError](err); ok {
		return conflict.mayHaveExpired
	}
	return err == nil && !w.state.ExpiresAt.IsZero()
}

// freeIDs deletes the expired executions to which some creations have lost, and returns the creations whose ids are free.
// It reports the others.
func (a *applier) freeIDs(creations []*Write, rows versionRows) (toResend []*Write) {
	if len(creations) == 0 {
		return nil
	}
	reads := loadsOf(idsOf(creations))
	deleted, err := a.s.deleteExpired(a.ctx, reads)
	var isBuried map[string]bool
	if err == nil && nature.MayDuplicateRequests(a.s.traits) {
		// A row that is gone may have been that of an unnoticed first copy, which must not come back.
		vanished, _ := partition(creations, func(w *Write) bool { return !rows.get(w.encoded.ID).hasExpiry })
		tombstones := make([]string, len(vanished))
		for i, w := range vanished {
			tombstones[i] = w.tombstone()
		}
		isBuried, err = a.s.findTokens(a.ctx, tombstones)
	}
	for i, w := range creations {
		isFree := reads[i].stamp == rowStamp{} || hasVictim(deleted, w.encoded.ID)
		switch {
		case err != nil:
			a.reportBlocked(w, err)
		case !isFree, isBuried[w.tombstone()]:
			a.reportConflict(w, rows.get(w.encoded.ID), nil)
		default:
			toResend = append(toResend, w)
		}
	}
	return toResend
}

// reportBlocked reports a write for which no room could be made. If the deletion has succeeded after all, an unanswered
// copy of the write may still win.
func (a *applier) reportBlocked(w *Write, err error) {
	if w.encoded.Uncertain {
		a.reportUnknown(w, UnknownError{}, err)
	} else {
		// The text of err may state an outcome, which is that of the deletion.
		reason := fmt.Errorf("not applied, because the deletion of an expired execution failed: %w", err)
		a.report(int(w.index), &engine.Error{Op: "commit", Outcome: engine.NotApplied, Err: failure.Why(reason)})
	}
}

func (w *Write) tombstone() string { return plan.Tombstone(w.encoded.ID, w.encoded.Created) }

func idsOf(writes []*Write) []string {
	ids := make([]string, len(writes))
	for i, w := range writes {
		ids[i] = w.encoded.ID
	}
	return ids
}
