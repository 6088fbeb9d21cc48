package workspace

import (
	"context"
	"fmt"
	"iter"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// Subscribe returns an iterator over a log's existing and future events with positions greater than
// after. It yields them in order, without gaps or duplicates. To resume, pass the position of the
// last event that you handled. after may be beyond the end of the log. Each use of the iterator
// starts again from after.
//
// Events appended through this Store arrive immediately, and others within [WithPollInterval]. The
// iterator reads up to 500 events at a time, and fewer if they are large or the link is slow. It holds no
// connection in between, so a slow consumer does not delay others.
//
// The iterator waits while the database is unavailable. It yields an error and stops when ctx ends,
// or after a permanent failure such as [ErrClosed].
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

// follow yields events until the consumer stops, then it returns nil, or something ends it.
func (s *Store) follow(ctx context.Context, ref Ref, cursor int64, yield func(Envelope, error) bool) error {
	l := s.watch.join(ref)
	defer s.watch.leave(ref, l)
	pages := pager{s: s, ref: ref, size: maxPageSize}
	for {
		if err := s.ended(ctx); err != nil {
			return err
		}
		page, err := pages.read(ctx, cursor)
		if err != nil && !mayPass(err) {
			return err
		}
		for _, e := range page {
			if e.Seq != cursor+1 {
				return errProtocol("query", engine.NotApplied, fmt.Sprintf("event %d follows event %d", e.Seq, cursor))
			}
			if !yield(e.Envelope, nil) {
				return nil
			}
			cursor = e.Seq
			if err := s.ended(ctx); err != nil {
				return err
			}
		}
		switch {
		case len(page) > 0:
		case s.watch.head(l) > cursor: // a node that lags, or a failure
			retry.Sleep(ctx, s.outagePause())
		default:
			if err := s.wait(ctx, l, cursor); err != nil {
				return err
			}
		}
	}
}
