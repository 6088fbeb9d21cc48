// Package handlers is the executor of jobs and of definitions with handlers. It turns the events of one execution into
// a commit. Package runs builds on it for workflows.
//
// A task takes this path:
//
//  1. [Executor.Load] reads the execution, unless it is cached.
//  2. [Executor.Handle] asks package lifecycle for a verdict on each event, and [Executor.ApplyVerdict] carries the
//     verdict out. For an ordinary event, [Executor.PerformStep] calls the handler, which records its new state and its
//     effects in an [effects.Step].
//  3. [Executor.AddStep] adds each successful step to the batch, so that several events share one commit. The batch
//     ends before a slow handler, so that finished steps do not wait for it.
//  4. [Executor.Submit] sends the commit, which also removes the events, and [Executor.Commit] waits for it.
//
// Failures are handled together with package attempt:
//
//   - If a handler fails, the steps before it are stored. Its event waits for a retry, with the number of attempts and
//     the error in its row. The later events of the execution wait behind it.
//   - If a handler fails on a state that somebody else has changed meanwhile, the failure does not count. The handler
//     runs again on the new state.
//   - If the store refuses a commit, for example because of its size, the events are handled again in smaller batches.
//     An event whose commit is refused on its own has failed.
//   - If the response to a commit is lost and the store cannot determine the outcome, the next task reads the inbox.
//     The events are gone if the commit was applied.
//   - After the last attempt, the event is parked. If the definition has OnFailure, the event is marked as exhausted
//     instead, and its next attempt calls OnFailure. Timeouts, handover and crash detection therefore work for
//     OnFailure as for any handler.
package handlers

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/internal/sql/jobtally"
	"github.com/quorate/quorate/store"
)

// Definition holds the handlers and the settings of one job, workflow or definition with handlers. All of its tasks in
// a process share it.
type Definition struct {
	lifecycle.Rules
	Policy          attempt.Policy // the retry policy for events that have no handler
	Priority        int
	Periodic        bool
	Trace, Payloads bool                // whether a timeline is recorded, and whether it includes the events' data
	OwnTransaction  bool                // each commit with SQL of the application gets its own transaction
	HasDirect       bool                // at least one handler accepts direct calls
	Handlers        map[string]*Handler // by the kind of event
	OnFailure       *Handler            // nil if the definition has none
	AroundSteps     []invoke.Middleware // the middleware around each step of a workflow
	Tally           *jobtally.Tally     // counts the attempts of a job; nil for other definitions
	// WithoutParking is true if a job ends as failed after its last attempt, instead of being parked.
	WithoutParking bool

	failedAttempts failedAttempts
}

// Handler is the application's function for one kind of event, with its settings and what the process has observed
// about it.
type Handler struct {
	attempt.Policy
	Call       invoke.Func
	Middleware []invoke.Middleware
	// WritesWhileRunning is true if the handler stores something before it returns, as checkpoints and workflow turns
	// do. Those writes must not be based on a state that is not stored yet, so the handler always starts a new batch.
	WritesWhileRunning atomic.Bool
	// Direct is true if calls may be handled before they are stored: see direct_calls.go. The application sets it for a
	// handler without outside effects. It is cleared once the handler turns out to need a stored event.
	Direct atomic.Bool
	// lastRunTime is the duration of the handler's latest call in nanoseconds, or 0 before its first call.
	lastRunTime atomic.Int64
}

// isQuick reports whether the handler may join a batch that already has events. Their results wait for it, so its
// latest call must have been short.
func (h *Handler) isQuick() bool {
	const quickRunTime = 5 * time.Millisecond
	took := time.Duration(h.lastRunTime.Load())
	hasRun := took > 0
	wasQuick := hasRun && took < quickRunTime
	return wasQuick && !h.WritesWhileRunning.Load()
}

// recordRunTime remembers how long the handler's latest call took. It adds a nanosecond, because a stored 0 means that
// the handler has never run.
func (h *Handler) recordRunTime(took time.Duration) { h.lastRunTime.Store(int64(took) + 1) }

// recordNeeds remembers what a call of the handler has turned out to need, so that later calls are prepared for it.
func (h *Handler) recordNeeds(call *invoke.Call) {
	// A checkpoint is stored while the handler runs, so from now on the handler starts a new batch.
	if call.HasCheckpoints() {
		h.WritesWhileRunning.Store(true)
	}
	// A direct call was stopped because the handler needs its event to be stored, so later calls go through the inbox.
	if call.NeededStoredEvent() {
		h.Direct.Store(false)
	}
}

// staysFinished reports whether the execution x has finished, and the event e does not restart it.
func (d *Definition) staysFinished(x *store.Execution, e *store.InboxEntry) bool {
	return x.Status.Finished() && !d.Restarts(x, e)
}

// hasCancelHandler reports whether a request to cancel calls a handler of the application, which cleans up.
func (d *Definition) hasCancelHandler() bool { return d.handlerForKind(record.CancelKind) != nil }

// handlerForKind returns the handler that is registered for a kind of event, or else the catch-all handler, or nil.
func (d *Definition) handlerForKind(kind string) *Handler {
	h, _ := lifecycle.ForKind(d.Handlers, kind)
	return h
}

// handlerForEvent returns the handler that e's next attempt calls. That is OnFailure if e has used up its attempts. It
// returns nil if the definition has no handler for e's kind.
func (d *Definition) handlerForEvent(e *store.InboxEntry) *Handler {
	h := d.handlerForKind(e.Event.Kind)
	switch {
	case h == nil:
		return nil
	case !lifecycle.IsExhausted(e):
		return h
	case d.OnFailure == nil:
		return decliningOnFailure
	}
	return d.OnFailure
}

// ErrDeclined is returned by an OnFailure handler that does not handle its event. The event is then parked.
var ErrDeclined = errors.New("no OnFailure handler takes the event")

// decliningOnFailure replaces OnFailure in a definition that has none. Such a definition can still meet an exhausted
// event, for example one that a newer program with OnFailure has marked.
var decliningOnFailure = &Handler{
	Policy: attempt.Policy{MaxAttempts: 1, Timeout: time.Minute},
	Call:   func(context.Context, *effects.Step) error { return ErrDeclined },
}
