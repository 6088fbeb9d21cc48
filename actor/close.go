package actor

import (
	"context"
	"errors"
	"sync"

	"github.com/quorate/quorate/batcher"
	"github.com/quorate/quorate/internal/base/grace"
	"github.com/quorate/quorate/internal/base/retry"
)

// CloseError is returned by Close when it stops waiting before all operations have finished. It counts the
// abandoned operations. Identical reads that share a request count as one.
//
// The futures of abandoned reads and of unsent writes fail with [store.ErrClosed]. The futures of writes that
// were in flight fail with [store.ErrOutcomeUnknown].
type CloseError = batcher.CloseError

// Done returns a channel that is closed when the store begins to close. Use it in a select statement that
// sends to [Store.Mailbox].
func (s *Store) Done() <-chan struct{} { return s.closing }

// errIfClosing returns the error for a call that comes after Close has begun, or nil. The queues
// cannot refuse such calls themselves, because they stay open until the accepted updates have
// finished.
func (s *Store) errIfClosing(op string) error {
	select {
	case <-s.closing:
		return notApplied(op, batcher.ErrClosed)
	default:
		return nil
	}
}

// Close stops accepting operations and waits for the accepted ones to finish. Every future is resolved when
// Close returns. Before all that, it ends the calls of [Store.Relay] and [Records.RunTimers], and waits for them.
// A second call waits in the same way.
//
// Close waits until ctx ends. If ctx has ended before the call, as after a shutdown signal, it waits for up
// to 10 s. When Close stops waiting, unsent operations fail with [store.ErrClosed], requests in flight are
// interrupted, and Close returns a [*CloseError]. The function of an update may then still be running, but its
// changes are discarded.
//
// If the store has set an expiry or watched records, and its first sweep has not finished, Close spends up to a second on it.
//
// Close also closes the database if [Open] opened it. A synchronous store that was passed to [New] stays
// open.
func (s *Store) Close(ctx context.Context) error {
	ctx, cancel := grace.ForClose(ctx, grace.Period)
	defer cancel()
	s.loops.close(ctx) // The function of a relay may need the store to finish its page.
	s.closeOnce.Do(func() { close(s.closing) })
	unsent := s.updates.drain(ctx)
	queues := []func(context.Context) error{s.commits.batcher.Close, s.deletes.batcher.Close}
	for _, q := range s.readQueues() {
		queues = append(queues, q.close)
	}
	errs := make([]error, len(queues))
	var wg sync.WaitGroup
	for i, closeQueue := range queues {
		wg.Go(func() { errs[i] = closeQueue(ctx) })
	}
	wg.Wait()
	s.updates.finishClose(ctx)
	<-s.mailboxDone
	s.updates.sweeper.finishFirstRuns(ctx)
	s.isClosed.Store(true)
	err := closeError(ctx, unsent, errs...)
	s.commits.failures.flush(err)
	if s.ownsStore {
		err = errors.Join(err, s.st.Close())
	}
	return err
}

// closeError returns the total of the operations that Close has abandoned, or nil if there are none. errs are the
// results of closing the queues, and unsent counts the operations that never reached a queue.
func closeError(ctx context.Context, unsent int, errs ...error) error {
	sum := &CloseError{Unsent: unsent}
	for _, err := range errs {
		if left, ok := errors.AsType[*CloseError](err); ok {
			sum.Unsent += left.Unsent
			sum.InFlight += left.InFlight
		}
	}
	if sum.Unsent+sum.InFlight == 0 {
		return nil
	}
	sum.Err = retry.Ended(ctx)
	return sum
}
