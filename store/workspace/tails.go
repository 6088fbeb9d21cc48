package workspace

import (
	"context"
	"slices"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// A subscription that has caught up expects few new events. Such reads of the tails of different logs share a request.
const (
	maxTails        = 64 // in one request
	maxTailEvents   = 64
	maxTailBytes    = maxPageBytes / maxTails
	maxTailRequests = 4 // at a time, so that subscriptions leave connections for appends
)

// tails is the queue of those reads. The mutex of watch guards it.
type tails struct {
	queued  []*tail
	senders int
}

type tail struct {
	stmts   []engine.Statement
	done    chan struct{}
	results []engine.Result
	err     error
}

// readTail reads the next few events after the cursor. It returns none if the first is large.
func (s *Store) readTail(ctx context.Context, ref Ref, cursor int64) (view, error) {
	bounds := pageBounds{after: cursor, events: maxTailEvents, bytes: maxTailBytes, mayBeEmpty: true}
	own := &tail{stmts: s.askForView(ref, bounds), done: make(chan struct{})}
	if err := s.queueTail(ctx, own); err != nil {
		return view{}, err
	}
	select {
	case <-own.done:
	case <-ctx.Done():
		return view{}, retry.Ended(ctx)
	}
	if own.err != nil {
		return view{}, own.err
	}
	return viewOf(own.results, cursor)
}

func (s *Store) queueTail(ctx context.Context, t *tail) error {
	w := &s.watch
	w.mu.Lock()
	defer w.mu.Unlock()
	if err := s.ended(ctx); err != nil {
		return err
	}
	w.tails.queued = append(w.tails.queued, t)
	if w.tails.senders < maxTailRequests {
		w.tails.senders++
		w.goroutines.Go(func() {
			for batch := w.nextTails(); len(batch) > 0; batch = w.nextTails() {
				s.sendTails(batch)
			}
		})
	}
	return nil
}

// nextTails takes a batch from the queue. If there is none, the sender must end.
func (w *watch) nextTails() []*tail {
	w.mu.Lock()
	defer w.mu.Unlock()
	n := min(len(w.tails.queued), maxTails)
	if n == 0 {
		w.tails.senders--
	}
	batch := slices.Clone(w.tails.queued[:n])
	w.tails.queued = slices.Delete(w.tails.queued, 0, n)
	return batch
}

func (s *Store) sendTails(batch []*tail) {
	var stmts []engine.Statement
	for _, t := range batch {
		stmts = append(stmts, t.stmts...)
	}
	ctx, cancel := context.WithTimeout(s.closing, maxPageTime)
	defer cancel()
	results, err := s.query(ctx, engine.Weak, stmts...)
	for _, t := range batch {
		t.err = err
		if err == nil {
			t.results, results = results[:len(t.stmts)], results[len(t.stmts):]
		}
		close(t.done)
	}
}
