package mending

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/store"
)

// MendJob runs the failed job with the given key again, whether it is the last job of its id or an earlier one.
func (m Mender) MendJob(ctx context.Context, id, key string) error {
	if err := names.Check("id", id, names.Longest); err != nil {
		return err
	}
	if key == "" {
		return &store.InvalidError{Field: "key", Reason: "is empty"}
	}
	notFound := fmt.Errorf("%q has no failed job with the key %q: %w", id, key, store.ErrNotFound)
	present := "" // the definition that has the id now
	ifLast := m.Do(ctx, func(m Mender, ctx context.Context, s *Subject) Plan {
		present = s.DefinitionID
		if job, hasFailed := s.failedJob(); hasFailed && job.Key == key {
			return m.runBehindLaterJobs(ctx, s, job)
		}
		return Plan{Err: notFound}
	}, store.Summary{ID: id})
	if !errors.Is(ifLast, store.ErrNotFound) && !errors.Is(ifLast, store.ErrConflict) {
		return ifLast
	}

	// The history is searched second, so that a job is not missed if its successor moves it there meanwhile.
	switch err := m.requeueEarlier(ctx, id, key, present); err {
	case errNoEarlierJob:
		return ifLast
	case store.ErrNotFound:
		return notFound
	default:
		return err
	}
}

var errNoEarlierJob = fmt.Errorf("no earlier job has failed with that key: %w", store.ErrNotFound)

// requeueEarlier runs a failed job of an id's history again. present is the definition that has the id now, or "".
func (m Mender) requeueEarlier(ctx context.Context, id, key, present string) error {
	history, indexed := tables.History{Store: m.Store.Sync()}, record.IndexedKey(id, key)
	row, err := history.WithKey(ctx, indexed)
	if err != nil {
		return err
	}
	if row == nil {
		return errNoEarlierJob
	}
	x, err := record.ReadEarlierJob(row.Definition, id, row.Finished, row.Data)
	if err != nil {
		return err
	}
	if x.Status != store.StatusFailed {
		return errNoEarlierJob
	}
	if present != "" && present != row.Definition {
		return refusal{id, "mended", fmt.Sprintf("its id now belongs to the definition %q", present)}
	}
	job, _ := record.JobOf(x)
	start, err := startAgain(x, job)
	if err != nil {
		return err
	}
	callID := ""
	if record.IsCall(&start.Event) {
		callID = record.CallID(&start.Event)
	}
	if wasThere, err := history.Requeue(ctx, indexed, row, dueNow(start), callID); wasThere || err != nil {
		return err
	}
	return store.ErrNotFound
}

const laterJobRuns = "a later job runs at its id, or is about to; try again when that one has ended or failed"

// runBehindLaterJobs returns the plan for the last failed job of an id, which is still stored as the id's execution. It
// refuses if a later job may be running. The mend changes the execution, so that job could not store its end and would
// run twice.
func (m Mender) runBehindLaterJobs(ctx context.Context, s *Subject, job record.Job) Plan {
	start, err := startAgain(s.x, job)
	if err != nil {
		return Plan{Err: err}
	}
	switch mayRun, err := m.mayRunLaterJob(ctx, s); {
	case err != nil:
		return Plan{Err: err}
	case mayRun:
		return Plan{Err: refusal{s.ID, "mended", laterJobRuns}}
	}
	return m.requeue(s, start)
}

// mayRunLaterJob reports whether a later job may be running at the id of s. The notes in the inbox are not enough to
// decide this, since an attempt has no note during its first second.
func (m Mender) mayRunLaterJob(ctx context.Context, s *Subject) (bool, error) {
	now := time.Now()
	isRunning := func(e *store.InboxEntry) bool { return !e.Parked && facts.IsRunning(e.Error, now) }
	holdsUpOthers := func(e *store.InboxEntry) bool { return !e.Parked && e.RetryAt.After(now) }
	switch {
	case !s.awaits(record.StartKind):
		return false, nil
	case s.find(isRunning) != nil:
		return true, nil
	case s.find(holdsUpOthers) != nil:
		return false, nil
	}
	paused, err := m.Paused(ctx)
	return !slices.Contains(paused, s.DefinitionID), err
}
