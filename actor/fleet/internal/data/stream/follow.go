package stream

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// Follower reads one stream.
type Follower struct {
	Hub   *Hub
	Store *store.Store
	Work  Work
	// Impatient gives up after a minute without news. In fake time, polling would go on for ever.
	Impatient bool
}

// Work tells a follower how the work at an id stands.
type Work interface {
	Identify(ctx context.Context, id string) (Identity, error)
	// Exists reports whether an execution is stored, or any event waits for one. It may go through the whole backlog.
	Exists(ctx context.Context, id string) (bool, error)
	// End returns the execution if it has finished, and no event waits that begins its next run. Otherwise it returns nil.
	End(ctx context.Context, id string) (*store.Execution, error)
	// EndOfJob is End for the job with a key. The error is a [*ParkedError] if that is parked, and [ErrGap] if nothing tells of it.
	EndOfJob(ctx context.Context, id, key string) (*store.Execution, error)
	// Standstill returns a [*ParkedError] if there is one.
	Standstill(ctx context.Context, id string) error
}

// Identity is what a new follower finds at an id.
type Identity struct {
	// Exists tells that an execution is stored, or that a start waits.
	Exists, IsJob bool
	// Job is the key of the latest job, or "" if that is not known.
	Job string
}

// FailedError tells that the work has ended without success.
type FailedError struct{ Execution *store.Execution }

func (e *FailedError) Error() string { return string(e.Execution.Status) }

// ParkedError tells that an execution cannot go on before an operator acts.
type ParkedError struct{ Why string }

func (e *ParkedError) Error() string { return e.Why }

var errImpatient = errors.New("fleettest: the stream got no new entry and did not end within a minute; give the context a deadline")

// Check refuses an id or a cursor that no stream can have. One such id would fail a read for all followers.
func Check(id, after string) error {
	_, err := ParseCursor(after)
	return cmp.Or(names.Check("id", id, names.Longest), err)
}

// Follow is fleet.Follow.
func Follow[T any](ctx context.Context, f Follower, id, after string, yield func(Entry[T], error) bool) {
	err := f.follow(ctx, id, after, func(r row) bool {
		e, err := Decode[T](id, r.cursor, r.text)
		return yield(e, err) && err == nil
	})
	if err != nil {
		yield(Entry[T]{}, fmt.Errorf("follow %q: %w", id, err))
	}
}

// follow passes on the rows behind a cursor, until yield returns false or the work is over.
func (f Follower) follow(ctx context.Context, id, after string, yield func(row) bool) error {
	if err := Check(id, after); err != nil {
		return err
	}
	if err := f.Hub.join(f.Store, id); err != nil {
		return err
	}
	defer f.Hub.leave(id)
	at, _ := ParseCursor(after)
	s := &subject{Follower: f, position: position{id, at}}
	if err := s.identify(ctx, nil); err != nil {
		return err
	}
	w := wait{position: s.position, since: time.Now(), due: time.Now()}
	var end *store.Execution
	// Another read follows each end that is found, since rows may have come meanwhile.
	for fresh := true; ; fresh = false {
		w.wantsAnyPage = s.hasEnded
		p, err := f.await(ctx, w, fresh || w.token == "")
		switch {
		case err != nil:
			return err
		case p.gap, w.stored && !p.stored && !p.local: // without a cursor, only that tells of a deletion
			return ErrGap
		}
		w.stored = w.stored || p.stored
		if err := s.identify(ctx, &p); err != nil {
			return err
		}
		for _, r := range p.rows {
			if ctx.Err() != nil {
				return retry.Ended(ctx)
			}
			if s.owns(r) && !yield(r) {
				return nil
			}
			w.cursor, w.since = r.cursor, time.Now()
		}
		isLastPage := !p.more && !p.local
		if s.hasEnded && isLastPage {
			return s.outcome
		}
		shouldExamine := w.shouldExamine(&p)
		if shouldExamine {
			w.parked, w.examined = p.parked, time.Now()
			if err := s.examine(ctx, &w); err != nil {
				return err
			}
		}
		w.due = time.Now()
		switch {
		case s.hasEnded, p.more:
		case s.job != "" && (p.finished != 0 || shouldExamine || s.hasMetOtherJob):
			if err := s.askForEndOfJob(ctx, &p); err != nil {
				return err
			}
			w.awaitOtherEnd(p.finished, false)
		case p.local:
			w.due = w.due.Add(localPause)
		case p.finished == 0:
			w.due = w.due.Add(minPause)
		case end != nil && p.finished == end.Version:
			return outcomeOf(end)
		default:
			w.notOver = 0
			if end, err = f.Work.End(ctx, id); isFinal(err) {
				return err
			} else if end == nil {
				w.awaitOtherEnd(p.finished, err == nil) // How long an outage took says nothing about the backlog.
			}
		}
	}
}

// awaitOtherEnd makes an execution that has finished at a version no news for a while. hasSearched tells that the question about its
// end, which began at w.due, may have gone through a backlog.
func (w *wait) awaitOtherEnd(version int64, hasSearched bool) {
	pause := max(min(time.Since(w.since), 5*time.Second), minPause)
	if hasSearched {
		pause = max(pause, min(20*time.Since(w.due), time.Minute))
	}
	w.notOver, w.recheck = version, time.Now().Add(pause)
}

// isFinal reports whether a question about the work would fail again.
func isFinal(err error) bool { return isLasting(err) || errors.Is(err, store.ErrInvalidData) }

// outcomeOf returns the last error of a follower whose work has ended, or nil.
func outcomeOf(x *store.Execution) error {
	if x.Status == store.StatusDone {
		return nil
	}
	return &FailedError{x}
}

// isAtEnd reports whether a stream is known to have nothing behind a position. Rows may have come before a standstill was found.
func (f Follower) isAtEnd(ctx context.Context, at position) bool {
	pages, err := read(ctx, f.Store, []position{at})
	return err == nil && !pages[0].gap && len(pages[0].rows) == 0
}

func (f Follower) await(ctx context.Context, w wait, fresh bool) (page, error) {
	if _, limited := ctx.Deadline(); f.Impatient && !limited {
		var cancel context.CancelFunc
		ctx, cancel = context.WithDeadlineCause(ctx, w.since.Add(time.Minute), errImpatient)
		defer cancel()
	}
	return f.Hub.await(ctx, &w, fresh)
}
