package workspace

import (
	"context"
	"fmt"
	"iter"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// pageSize is how many events a subscription reads at once.
const pageSize = 500

// Subscribe returns the events of a log behind position after, in order, without a gap or
// a repetition: those that are there, and then those that come. A consumer resumes with the
// position of the last event that it has handled. A position beyond the end waits for what
// comes behind it.
//
// The iterator ends when the consumer stops, when ctx ends, whose error it yields, or by
// yielding an error of the database that does not pass by itself, such as [ErrClosed]. It
// waits for an unavailable database. It reads 500 events at a time and holds no connection
// between reads, so a slow consumer delays no one else. Events that this Store appends are seen
// at once, others within the poll interval (see [WithPollInterval]). The iterator may be used
// several times, each time from after on.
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
	for {
		if err := s.ended(ctx); err != nil {
			return err
		}
		q := Query{After: cursor, Limit: pageSize}
		page, err := s.events(ctx, engine.Weak, ref, q.statement(s.dialect(), ref))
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
