// Package publishing is the executor of publishers.
//
// A published message is an event for an execution that has no state: the target is its
// definition, and whoever published it gives it its id. So messages have what events have:
// an owner, their order, pauses after failures, and a place where they are parked.
//
// They need no relay of their own, and stay when their execution is removed. The table outbox is only for programs
// that use the store alone.
package publishing

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/store"
)

// message is fleet.Message.
type message interface {
	~struct {
		ID, Execution string
		Data          store.Object
	}
}

// Define returns what makes the executors of a publisher.
func Define[M message](target string, policy attempt.Policy, publish func(context.Context, []M) error) func(*invoke.Task) attempt.Executor {
	o := &outlet[M]{target: target, policy: policy, publish: publish}
	return func(task *invoke.Task) attempt.Executor { return &relay[M]{task: task, outlet: o} }
}

// relay is the [attempt.Executor] of one task.
type relay[M message] struct {
	task      *invoke.Task
	outlet    *outlet[M]
	delivered []*store.InboxEntry
}

func (*relay[M]) Load(bool) error                                     { return nil }
func (*relay[M]) Submit()                                             {}
func (*relay[M]) Cache() sched.Cache                                  { return sched.Cache{} }
func (*relay[M]) Declines(*store.InboxEntry, bool) bool               { return false }
func (*relay[M]) IsStateCurrent() (bool, error)                       { return true, nil }
func (*relay[M]) CancelIfEnded() error                                { return nil }
func (*relay[M]) BeforePark(*store.InboxEntry, attempt.Failure) error { return nil }

func (t *relay[M]) Running() (*store.InboxEntry, string) { return t.task.Running() }

func (t *relay[M]) Classify(_ *store.InboxEntry, err error) attempt.Failure {
	return fault.Explain(err, t.outlet.policy)
}

func (t *relay[M]) Handle(events []*store.InboxEntry) attempt.Outcome {
	switch first := events[0]; {
	case first.Err != nil:
		return attempt.Outcome{Err: fault.Permanent(first.Err)}
	case first.Event.Kind == record.WakeKind:
		t.delivered = events[:1]
		return attempt.Outcome{Handled: 1}
	}
	if bad := slices.IndexFunc(events, func(e *store.InboxEntry) bool { return e.Err != nil || e.Event.Kind == record.WakeKind }); bad > 0 {
		events = events[:bad]
	}
	messages := make([]M, len(events))
	for i, e := range events {
		messages[i] = M{ID: e.Event.ID, Execution: t.task.ID, Data: e.Event.Data}
	}
	// Each call has its own timeout. This one is for a publisher that ignores it.
	const year = 365 * 24 * time.Hour
	c := t.task.Start(t.outlet.target, max(t.outlet.policy.Timeout, slowCall+time.Duration(len(events)+2)*min(t.outlet.policy.Timeout, year)), events[0], record.Carried{})
	sent, err := t.outlet.deliver(c.Delivery(), messages, events[0].Attempts > 0 || events[0].Crashes > 0)
	err = c.End(err)
	if sent == len(events) {
		err = nil
	}
	t.delivered = events[:sent]
	return attempt.Outcome{Handled: sent, Err: err}
}

// Persist makes the executor an [attempt.Persister].
func (t *relay[M]) Persist(write func() error) error { return t.task.Persist(write) }

func (t *relay[M]) Commit() (_, _ []string, err error) {
	err = t.Persist(func() error {
		_, err := t.task.Process.Store.DropEntries(t.task.Ctx, t.delivered...).Await(t.task.Ctx)
		return err
	})
	if err != nil {
		err = fault.Unreachable(fmt.Errorf("messages that were delivered may come again: %w", err))
	}
	return nil, nil, err
}
