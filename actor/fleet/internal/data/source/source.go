// Package source reads a real database for the scheduler's feed.
//
// On PostgreSQL it also tells the feed which transactions are sending events. While events arrive it reads pg_locks
// up to 50 times a second, and pauses 50 ms for each 1,000 locks that the server holds. An idle process does not
// read it. Other sessions have these effects:
//
//   - A long transaction that sends no event, in any database, has none.
//   - One that has sent an event makes each poll reread the events sent since, for up to 10 s. After that each poll
//     also reads pg_locks, and those events are read once more when the transaction ends. That holds for prepared
//     transactions too.
//   - Under an old snapshot, polls and the search for due timers skip the events that were handled meanwhile. A
//     process that gains slots goes through them once or twice. Those that were stolen or delegated are gone
//     through every 5 s.
package source

import (
	"context"
	"errors"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

// Store reads events.
type Store struct {
	ctx   context.Context
	store *actor.Store
}

// New returns a source whose requests end with ctx.
func New(ctx context.Context, s *actor.Store) Store { return Store{ctx, s} }

// Inbox reads events, in several requests if they are too large for one response.
func (s Store) Inbox(q store.InboxQuery) ([]store.InboxEntry, error) {
	entries, err := s.store.Inbox(s.ctx, q).Await(s.ctx)
	if q.Limit <= 1 || !errors.Is(err, store.ErrTooLarge) {
		return entries, err
	}
	half := q
	half.Limit /= 2
	entries, err = s.Inbox(half)
	if err != nil || len(entries) < half.Limit {
		return entries, err
	}
	more, err := s.Inbox(behind(q, entries))
	return append(entries, more...), err
}

// behind returns the query for the rest of q's rows, given the first ones.
func behind(q store.InboxQuery, first []store.InboxEntry) store.InboxQuery {
	q.Limit -= len(first)
	last := first[len(first)-1]
	if q.Delayed {
		q.Behind = &last
	} else {
		q.After = last.Seq
	}
	return q
}
