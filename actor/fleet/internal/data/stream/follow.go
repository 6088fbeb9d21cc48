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
	// IsOver reports whether an execution has finished, and no event waits that begins its next run.
	IsOver func(ctx context.Context, id string) (bool, error)
	// Standstill returns a [*ParkedError] if there is one.
	Standstill func(ctx context.Context, id string) error
	// Impatient gives up after a minute without news. In fake time, polling would go on for ever.
	Impatient bool
}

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

// follow passes on the rows behind a cursor, until yield returns false or the execution is over.
func (f Follower) follow(ctx context.Context, id, after string, yield func(row) bool) error {
	if err := Check(id, after); err != nil {
		return err
	}
	if err := f.Hub.join(f.Store, id); err != nil {
		return err
	}
	defer f.Hub.leave(id)
	at, _ := ParseCursor(after)
	w := wait{position: position{id, at}, since: time.Now(), due: time.Now()}
	var over int64 // the version at which the execution was found to be over
	for fresh := true; ; fresh = false {
		p, err := f.await(ctx, w, fresh || w.token == "")
		switch {
		case err != nil:
			return err
		case p.gap, w.stored && !p.stored && !p.local: // without a cursor, only that tells of a deletion
			return ErrGap
		}
		w.stored = w.stored || p.stored
		for _, r := range p.rows {
			if ctx.Err() != nil {
				return retry.Ended(ctx)
			}
			if r.text != "" && !yield(r) { // else it was erased
				return nil
			}
			w.cursor, w.since = r.cursor, time.Now()
		}
		if w.shouldExamine(&p) {
			w.parked, w.examined = p.parked, time.Now()
			// A read that fails is repeated with the next look.
			if parked, isParked := errors.AsType[*ParkedError](f.Standstill(ctx, id)); isParked && f.isAtEnd(ctx, w.position) {
				return parked
			}
		}
		w.due = time.Now()
		switch {
		case p.more:
		case p.local:
			w.due = w.due.Add(localPause)
		case p.finished == 0:
			w.due = w.due.Add(minPause)
		case p.finished == over:
			return nil
		default: // another read follows, since the next run may come and go before the answer
			w.notOver = 0
			isOver, err := f.IsOver(ctx, id)
			if isLasting(err) || errors.Is(err, store.ErrInvalidData) {
				return err
			} else if isOver {
				over = p.finished
			} else {
				pause := max(min(time.Since(w.since), 5*time.Second), minPause)
				if err == nil { // asking may go through a backlog, but how long an outage took says nothing about that
					pause = max(pause, min(20*time.Since(w.due), time.Minute))
				}
				w.notOver, w.recheck = p.finished, time.Now().Add(pause)
			}
		}
	}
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
