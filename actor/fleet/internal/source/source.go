// Package source reads a real database for the scheduler's feed.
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
	entries, err := s.read(q)
	if q.Limit <= 1 || !errors.Is(err, store.ErrTooLarge) {
		return entries, err
	}
	rest := q
	q.Limit /= 2
	entries, err = s.Inbox(q)
	if err != nil || len(entries) < q.Limit {
		return entries, err
	}
	rest.Limit -= q.Limit
	if last := entries[q.Limit-1]; q.Delayed {
		rest.Behind = &last
	} else {
		rest.After = last.Seq
	}
	more, err := s.Inbox(rest)
	return append(entries, more...), err
}

// read queues the reads of tasks, which may be many. Only the feed reads by slot, one page at a time.
func (s Store) read(q store.InboxQuery) ([]store.InboxEntry, error) {
	if q.Slots == nil {
		return s.store.Inbox(s.ctx, q).Await(s.ctx)
	}
	ctx, cancel := context.WithTimeout(s.ctx, s.store.Sync().TimeLimit())
	defer cancel()
	return s.store.Sync().Inbox(ctx, q)
}
