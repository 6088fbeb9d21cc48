package handlers

import (
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/report/timeline"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// These limit what the timeline records for one event: the bytes of its data and of its error, and the number of
// effects.
const (
	maxTracedPayload = 4 << 10
	maxTracedError   = 500
	maxTracedEffects = 20
)

const (
	// maxTraceEntryBytes is the size of a timeline entry above which its batch ends.
	maxTraceEntryBytes = 32 << 10
	// effectOverheadBytes is the estimated size of a recorded effect, without its names and its id.
	effectOverheadBytes = 64
)

// tracer collects the timeline entry for one batch. Without WithTrace the tracer is nil, and the methods that the
// executor calls do nothing.
type tracer struct {
	withPayloads bool             // whether the events' data is recorded
	current      timeline.Event   // the event that is being handled
	handled      []timeline.Event // the events that the commit removes
	bytes        int              // the approximate size of the recorded data, errors and effects
}

// isFull reports whether the entry is so large that the batch should end. That keeps entries small without omitting
// events.
func (tr *tracer) isFull() bool { return tr != nil && tr.bytes > maxTraceEntryBytes }

// beginEvent starts to record e. The event counts as skipped until a step or a rejection is recorded for it.
func (tr *tracer) beginEvent(e *store.InboxEntry) {
	if tr != nil {
		tr.current = tracedEvent(e, tr.withPayloads)
		tr.current.Began = time.Now()
		tr.current.Skipped = true
	}
}

// recordEffects marks the current event as handled, and adds the stopped timers and the sends in c, the commit of its
// step. Wake events are the fleet's own, and are left out.
func (tr *tracer) recordEffects(c *store.Commit) {
	if tr == nil {
		return
	}
	tr.current.Skipped = false
	for _, name := range c.Stops {
		// Setting a timer also lists it in Stops. Report it as stopped only if it is not set again.
		isSetAgain := slices.ContainsFunc(c.Sends, func(s store.Send) bool { return s.Name == name })
		if !isSetAgain {
			tr.addEffect(timeline.Effect{Verb: timeline.Stopped, Name: name})
		}
	}
	for i := range c.Sends {
		if c.Sends[i].Event.Kind != record.WakeKind {
			tr.addEffect(effectOf(&c.Sends[i]))
		}
	}
}

// addEffect adds e to the current event, or only counts it if that event has maxTracedEffects already.
func (tr *tracer) addEffect(e timeline.Effect) {
	if len(tr.current.Effects) == maxTracedEffects {
		tr.current.OmittedEffects++
		return
	}
	tr.current.Effects = append(tr.current.Effects, e)
	tr.bytes += effectOverheadBytes + len(e.Name) + len(e.Definition) + len(e.ID)
}

// recordRejection records that the current event is a call that was rejected. A rejected call is removed without a
// step.
func (tr *tracer) recordRejection(r *process.Rejection) {
	if tr != nil {
		// beginEvent has marked the event as skipped, but a rejection counts as handling it.
		tr.current.Skipped = false
		tr.current.Rejection = tracedError(r.Code + ": " + r.Message)
	}
}

// endEvent completes the current event with its duration, and adds it to the entry. It is called only for an event that
// the commit removes.
func (tr *tracer) endEvent() {
	if tr != nil {
		e := tr.current
		e.Took = time.Since(e.Began)
		e.Began = e.Began.UTC()
		tr.handled = append(tr.handled, e)
		tr.bytes += len(e.Payload) + len(e.Error) + len(e.Rejection)
	}
}

// tracedEvent describes e for the timeline, with the error of its last failed attempt. If withPayload is true, it
// includes e's data, or only the size of that data if it is too large.
func tracedEvent(e *store.InboxEntry, withPayload bool) timeline.Event {
	// The row's error text may include a note of the fleet, which is not part of the error. For an exhausted event, the
	// timeline shows the error of its own handler, and not that of OnFailure.
	failure, _ := inboxrow.SplitNote(e.Error)
	if lifecycle.IsExhausted(e) {
		failure = e.ExhaustedBy
	}
	traced := timeline.Event{
		Kind:      e.Event.Kind,
		Key:       e.Event.ID,
		Due:       tracedDueTime(e),
		Failed:    e.Attempts,
		Replayed:  e.Replayed,
		OnFailure: lifecycle.IsExhausted(e),
	}
	if e.Attempts > 0 {
		traced.Error = tracedError(failure)
	}
	data := e.Event.Data.Raw()
	hasData := data != "{}"
	if withPayload && hasData {
		if len(data) > maxTracedPayload {
			traced.OmittedBytes = len(data)
		} else {
			traced.Payload = data
		}
	}
	return traced
}

// tracedDueTime returns when e was due, or the zero time if its row does not show that. A row's due time can also be a
// marker: times up to [inboxrow.DelegatedAt] mean that the row is urgent or delegated, for example.
func tracedDueTime(e *store.InboxEntry) time.Time {
	// A replay replaces the row's due time with a marker, as a delegation did in release 0.5. The time of creation can
	// stand in for the due time, but not for a timer, which was created long before it was due.
	rowHasDueTime := e.At.After(inboxrow.DelegatedAt)
	isTimer := strings.HasPrefix(e.Event.Kind, record.TimerPrefix)
	if isTimer && !rowHasDueTime {
		return time.Time{}
	}
	// Since is when the event was created or fell due, whichever is later.
	due := time.UnixMicro(record.RowOf(e).Since)
	isRealTime := due.After(inboxrow.DelegatedAt) && due.Before(record.LastDue)
	if !isRealTime {
		return time.Time{}
	}
	return due.UTC()
}

// tracedError shortens an error's text to what the timeline records.
func tracedError(text string) string {
	return errortext.Storable(errortext.FirstLine(text), maxTracedError)
}

// effectOf describes a send for the timeline: as a timer, a published message, the start of a child, or a plain send.
func effectOf(s *store.Send) timeline.Effect {
	_, hasParent := record.ParentIn(&s.Event)
	isTimer := s.Name != ""
	switch {
	case isTimer:
		return timeline.Effect{Verb: timeline.Scheduled, Name: s.Name, Due: s.At.UTC()}
	case s.DefinitionID == record.PublisherPrefix+s.Event.Kind:
		return timeline.Effect{Verb: timeline.Published, Name: s.Event.Kind}
	case hasParent && s.Event.Kind == record.StartKind:
		return timeline.Effect{Verb: timeline.Spawned, Definition: s.DefinitionID, ID: s.ExecutionID}
	}
	return timeline.Effect{Verb: timeline.Sent, Name: s.Event.Kind, Definition: s.DefinitionID, ID: s.ExecutionID, Due: record.DueAt(s.At).UTC()}
}

// addTraceToCommit adds the batch's timeline entry to its commit.
func (ex *Executor) addTraceToCommit() error {
	x := ex.batch.commit.Execution
	text, err := store.NewObject(timeline.Step{At: time.Now().UTC(), Handled: ex.batch.tracer.handled, Status: x.Status, Error: tracedError(x.Error)})
	ex.batch.commit.Trace = &text
	return err
}

// traceParking records in the timeline why e is parked, because a replay clears the error in e's row. It needs
// WithTrace, and a stored execution of this definition: nothing would ever delete the entry of an execution that was
// never stored. If the write fails, it only logs a warning, so that e is still parked.
func (ex *Executor) traceParking(e *store.InboxEntry, failure string) {
	isLoaded := ex.Stored != nil
	hasOwnRow := isLoaded && isStored(ex.Stored) && ex.def.Owns(ex.Stored)
	if !ex.def.Trace || !hasOwnRow {
		return
	}
	parked := tracedEvent(e, ex.def.Payloads)
	parked.Failed = e.Attempts + 1 // The row does not count the latest failure yet.
	parked.Error = tracedError(failure)
	text, err := store.NewObject(timeline.Step{At: time.Now().UTC(), Handled: []timeline.Event{}, Status: ex.Stored.Status, Parked: &parked})
	if err == nil {
		_, err = ex.store.AppendTrace(ex.ctx, ex.id, text).Await(ex.ctx)
	}
	if err != nil {
		ex.log.Warn("fleet: a parked event may be missing from the timeline", "definition", ex.def.Name, "execution", ex.id, "error", err)
	}
}
