package actor

import (
	"context"
	"errors"
	"sync"

	"github.com/quorate/quorate/batcher"
	"github.com/quorate/quorate/internal/base/retry"
)

// CloseError says that Close gave up waiting, and how many operations it left: of those
// that were not sent, the futures failed with [store.ErrClosed]; of those in flight, the
// futures of writes failed with [store.ErrOutcomeUnknown] and of reads with
// [store.ErrClosed]. Equal reads that share a request count once.
type CloseError = batcher.CloseError

// Done returns a channel that is closed when the store begins to close, for use
// in a select beside [Store.Mailbox].
func (s *Store) Done() <-chan struct{} { return s.closing }

// refusal returns the error of a call that comes after Close, or nil. The lanes
// still take what belongs to updates.
func (s *Store) refusal(op string) error {
	select {
	case <-s.closing:
		return notApplied(op, batcher.ErrClosed)
	default:
		return nil
	}
}

// Close takes no more operations and waits until all that were taken are done.
// If ctx ends first, those not sent fail with [store.ErrClosed], those in flight are
// cut short, and the error is a [*CloseError]. So do not pass a context that a signal
// has ended already. Every future is resolved when Close returns. Closing again waits
// in the same way. What [Open] opened is closed too; a store given to [New] stays open.
func (s *Store) Close(ctx context.Context) error {
	s.closeOnce.Do(func() { close(s.closing) })
	unsent := s.updates.drain(ctx)
	lanes := []func(context.Context) error{s.commits.b.Close, s.loads.b.Close, s.scans.b.Close}
	errs := make([]error, len(lanes))
	var wg sync.WaitGroup
	for i, closeLane := range lanes {
		wg.Go(func() { errs[i] = closeLane(ctx) })
	}
	wg.Wait()
	s.updates.owners.Wait()
	<-s.mailboxDone
	s.commits.failures.flush()
	err := closeError(ctx, unsent, errs...)
	if s.owned {
		err = errors.Join(err, s.st.Close())
	}
	return err
}

// closeError adds up what lanes found when they gave up, and what never came into
// one. It returns nil if nothing was left.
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
