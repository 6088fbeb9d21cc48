package main

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

var opCall = &op{"call", "event whose sender waits until it has taken effect, 20 for each new execution", 20, 0}

// callDriver makes calls on a fleet.
type callDriver struct {
	fleetDriver
	work *fleet.Method[event, int]
}

func openCalls(opts ...fleet.Option) openDriver {
	return func(_ context.Context, s *actor.Store, definition string, handle func(*eventState, event)) (driver, error) {
		f, err := fleet.New(s)
		if err != nil {
			return nil, err
		}
		work := fleet.OnCall(fleet.Define[eventState](f, definition), "work", func(_ context.Context, s *fleet.Step[eventState], e event) (int, error) {
			handle(&s.State, e)
			return s.State.Events, nil
		}, opts...)
		return callDriver{fleetDriver{f, definition}, work}, nil
	}
}

func (d callDriver) send(ctx context.Context, _ time.Time, e event) error {
	n, err := d.work.Call(ctx, e.To, e).Await(ctx)
	if err == nil && n != e.Nth+1 {
		return errors.New("a call has got another one's reply")
	}
	return err
}

// sendCommitDriver is the least that a call takes: the sender sends an event and commits it, without a
// read or a reply.
type sendCommitDriver struct {
	fleetDriver
	handle     func(*eventState, event)
	unwatch    func()
	sent       sync.Map // store.InboxEntry by execution
	executions sync.Map // *store.Execution by id, between its events
}

func openSendCommit(_ context.Context, s *actor.Store, definition string, handle func(*eventState, event)) (driver, error) {
	f, err := fleet.New(s)
	if err != nil {
		return nil, err
	}
	d := &sendCommitDriver{fleetDriver: fleetDriver{f, definition}, handle: handle}
	d.unwatch = s.WatchSends(func(sent []store.InboxEntry) {
		for _, e := range sent {
			d.sent.Store(e.ExecutionID, e)
		}
	})
	return d, nil
}

func (d *sendCommitDriver) run(ctx context.Context) error {
	defer d.unwatch()
	<-ctx.Done()
	return ctx.Err()
}

func (d *sendCommitDriver) send(ctx context.Context, due time.Time, e event) error {
	err := d.fleetDriver.send(ctx, due, e)
	if err != nil {
		return err
	}
	c := store.Commit{Execution: &store.Execution{ID: e.To, DefinitionID: d.definition, Status: store.StatusRunning}}
	if x, ok := d.executions.LoadAndDelete(e.To); ok {
		c.Execution = x.(*store.Execution)
	}
	var state eventState
	if err := c.Execution.Context.Decode(&state); err != nil {
		return err
	}
	d.handle(&state, e)
	if c.Execution.Context, err = store.NewObject(state); err != nil {
		return err
	}
	entry, _ := d.sent.LoadAndDelete(e.To)
	c.Take(new(entry.(store.InboxEntry)))
	done, err := d.Store().Commit(ctx, &c).Await(ctx)
	if err == nil && state.Events < opCall.events {
		d.executions.Store(e.To, done.Execution())
	}
	return err
}

func doesCalls(cfg *config, o *op) bool { return cfg.engine != "null" && o == opCall }
