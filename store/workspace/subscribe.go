package workspace

import (
	"context"
	"fmt"
	"iter"
	"maps"
	"slices"

	"github.com/quorate/quorate/store/engine"
)

// Subscribe returns an iterator over a log's existing and future events with positions greater than
// after. It yields them in order, without gaps or duplicates. To resume, pass the position of the
// last event that you handled. after may be beyond the end of the log, unless the workspace was ever
// erased. Each use of the iterator starts again from after.
//
// Use Subscribe if the events' effects are outside the database, and [Store.Consume] otherwise.
//
// Events appended through this Store arrive immediately, and others within [WithPollInterval]. The
// iterator reads up to 500 events or 4 MiB at a time, and fewer if the link is slow. It holds no
// connection in between, so a slow subscriber does not delay others. The subscriptions of a Store
// share their reads.
//
// The iterator waits while the database is unavailable. It yields an error and stops when ctx ends,
// or after a permanent failure such as [ErrClosed] or [ErrErased]. It also stops with an error if
// the database has lost an event that it has yielded, because other events then get the same
// positions. Events that it has already read are yielded first.
func (s *Store) Subscribe(ctx context.Context, ref Ref, after int64) iter.Seq2[Envelope, error] {
	return func(yield func(Envelope, error) bool) {
		err := ref.check()
		if err == nil && after < 0 {
			err = invalid("after", "is negative")
		}
		if err == nil {
			err = s.follow(ctx, ref, after, yield)
		}
		if err != nil {
			yield(Envelope{}, fmt.Errorf("subscribe to workspace %v: %w", ref, err))
		}
	}
}

// subscription is one use of the iterator.
type subscription struct {
	s     *Store
	log   *watched
	pages pager

	cursor   int64
	stamp    string // of the event at the cursor, if it has seen that
	hasRead  bool
	erasures int64  // at its first read
	lastRead uint64 // see view.number
	isBehind bool
}

// follow yields events until the subscriber stops, then it returns nil, or something ends it.
func (s *Store) follow(ctx context.Context, ref Ref, after int64, yield func(Envelope, error) bool) error {
	l := s.watch.join(interest{ref: ref})
	defer s.watch.leave(l)
	sub := subscription{s: s, log: l, pages: pager{s: s, ref: ref, size: maxPageSize}, cursor: after, lastRead: l.reads.newest()}
	for {
		if err := s.ended(ctx); err != nil {
			return err
		}
		v, err := sub.read(ctx)
		if mayPass(err) {
			s.pause(ctx, s.outagePause())
			continue
		}
		if err != nil {
			return err
		}
		for _, e := range v.events {
			e.Event, e.Headers = slices.Clone(e.Event), maps.Clone(e.Headers)
			if !yield(e.Envelope, nil) {
				return nil
			}
			if err := s.ended(ctx); err != nil {
				return err
			}
		}
		sub.pass(&v)
		if sub.isBehind {
			continue
		}
		if err := s.wait(ctx, l, v.began, v.row); err != nil {
			return err
		}
	}
}

// pass moves the subscription to the end of a view's events.
func (sub *subscription) pass(v *view) {
	if !sub.hasRead {
		sub.hasRead, sub.erasures = true, v.erasures
	}
	sub.lastRead, sub.stamp = v.number, v.stamp
	if n := len(v.events); n > 0 {
		sub.cursor, sub.stamp = v.events[n-1].Seq, v.events[n-1].stamp()
	}
	sub.isBehind = sub.cursor < v.row.seq
}

// read returns a view that continues the events which the subscription has yielded.
func (sub *subscription) read(ctx context.Context) (view, error) {
	v, err := sub.log.reads.do(ctx, sub.cursor, sub.lastRead, func() (view, error) {
		began := sub.s.watch.now(sub.log)
		v, err := sub.readQuickly(ctx)
		v.began = began
		return v, err
	})
	if err != nil || sub.check(&v) == nil {
		return v, err
	}
	// The node may only have been lagging.
	confirmed, err := sub.pages.read(ctx, engine.Linearizable, sub.cursor)
	if err != nil {
		return view{}, err
	}
	confirmed.began, confirmed.number = v.began, v.number
	return confirmed, sub.check(&confirmed)
}

// readQuickly tries a request with other logs first, unless it expects many events.
func (sub *subscription) readQuickly(ctx context.Context) (view, error) {
	if !sub.isBehind {
		v, err := sub.s.readTail(ctx, sub.pages.ref, sub.cursor)
		if err == nil && !v.lacksEventAfter(sub.cursor) {
			return v, nil
		}
		if err := sub.s.ended(ctx); err != nil {
			return view{}, err
		}
		sub.isBehind = true
	}
	return sub.pages.read(ctx, engine.Weak, sub.cursor)
}

func (v *view) lacksEventAfter(cursor int64) bool { return len(v.events) == 0 && v.row.seq > cursor }

// check returns why a view does not continue the events that the subscription has yielded, or nil.
func (sub *subscription) check(v *view) error {
	isBeyondEnd := sub.cursor > v.row.seq
	wasErased := v.erasures > sub.erasures && (sub.hasRead || isBeyondEnd)
	wasReplaced := v.stamp != "" && v.stamp != sub.stamp
	switch {
	case wasErased, v.row.isErasing():
		return errErased
	case sub.stamp != "" && (isBeyondEnd || wasReplaced):
		return errMissing(sub.cursor)
	case v.lacksEventAfter(sub.cursor):
		return errMissing(sub.cursor + 1)
	}
	return nil
}
