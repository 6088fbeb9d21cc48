package stream

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/store"
)

// The jobs of an id share its stream, but a follower is for one of them: the job of its cursor, or else the latest one. The runs of
// a workflow and the events of handlers have no common key, so their follower gets all rows.

// absenceLimit is how long a follower waits for work that it has never found. Nothing tells whether that is yet to be sent, or
// was erased.
const absenceLimit = 30 * time.Second

// subject is the work that a follower is for.
type subject struct {
	Follower
	// position is where the follower began.
	position

	exists bool // it was found at some time
	// isIdentified tells that job will not change. That is the key of the job, or "" if all rows belong to the work.
	isIdentified bool
	job          string
	// otherJob has written the last row that is not the job's. hasMetOtherJob tells that the end was not asked for since.
	otherJob       string
	hasMetOtherJob bool

	// earlierEnd is a version at which the execution had finished while the job still waited, or 0.
	earlierEnd int64

	hasEnded bool  // the job emits no more rows
	outcome  error // the follower's last error then, or nil
}

// identify finds out which job the follower is for, if any. p is the page that has just come, or nil before the first.
func (s *subject) identify(ctx context.Context, p *page) error {
	if s.isIdentified || p != nil && len(p.rows) == 0 && p.finished == 0 {
		return nil
	}
	return s.patiently(ctx, func() error {
		who, err := s.Work.Identify(ctx, s.id)
		if err != nil {
			return err
		}
		s.exists = s.exists || who.Exists
		switch {
		case !who.IsJob:
		case s.token != "":
			s.job, err = s.jobOfCursor(ctx)
		case p != nil && len(p.rows) > 0: // The follower has come before the first job.
			s.job = jobOf(p.rows[0])
		default:
			s.job = who.Job
		}
		// Until a worker has run it, a definition may not be known as a job.
		s.isIdentified = err == nil && (who.IsJob || p != nil)
		return err
	})
}

// jobOfCursor returns "" if the row is gone or erased.
func (s *subject) jobOfCursor(ctx context.Context) (string, error) {
	before := tables.StreamPlace{ID: s.id, Place: s.place - 1} // The row at the beginning of a read comes without its text.
	const span = 2
	pages, err := tables.Streams{Store: s.Store}.Pages(ctx, []tables.StreamPlace{before}, span)
	if err != nil {
		return "", err
	}
	for _, r := range pages[0].Rows {
		if r.Token == s.token {
			return jobOf(rowOf(r)), nil
		}
	}
	return "", nil
}

// jobOf returns the key of the job that has emitted a row, or "" if the row cannot be read. Checkpoints add to that key after a slash.
func jobOf(r row) string {
	stored, _ := jsontext.Check(r.text, jsontext.MaxDepth)
	for name, text := range jsontext.Parts(stored) {
		if name == `"key"` && text[0] == '"' {
			return withoutSuffix(jsontext.Unquote(text))
		}
	}
	return ""
}

func withoutSuffix(key string) string {
	key, _, _ = strings.Cut(key, "/")
	return key
}

// owns reports whether a row is to be passed on.
func (s *subject) owns(r row) bool {
	if isErased := r.text == ""; isErased {
		return false
	}
	if s.job == "" {
		return true
	}
	job := jobOf(r)
	if job == withoutSuffix(s.job) || job == "" { // An unreadable row has to be reported.
		return true
	}
	s.hasMetOtherJob = s.hasMetOtherJob || job != s.otherJob
	s.otherJob = job
	return false
}

// askForEndOfJob sets hasEnded and outcome if the job has ended or is parked. p is the last page.
func (s *subject) askForEndOfJob(ctx context.Context, p *page) error {
	s.hasMetOtherJob = false
	return s.patiently(ctx, func() error {
		end, err := s.Work.EndOfJob(ctx, s.id, s.job)
		_, isParked := errors.AsType[*ParkedError](err)
		switch {
		case end != nil && s.earlierEnd != 0 && end.Version == s.earlierEnd: // The start has gone without a record.
			s.hasEnded, s.outcome = true, ErrGap
		case end != nil:
			s.hasEnded, s.outcome = true, outcomeOf(end)
		case isParked, errors.Is(err, ErrGap):
			s.hasEnded, s.outcome = true, err
		case err == nil:
			s.earlierEnd = cmp.Or(p.finished, s.earlierEnd)
		default:
			return err
		}
		return nil
	})
}

// examine returns an error if the work has come to a standstill, or is not there. A read that fails is repeated with the next look.
func (s *subject) examine(ctx context.Context, w *wait) error {
	if s.job != "" { // The question about its end tells both.
		return nil
	}
	if parked, isParked := errors.AsType[*ParkedError](s.Work.Standstill(ctx, s.id)); isParked && s.isAtEnd(ctx, w.position) {
		return parked
	}
	isExpected := !s.exists && time.Since(w.since) < absenceLimit
	if w.stored || w.token != "" || isExpected { // The removal of an execution or a row shows in a page.
		return nil
	}
	switch exists, err := s.Work.Exists(ctx, s.id); {
	case err != nil:
	case exists:
		s.exists = true
	case s.exists:
		return ErrGap
	default:
		return &store.NotFoundError{ID: s.id}
	}
	return nil
}

// patiently repeats a question about the work through an outage.
func (s *subject) patiently(ctx context.Context, ask func() error) error {
	for {
		err := ask()
		if err == nil || isFinal(err) {
			return err
		}
		if !retry.Sleep(ctx, maxPause) {
			return failure.WithEnd(ctx, err)
		}
	}
}
