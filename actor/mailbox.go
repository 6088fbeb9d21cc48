package actor

import (
	"context"
	"sync/atomic"

	"github.com/quorate/quorate/store"
)

// Request is a validated and encoded operation that is ready to be sent to [Store.Mailbox]. Its future
// resolves only if the request is sent. Sending a request a second time has no effect.
type Request struct {
	submit func(*Store)
	sent   atomic.Bool
}

// Mailbox returns a channel that accepts requests. Use it to submit an operation in a select statement:
//
//	req, future, err := s.PrepareCommit(ctx, commit)
//	...
//	select {
//	case s.Mailbox() <- req: // taken: the future will resolve
//	case <-s.Done(): // the store is closing
//	case <-other:
//	}
//
// The mailbox channel is unbuffered, so a send succeeds only when the store has taken the request. The store takes
// one request at a time. If its queue is full, it holds that request and takes no other until there is room, the
// request's context ends, or the store closes.
//
// The mailbox channel is never closed. Use [Store.Done] to detect that the store is closing.
func (s *Store) Mailbox() chan<- *Request { return s.mailbox }

// serveMailbox queues one request after the other, until the store closes.
func (s *Store) serveMailbox() {
	defer close(s.mailboxDone)
	for {
		select {
		case r := <-s.mailbox:
			if r != nil && r.submit != nil && r.sent.CompareAndSwap(false, true) {
				r.submit(s)
			}
		case <-s.closing:
			return
		}
	}
}

// awaitMailbox returns once the commits that the mailbox has taken are in the write queue, or ctx ends.
func (c *core) awaitMailbox(ctx context.Context) {
	if !c.hasMailedCommits.Load() {
		return
	}
	select {
	case c.mailbox <- nil: // It is taken only after the previous request has been queued.
	case <-c.mailboxDone:
	case <-ctx.Done():
	}
}

// PrepareCommit validates and encodes a commit, without blocking. It returns a request, which you send to
// [Store.Mailbox], and the commit's future. ctx limits how long the request waits for room in the queue, as in
// [Store.Commit]. Any error is a [*store.InvalidError].
func (s *Store) PrepareCommit(ctx context.Context, c *store.Commit) (*Request, *CommitFuture, error) {
	w, err := s.st.PrepareCommit(c)
	if err != nil {
		return nil, nil, err
	}
	s.hasMailedCommits.Store(true)
	f := s.newCommit(ctx, w)
	return &Request{submit: func(s *Store) { f.write.submit(ctx, false /* try */) }}, f, nil
}

// PrepareLoad is like [Store.PrepareCommit], but prepares a [Store.Load].
func (s *Store) PrepareLoad(ctx context.Context, id string) (*Request, *Future[*store.Execution], error) {
	value, err := s.st.PrepareLoad(id)
	return prepareRead(ctx, s, readKey{load, id, ""}, takeExecution, value, err)
}

// PrepareLoadForEvent is like [Store.PrepareCommit], but prepares a [Store.LoadForEvent].
func (s *Store) PrepareLoadForEvent(ctx context.Context, id, event string) (*Request, *Future[store.Loaded], error) {
	value, err := s.st.PrepareLoadForEvent(id, event)
	return prepareRead(ctx, s, readKey{loadForEvent, id, event}, takeLoaded, value, err)
}

// prepareRead wraps a read in a request for the mailbox. value and err are the results of preparing the read, and
// extract takes the future's result from the finished read.
func prepareRead[T any](ctx context.Context, s *Store, key readKey, extract func(*store.Read) T, value *store.Read, err error) (*Request, *Future[T], error) {
	if err != nil {
		return nil, nil, err
	}
	r := newReadFuture(ctx, s.loads.delayReason(), extract)
	return &Request{submit: func(s *Store) { submitLoad(ctx, s, key, r, value, nil) }}, &r.Future, nil
}
