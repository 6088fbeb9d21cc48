// Package handlers is the executor of definitions that have a state. It lets the events of an execution
// share a commit, asks package lifecycle what each one does, and carries that out.
//
// The steps that have finished are committed before a slow handler runs: see isQuick. When something goes wrong, this
// follows:
//
//   - If a handler fails, the steps before it are stored. Its event waits, with the attempt and the error in its row,
//     and the later events of the execution wait behind it.
//   - If it has failed on a state that somebody else has changed meanwhile, that does not count. It runs again on the
//     new state.
//   - If the store refuses a commit, say for its size, the events are handled again, fewer at a time. One that is
//     refused alone has failed.
//   - If the answer to a commit is lost and the store cannot find out the outcome, the rows of the inbox tell.
//   - After the last failure the row stays, marked as parked. With OnFailure it is marked as exhausted instead, and
//     its next attempt calls that handler. So timeouts, handover and the count of crashes need no second path.
package handlers

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/internal/sql/jobtally"
	"github.com/quorate/quorate/store"
)

// Definition is what a process knows of a kind of execution.
type Definition struct {
	lifecycle.Rules
	Policy          attempt.Policy // of events without a handler
	Priority        int
	Periodic        bool
	Trace, Payloads bool
	OwnTransaction  bool                // for each commit with SQL
	HasDirect       bool                // one of its handlers
	Handlers        map[string]*Handler // by the kind of event
	OnFailure       *Handler            // or nil
	AroundSteps     []invoke.Middleware // of a workflow
	Tally           *jobtally.Tally     // of a job; otherwise nil
	// WithoutParking lets a job that is given up end as failed. FailedJobsExpire tells that a retention removes those.
	WithoutParking, FailedJobsExpire bool

	failedAttempts failedAttempts
}

// Handler handles an event: it changes the step's execution and says what else shall happen.
type Handler struct {
	attempt.Policy
	Call       invoke.Func
	Middleware []invoke.Middleware
	// Alone tells that it writes while it runs, which should not rest on a state that is not stored.
	WritesWhileRunning atomic.Bool
	// Direct tells that it has no outside effects, and has not needed its event's row so far.
	Direct      atomic.Bool
	lastRunTime atomic.Int64 // how long it ran the last time, in nanoseconds; 0 before
}

// isQuick reports whether what was handled before may wait for this one to share its commit.
func (h *Handler) isQuick() bool {
	took := h.lastRunTime.Load()
	return took > 0 && took < int64(5*time.Millisecond) && !h.WritesWhileRunning.Load()
}

// handler returns the one for a kind of event, or nil.
func (d *Definition) handlerForKind(kind string) *Handler {
	h, _ := lifecycle.ForKind(d.Handlers, kind)
	return h
}

// handlerFor returns the handler whose turn it is for an event, or nil.
func (d *Definition) handlerForEvent(e *store.InboxEntry) *Handler {
	switch h := d.handlerForKind(e.Event.Kind); {
	case h == nil, !lifecycle.IsExhausted(e):
		return h
	case d.OnFailure == nil:
		return decliningOnFailure
	}
	return d.OnFailure
}

// ErrDeclined is returned by an OnFailure handler that leaves its event to be parked.
var ErrDeclined = errors.New("no OnFailure handler takes the event")

// declining stands in where a newer program has given up an event, and this one has no OnFailure.
var decliningOnFailure = &Handler{
	Policy: attempt.Policy{MaxAttempts: 1, Timeout: time.Minute},
	Call:   func(context.Context, *effects.Step) error { return ErrDeclined },
}
