package publishing

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/internal/base/bell"
)

// Partial is the error of a publisher that has delivered only the first N of its messages.
type Partial struct {
	N   int
	Err error
}

func (p Partial) Error() string { return p.Err.Error() }
func (p Partial) Unwrap() error { return p.Err }

// publisher calls the application's publish function for one target. It batches the messages of concurrent tasks: while
// one call is running, new messages wait, and the next call delivers them together.
type publisher[M message] struct {
	publish func(context.Context, []M) error
	target  string
	policy  attempt.Policy

	mu             sync.Mutex
	lastCallNumber int              // the number of the latest batched call
	isBusy         bool             // that call is running, and has not yet taken slowCallAfter
	waiting        []*submission[M] // the submissions for the next call
}

// submission holds the messages of one execution that wait for a batched call, and afterwards their outcome.
type submission[M message] struct {
	messages       []M
	sent           int           // how many of the messages were delivered
	err            error         // the error of the batched call, unless all messages were delivered
	wasOnlyMessage bool          // the call had a single message, so err is that message's own
	isDone         bool          // the call has ended, and the fields above are set
	wake           chan struct{} // signals that isDone is set, or that this task may make the next call
}

// deliver delivers the messages of one execution in order. It returns how many were delivered, and the error of the
// next one.
//
// It first tries a call that is shared with other executions. If that fails, any of its messages may be the cause, so
// the remaining ones are sent one by one. If failedBefore is true, they are sent one by one from the start, so that
// they do not fail the messages of others again.
func (pub *publisher[M]) deliver(ctx context.Context, messages []M, failedBefore bool) (sent int, err error) {
	if !failedBefore {
		s := pub.deliverShared(ctx, messages)
		if s.err == nil {
			return len(messages), nil
		}
		if s.wasOnlyMessage {
			return 0, s.err
		}
		sent = s.sent
	}
	for sent < len(messages) {
		if err := context.Cause(ctx); err != nil {
			return sent, err
		}
		n, err := countDelivered(1, fault.Safely(func() error { return pub.callPublish(ctx, messages[sent:sent+1]) }))
		if err != nil {
			return sent, err
		}
		sent += n
	}
	return sent, nil
}

// deliverShared queues messages for the next batched call, and waits for their outcome. There is no background
// goroutine: the first waiting task that finds the publisher free makes the call for all of them.
func (pub *publisher[M]) deliverShared(ctx context.Context, messages []M) *submission[M] {
	s := &submission[M]{messages: messages, wake: make(chan struct{}, 1)}
	pub.mu.Lock()
	defer pub.mu.Unlock()
	pub.waiting = append(pub.waiting, s)
	for !s.isDone {
		if pub.isBusy {
			pub.mu.Unlock()
			<-s.wake
			pub.mu.Lock()
			continue
		}
		batch := pub.waiting
		pub.lastCallNumber++
		call := pub.lastCallNumber
		pub.waiting, pub.isBusy = nil, true
		pub.mu.Unlock()
		pub.publishBatch(ctx, batch, call) // This locks pub.mu again.
	}
	return s
}

// publishBatch delivers batch in one call, stores the outcome in each submission, and wakes their tasks. call is the
// number of this call.
//
// The caller must not hold pub.mu, but holds it afterwards. That is also so if the publish function calls
// runtime.Goexit, because the caller's deferred Unlock then runs.
func (pub *publisher[M]) publishBatch(ctx context.Context, batch []*submission[M], call int) {
	slow := time.AfterFunc(slowCallAfter, func() {
		pub.mu.Lock()
		defer pub.mu.Unlock()
		pub.allowNextCall(call)
	})
	var all []M
	for _, s := range batch {
		all = append(all, s.messages...)
	}
	err := fault.ErrExited // This error stays if the publish function calls runtime.Goexit.
	defer func() {
		slow.Stop()
		pub.mu.Lock()
		pub.allowNextCall(call)
		n, err := countDelivered(len(all), err)
		for _, s := range batch {
			s.isDone, s.sent, s.wasOnlyMessage = true, min(n, len(s.messages)), len(all) == 1
			n -= s.sent
			if s.sent < len(s.messages) {
				s.err = err
			}
			bell.Ring(s.wake)
		}
	}()
	err = fault.Safely(func() error { return pub.callPublish(ctx, all) })
}

// callPublish calls the application's publish function with its timeout.
func (pub *publisher[M]) callPublish(ctx context.Context, messages []M) error {
	ctx, stop := context.WithTimeoutCause(ctx, pub.policy.Timeout, fault.ErrTimeout)
	defer stop()
	return fault.WithCause(ctx, pub.publish(ctx, messages))
}

// countDelivered interprets err, the result of publishing total messages. It returns how many were delivered, and an
// error unless all were.
func countDelivered(total int, err error) (int, error) {
	var part Partial
	switch {
	case err == nil:
		return total, nil
	case !errors.As(err, &part) || part.N <= 0:
		return 0, err
	case part.N >= total:
		return total, nil
	}
	return part.N, err
}

// slowCallAfter is how long a call may run before the next one starts alongside it.
const slowCallAfter = time.Second

// allowNextCall lets the first waiting task make the next batched call. It is called when the call with the given
// number becomes slow, and when it ends. Only the first of the two has an effect. The caller holds pub.mu.
func (pub *publisher[M]) allowNextCall(call int) {
	if pub.lastCallNumber != call || !pub.isBusy {
		return
	}
	pub.isBusy = false
	if len(pub.waiting) > 0 {
		bell.Ring(pub.waiting[0].wake)
	}
}
