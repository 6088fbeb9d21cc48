package fleet

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// A published message is an event for an execution that has no state: the target is its
// definition, and whoever published it gives it its id. So messages have what events have:
// an owner, their order, pauses after failures, and a place where they are parked.

// Message is what a handler published.
type Message struct {
	// ID is the same each time the message is delivered.
	ID string
	// Execution is the one that published it.
	Execution string
	// Data is what was published.
	Data store.Object
}

// Publisher delivers messages to the world outside: a mail server, a broker. If it returns no error,
// they are done with. Otherwise all of them come again, but for those that [Delivered] tells of.
// Whoever must not get a message twice has to know it by its ID: after a crash it may come again too.
type Publisher func(ctx context.Context, messages []Message) error

// Publisher sets what delivers the messages for a target. In each process one call runs at a
// time, unless it takes more than a second, with all messages that wait. Those of one execution
// come in order, and each from one process at a time. Where a call fails, each execution's messages are delivered one by one, in
// calls beside each other; what fails then is tried again after a pause, and holds up only those
// that the same execution published later. Of the options of [Define], those mean nothing here that
// are about an execution's state; [WithConcurrency] bounds the executions whose messages are under
// way, 256 by default. Publisher panics if the target is empty or taken, or an option is wrong.
func (f *Fleet) Publisher(target string, publish Publisher, opts ...Option) {
	inherited := f.options
	inherited.maxAttempts = 300
	o, err := inherited.with(ofPublisher, opts)
	if target == "" || publish == nil {
		err = &store.InvalidError{Field: "Publisher", Reason: "has no target or no function"}
	}
	must("publisher "+target, err)
	preset(&o.concurrency, 256)
	f.define(&definition{name: record.PublisherPrefix + target, options: o, publish: publish})
}

// outlet gathers the messages for a target behind the call that is under way.
type outlet struct {
	publish Publisher
	timeout time.Duration // of a call

	mu      sync.Mutex
	call    int  // the number of the last one
	busy    bool // that is under way, and has not taken long yet
	waiting []*parcel
}

// parcel is messages of one execution.
type parcel struct {
	messages []Message
	sent     int   // so many of them were delivered
	err      error // why the next one was not, in the call that was for all
	only     bool  // nothing else was in that call
	settled  bool
	wake     chan struct{} // it is settled, or its turn to call
}

// deliver returns how many of an execution's messages were delivered, in their order, and why
// the next one was not. What has failed before travels by itself.
func (o *outlet) deliver(ctx context.Context, messages []Message, failed bool) (sent int, err error) {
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
		n, err := delivery(1, safely(func() error { return o.send(ctx, messages[sent:sent+1]) }))
		if err != nil {
			return sent, err
		}
		sent += n
	}
	return sent, nil
}

// together delivers messages in one call with those of others. Of those who wait, the first one
// calls for all.
func (o *outlet) together(ctx context.Context, messages []Message) *parcel {
	p := &parcel{messages: messages, wake: make(chan struct{}, 1)}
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
func (o *outlet) callFor(ctx context.Context, batch []*parcel, call int) {
	slow := time.AfterFunc(slowCall, func() {
		o.mu.Lock()
		defer o.mu.Unlock()
		o.pass(call)
	})
	var all []Message
	for _, p := range batch {
		all = append(all, p.messages...)
	}
	err := errExited
	defer func() {
		slow.Stop()
		o.mu.Lock()
		o.pass(call)
		n, err := delivery(len(all), err)
		for _, p := range batch {
			p.settled, p.sent, p.only = true, min(n, len(p.messages)), len(all) == 1
			if n -= p.sent; p.sent < len(p.messages) {
				p.err = err
			}
			ring(p.wake)
		}
	}()
	err = safely(func() error { return o.send(ctx, all) })
}

// send calls the publisher.
func (o *outlet) send(ctx context.Context, messages []Message) error {
	ctx, stop := context.WithTimeoutCause(ctx, o.timeout, ErrTimeout)
	defer stop()
	err := o.publish(ctx, messages)
	if cause := context.Cause(ctx); err != nil && cause != nil && !errors.Is(err, cause) {
		err = fmt.Errorf("%w: %w", cause, err)
	}
	return err
}

// delivery returns how many of so many messages a publisher has delivered, and why not all.
func delivery(all int, err error) (int, error) {
	var part delivered
	switch {
	case err == nil:
		return all, nil
	case !errors.As(err, &part) || part.n <= 0:
		return 0, err
	case part.n >= all:
		return all, nil
	}
	return part.n, err
}

// slowCall is how long a call may take before another one begins beside it.
const slowCall = time.Second

// pass lets the next one call, unless somebody has done so. It is called with the lock held.
func (o *outlet) pass(call int) {
	if o.call != call || !o.busy {
		return
	}
	o.busy = false
	if len(o.waiting) > 0 {
		ring(o.waiting[0].wake)
	}
}

func ring(bell chan struct{}) {
	select {
	case bell <- struct{}{}:
	default:
	}
}
