package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

// driver hands events to a handler: those of an execution in order, and each event once. The
// first one creates the execution.
type driver interface {
	// send returns when the event is durable. due is zero for now.
	send(ctx context.Context, due time.Time, e event) error
	// run handles events until ctx ends.
	run(ctx context.Context) error
	// idle reports whether all events have taken effect.
	idle(ctx context.Context) (bool, error)
}

// openDriver makes the driver of a definition.
type openDriver func(ctx context.Context, s *actor.Store, definition string, handle func(*eventState, event)) (driver, error)

// eventTarget measures a driver.
type eventTarget struct {
	*connection
	env  *environment
	open openDriver
}

func openEvents(open openDriver) func(context.Context, *environment) (target, error) {
	return func(ctx context.Context, env *environment) (target, error) {
		conn, err := env.connect(ctx, 0)
		return &eventTarget{connection: conn, env: env, open: open}, err
	}
}

func (t *eventTarget) verify(context.Context) error { return nil } // each round was

// round runs an op on executions of a definition of its own.
func (t *eventTarget) round(ctx context.Context, o *op, callers int) (r *round, err error) {
	definition := store.NewID()
	l := newLoad(t.env, o, callers)
	handling, err := t.open(ctx, t.store, definition, l.handle)
	if err != nil {
		return nil, err
	}
	l.driver = handling
	if o == opEventRemote {
		var senders *connection
		if senders, err = t.env.connect(ctx, 0); err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, senders.close(context.WithoutCancel(ctx))) }()
		if l.driver, err = t.open(ctx, senders.store, definition, l.handle); err != nil {
			return nil, err
		}
	}
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	running, stop := context.WithCancel(ctx)
	ended := make(chan struct{})
	r, err = l.measure(ctx, func() {
		go func() {
			defer close(ended)
			if err := handling.run(running); running.Err() == nil {
				fail(fmt.Errorf("events are not handled any more: %w", err))
			}
		}()
	})
	if cause := context.Cause(ctx); cause != nil {
		err = cause // of the others
	}
	stop()
	<-ended
	if err != nil {
		return nil, err
	}
	return r, l.verify(ctx, t.eng, definition)
}
