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

// Partial is an error of a publisher that has delivered the first N messages.
type Partial struct {
	N   int
	Err error
}

func (p Partial) Error() string { return p.Err.Error() }
func (p Partial) Unwrap() error { return p.Err }

// outlet gathers the messages for a target behind the call that is under way.
type publisher[M message] struct {
	publish func(context.Context, []M) error
	target  string
	policy  attempt.Policy

	mu       sync.Mutex
	lastCall int  // the number of the last one
	busy     bool // that is under way, and has not taken long yet
	waiting  []*submission[M]
}

// parcel is messages of one execution.
type submission[M message] struct {
	messages       []M
	sent           int   // so many of them were delivered
	err            error // why the next one was not, in the call that was for all
	wasOnlyMessage bool  // nothing else was in that call
	done           bool
	wake           chan struct{} // it is settled, or its turn to call
}

// deliver returns how many of an execution's messages were delivered, in their order, and why
// the next one was not. What has failed before travels by itself.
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

// together delivers messages in one call with those of others. Of those who wait, the first one
// calls for all.
func (pub *publisher[M]) deliverShared(ctx context.Context, messages []M) *submission[M] {
	s := &submission[M]{messages: messages, wake: make(chan struct{}, 1)}
	pub.mu.Lock()
	defer pub.mu.Unlock()
	pub.waiting = append(pub.waiting, s)
	for !s.done {
		if pub.busy {
			pub.mu.Unlock()
			<-s.wake
			pub.mu.Lock()
			continue
		}
		batch := pub.waiting
		pub.lastCall++
		call := pub.lastCall
		pub.waiting, pub.busy = nil, true
		pub.mu.Unlock()
		pub.publishBatch(ctx, batch, call)
	}
	return s
}

// callFor delivers a batch. It is called without the lock and returns with it, also if the publisher
// ends its goroutine.
func (pub *publisher[M]) publishBatch(ctx context.Context, batch []*submission[M], call int) {
	slow := time.AfterFunc(slowCall, func() {
		pub.mu.Lock()
		defer pub.mu.Unlock()
		pub.allowNextCall(call)
	})
	var all []M
	for _, s := range batch {
		all = append(all, s.messages...)
	}
	err := fault.ErrExited
	defer func() {
		slow.Stop()
		pub.mu.Lock()
		pub.allowNextCall(call)
		n, err := countDelivered(len(all), err)
		for _, s := range batch {
			s.done, s.sent, s.wasOnlyMessage = true, min(n, len(s.messages)), len(all) == 1
			n -= s.sent
			if s.sent < len(s.messages) {
				s.err = err
			}
			bell.Ring(s.wake)
		}
	}()
	err = fault.Safely(func() error { return pub.callPublish(ctx, all) })
}

// send calls the publisher.
func (pub *publisher[M]) callPublish(ctx context.Context, messages []M) error {
	ctx, stop := context.WithTimeoutCause(ctx, pub.policy.Timeout, fault.ErrTimeout)
	defer stop()
	return fault.WithCause(ctx, pub.publish(ctx, messages))
}

// delivery returns how many of so many messages a publisher has delivered, and why not all.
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

// slowCall is how long a call may take before another one begins beside it.
const slowCall = time.Second

// pass lets the next one call, unless somebody has done so. It is called with the lock held.
func (pub *publisher[M]) allowNextCall(call int) {
	if pub.lastCall != call || !pub.busy {
		return
	}
	pub.busy = false
	if len(pub.waiting) > 0 {
		bell.Ring(pub.waiting[0].wake)
	}
}
