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
type outlet[M message] struct {
	publish func(context.Context, []M) error
	target  string
	policy  attempt.Policy

	mu      sync.Mutex
	call    int  // the number of the last one
	busy    bool // that is under way, and has not taken long yet
	waiting []*parcel[M]
}

// parcel is messages of one execution.
type parcel[M message] struct {
	messages []M
	sent     int   // so many of them were delivered
	err      error // why the next one was not, in the call that was for all
	only     bool  // nothing else was in that call
	settled  bool
	wake     chan struct{} // it is settled, or its turn to call
}

// deliver returns how many of an execution's messages were delivered, in their order, and why
// the next one was not. What has failed before travels by itself.
func (o *outlet[M]) deliver(ctx context.Context, messages []M, failed bool) (sent int, err error) {
	if !failed {
		p := o.together(ctx, messages)
		if p.err == nil {
			return len(messages), nil
		}
		if p.only {
			return 0, p.err
		}
		sent = p.sent
	}
	for sent < len(messages) {
		if err := context.Cause(ctx); err != nil {
			return sent, err
		}
		n, err := delivery(1, fault.Safely(func() error { return o.send(ctx, messages[sent:sent+1]) }))
		if err != nil {
			return sent, err
		}
		sent += n
	}
	return sent, nil
}

// together delivers messages in one call with those of others. Of those who wait, the first one
// calls for all.
func (o *outlet[M]) together(ctx context.Context, messages []M) *parcel[M] {
	p := &parcel[M]{messages: messages, wake: make(chan struct{}, 1)}
	o.mu.Lock()
	defer o.mu.Unlock()
	o.waiting = append(o.waiting, p)
	for !p.settled {
		if o.busy {
			o.mu.Unlock()
			<-p.wake
			o.mu.Lock()
			continue
		}
		batch := o.waiting
		o.call++
		call := o.call
		o.waiting, o.busy = nil, true
		o.mu.Unlock()
		o.callFor(ctx, batch, call)
	}
	return p
}

// callFor delivers a batch. It is called without the lock and returns with it, also if the publisher
// ends its goroutine.
func (o *outlet[M]) callFor(ctx context.Context, batch []*parcel[M], call int) {
	slow := time.AfterFunc(slowCall, func() {
		o.mu.Lock()
		defer o.mu.Unlock()
		o.pass(call)
	})
	var all []M
	for _, p := range batch {
		all = append(all, p.messages...)
	}
	err := fault.ErrExited
	defer func() {
		slow.Stop()
		o.mu.Lock()
		o.pass(call)
		n, err := delivery(len(all), err)
		for _, p := range batch {
			p.settled, p.sent, p.only = true, min(n, len(p.messages)), len(all) == 1
			n -= p.sent
			if p.sent < len(p.messages) {
				p.err = err
			}
			bell.Ring(p.wake)
		}
	}()
	err = fault.Safely(func() error { return o.send(ctx, all) })
}

// send calls the publisher.
func (o *outlet[M]) send(ctx context.Context, messages []M) error {
	ctx, stop := context.WithTimeoutCause(ctx, o.policy.Timeout, fault.ErrTimeout)
	defer stop()
	return fault.WithCause(ctx, o.publish(ctx, messages))
}

// delivery returns how many of so many messages a publisher has delivered, and why not all.
func delivery(all int, err error) (int, error) {
	var part Partial
	switch {
	case err == nil:
		return all, nil
	case !errors.As(err, &part) || part.N <= 0:
		return 0, err
	case part.N >= all:
		return all, nil
	}
	return part.N, err
}

// slowCall is how long a call may take before another one begins beside it.
const slowCall = time.Second

// pass lets the next one call, unless somebody has done so. It is called with the lock held.
func (o *outlet[M]) pass(call int) {
	if o.call != call || !o.busy {
		return
	}
	o.busy = false
	if len(o.waiting) > 0 {
		bell.Ring(o.waiting[0].wake)
	}
}
