package publishing

import (
	"context"
	"errors"
	"slices"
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

// publisher calls the application's publish function for one target. If it mixes, it batches the messages of concurrent
// tasks: while one call is running, new messages wait, and the next call delivers them together.
type publisher[M message] struct {
	publish func(context.Context, []M) error
	target  string
	policy  attempt.Policy
	mixes   bool

	mu             sync.Mutex
	lastCallNumber int              // the number of the latest shared call
	isBusy         bool             // that call is running, and has not yet taken slowCallAfter
	waiting        []*submission[M] // the submissions for the next call
}

// submission holds the messages of one execution that wait for a shared call, and afterwards their outcome.
type submission[M message] struct {
	messages       []M
	delivered      int           // how many of the messages were delivered
	err            error         // the error of the shared call, unless all messages were delivered
	wasOnlyMessage bool          // the call had a single message, so err is that message's own
	isDone         bool          // the call has ended, and the fields above are set
	wake           chan struct{} // signals that isDone is set, or that this task may make the next call
}

// deliver delivers the messages of one execution in order. It returns how many were delivered, and the error of the
// next one.
//
// It first tries one call for all of them. If that fails, any of the call's messages may be the cause, so the remaining
// ones are delivered one by one. failedBefore is true if the first message has failed in an earlier attempt. The first
// call is then skipped, so that the message does not make others fail.
func (pub *publisher[M]) deliver(ctx context.Context, messages []M, failedBefore bool) (delivered int, err error) {
	if !failedBefore {
		wasOnlyMessage := len(messages) == 1
		if pub.mixes {
			shared := pub.deliverShared(ctx, messages)
			delivered, wasOnlyMessage, err = shared.delivered, shared.wasOnlyMessage, shared.err
		} else {
			delivered, err = pub.deliverAlone(ctx, messages)
		}
		if err == nil || wasOnlyMessage { // A single message has already failed on its own.
			return delivered, err
		}
	}
	for delivered < len(messages) {
		if err := context.Cause(ctx); err != nil {
			return delivered, err
		}
		if _, err := pub.deliverAlone(ctx, messages[delivered:delivered+1]); err != nil {
			return delivered, err
		}
		delivered++
	}
	return delivered, nil
}

// deliverAlone makes a call that has only these messages.
func (pub *publisher[M]) deliverAlone(ctx context.Context, messages []M) (delivered int, err error) {
	// The function gets a copy, because the messages are needed again after a failure.
	return countDelivered(len(messages), fault.Safely(func() error { return pub.callPublish(ctx, slices.Clone(messages)) }))
}

// deliverShared queues messages for the next shared call, and waits for their outcome. There is no background
// goroutine: the first waiting task that finds the publisher free makes the call for all waiting tasks.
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
		pub.waiting = nil
		pub.isBusy = true
		pub.lastCallNumber++
		callNumber := pub.lastCallNumber
		pub.mu.Unlock()
		pub.publishBatchAndLock(ctx, batch, callNumber)
	}
	return s
}

// publishBatchAndLock delivers batch in one shared call, stores the outcome in each submission, and wakes their tasks.
// It lets the next shared call begin when this one ends, or earlier if this one is slow.
//
// The caller must not hold pub.mu, but holds it afterwards. The lock is taken in a deferred function, so that it is
// also held if the publish function calls runtime.Goexit. The caller's deferred Unlock would otherwise fail.
func (pub *publisher[M]) publishBatchAndLock(ctx context.Context, batch []*submission[M], callNumber int) {
	slowTimer := time.AfterFunc(slowCallAfter, func() {
		pub.mu.Lock()
		defer pub.mu.Unlock()
		pub.allowNextCall(callNumber)
	})
	var all []M
	for _, s := range batch {
		all = append(all, s.messages...)
	}
	err := fault.ErrExited // This error stays if the publish function calls runtime.Goexit.
	defer func() {
		slowTimer.Stop()
		pub.mu.Lock()
		pub.allowNextCall(callNumber)
		pub.finishSubmissions(batch, len(all), err)
	}()
	err = fault.Safely(func() error { return pub.callPublish(ctx, all) })
}

// finishSubmissions stores the outcome of a shared call in its submissions, and wakes their tasks. The call had
// messageCount messages, and returned publishErr. The caller holds pub.mu.
func (pub *publisher[M]) finishSubmissions(batch []*submission[M], messageCount int, publishErr error) {
	// The delivered messages are the first ones of the call, so they are credited to the submissions in order.
	uncredited, err := countDelivered(messageCount, publishErr)
	for _, s := range batch {
		s.isDone = true
		s.wasOnlyMessage = messageCount == 1
		s.delivered = min(uncredited, len(s.messages))
		uncredited -= s.delivered
		if s.delivered < len(s.messages) {
			s.err = err
		}
		bell.Ring(s.wake)
	}
}

// callPublish calls the application's publish function with its timeout.
func (pub *publisher[M]) callPublish(ctx context.Context, messages []M) error {
	ctx, stop := context.WithTimeoutCause(ctx, pub.policy.Timeout, fault.ErrTimeout)
	defer stop()
	return fault.WithCause(ctx, pub.publish(ctx, messages))
}

// countDelivered interprets err, which the publish function has returned for messageCount messages. It returns how many
// were delivered, and err unless all were. After an error, messages count as delivered only if a [Partial] says so.
func countDelivered(messageCount int, err error) (delivered int, _ error) {
	if err == nil {
		return messageCount, nil
	}
	var partial Partial
	isPartial := errors.As(err, &partial)
	switch {
	case !isPartial || partial.N <= 0:
		return 0, err
	case partial.N >= messageCount:
		return messageCount, nil
	}
	return partial.N, err
}

// slowCallAfter is how long a call may run before the next one starts alongside it.
const slowCallAfter = time.Second

// allowNextCall marks the publisher as free, and wakes the first waiting task to make the next shared call. It is
// called when the call with the given number becomes slow, and when that call ends. Only the earlier of the two has an
// effect, because by the later one another call may be running. The caller holds pub.mu.
func (pub *publisher[M]) allowNextCall(callNumber int) {
	blocksNextCall := pub.isBusy && pub.lastCallNumber == callNumber
	if !blocksNextCall {
		return
	}
	pub.isBusy = false
	if len(pub.waiting) > 0 {
		bell.Ring(pub.waiting[0].wake)
	}
}
