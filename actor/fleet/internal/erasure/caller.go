package erasure

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// An erasure may cover the execution whose code has called the erasure, and removing that execution cancels the
// caller's context. So the caller is removed last: as long as the caller exists, its next attempt repeats the erasure
// after an error or a crash. Once the caller's removal has begun, nothing would repeat the erasure, so the remaining
// passes ignore the cancellation of the context.

// caller is the handler, job, step or publisher that has called the erasure.
type caller struct {
	*invoke.Call
	definition, id string
	stage          stage
}

// stage is the progress of an erasure in removing its own caller.
type stage int

const (
	callerUnaffected stage = iota // no scan has found the caller among the candidates
	callerSpared                  // the caller is a candidate, and is removed after the others
	callerRemoving                // the caller is being removed like any other candidate
)

// callerFrom returns the caller that runs with ctx, or nil if ctx does not belong to the application's code in a fleet.
func callerFrom(ctx context.Context) *caller {
	call := invoke.RunningCallOf(ctx)
	if call == nil {
		return nil
	}
	c := &caller{Call: call}
	c.definition, c.id = call.Execution()
	return c
}

var errInherited = &store.InvalidError{
	Field:  "prefix",
	Reason: `was inherited by the calling work, which would be erased before it has finished; enqueue that work with Under(""), or name the prefix with Under if it should erase itself`,
}

// checkCaller refuses to erase the running work of ctx by a prefix that its program has not named for it.
func (t Target) checkCaller(ctx context.Context) error {
	if t.Prefix && invoke.InHandler(ctx) && strings.HasPrefix(inheritedPrefix(invoke.CallOf(ctx)), t.Text) {
		return fault.BadValue(errInherited)
	}
	return nil
}

// inheritedPrefix returns the prefix that a call's execution has inherited, or "". A child is erased with its parent, so the
// parent decides for it.
func inheritedPrefix(call *invoke.Call) string {
	switch {
	case call.Tenant.Origin == record.Inherited:
		return call.Tenant.Prefix
	case call.Tenant.Prefix != "":
		return ""
	}
	_, id := call.Execution()
	prefix, _ := ids.Cut(cmp.Or(call.ParentID, id))
	return prefix
}

// spareIfCandidate postpones the caller's removal if the scan has found the caller. A direct call, whose event is not
// in the inbox, is then stopped with an error and comes again through the inbox. Without a stored event nothing would
// repeat the erasure, and the call's commit would recreate the erased id.
func (c *caller) spareIfCandidate(s *scan) error {
	if c == nil || c.stage != callerUnaffected {
		return nil
	}
	if s.byID[c.id] == nil && !s.Target.covers(c.id) {
		return nil
	}
	c.stage = callerSpared
	return c.RequireStoredEvent()
}

// isSpared reports whether id is the caller's, and must wait until the other candidates are removed.
func (c *caller) isSpared(id string) bool {
	return c != nil && c.stage == callerSpared && id == c.id
}

// isStopped reports whether the worker that runs the caller has cancelled the caller's context.
func (c *caller) isStopped() bool { return errors.Is(context.Cause(c.Ctx), fault.ErrStopped) }

// isAwaitedBy reports whether a wake event has already stopped the caller, and stays in the inbox only until the caller
// returns. The erasure must not wait for that event, since the caller is waiting for the erasure.
func (c *caller) isAwaitedBy(wake event) bool {
	if c == nil || c.stage != callerRemoving {
		return false
	}
	return wake.definition == c.definition && wake.ID == c.id && c.isStopped()
}

// runWithCallerLast runs the passes that spare the caller, and then those that remove it.
func (e *Erasure) runWithCallerLast(ctx context.Context) error {
	err := e.runPasses(ctx)
	if e.caller == nil || e.caller.NeededStoredEvent() {
		return err
	}
	detached := context.WithoutCancel(ctx)
	switch {
	case err == nil && e.caller.stage == callerUnaffected:
		return nil
	case err != nil && !e.hasLostCaller(detached):
		return err
	}
	e.caller.stage = callerRemoving
	return e.finishAlone(detached)
}

// contextOfReports returns the context for the reports that follow the passes. If the erasure has removed its own caller,
// the end of ctx does not mean that anybody has given up. Each report has a time limit of its own.
func (e *Erasure) contextOfReports(ctx context.Context) context.Context {
	if e.caller != nil && e.caller.stage == callerRemoving {
		return context.WithoutCancel(ctx)
	}
	return ctx
}

// finalRetryLimit is for how long the passes that remove the caller are repeated while the database fails.
const finalRetryLimit = time.Minute

// finishAlone runs the passes that remove the caller, and retries them while the database fails. No later attempt of
// the caller can be relied on, since even a request that failed may have removed the caller.
func (e *Erasure) finishAlone(ctx context.Context) error {
	pause, began := retry.Pauses(), time.Now()
	for {
		noted, err := e.readNotes(ctx) // a write of the notes may have been interrupted
		if err == nil {
			e.noted = noted
			err = e.runPasses(ctx)
		}
		isTransient := errors.Is(err, store.ErrUnavailable) || errors.Is(err, store.ErrOutcomeUnknown)
		if !isTransient || time.Since(began) > finalRetryLimit {
			return err
		}
		retry.Sleep(ctx, pause.NextBackOff())
	}
}

// hasLostCaller reports whether another erasure has removed the caller. Two erasures of the same customer may each
// remove the other's caller. Neither erasure would then be repeated, so each has to finish alone. Any other reason to
// stop a caller leaves the caller's execution or event in the database.
func (e *Erasure) hasLostCaller(ctx context.Context) bool {
	c := e.caller
	mayBeVictim := c.stage == callerSpared || e.Target.covers(c.id) || e.noted[c.id] != nil
	if !mayBeVictim || !c.isStopped() {
		return false
	}
	var itsEvent event
	itsEvent.Seq, itsEvent.ID = c.Event.Seq, c.id
	waits := false
	if err := e.visitEntries(ctx, []event{itsEvent}, func(*store.InboxEntry) { waits = true }); err != nil || waits {
		return false
	}
	rows, err := e.readRows(ctx, []string{c.id})
	return err == nil && len(rows) == 0
}
