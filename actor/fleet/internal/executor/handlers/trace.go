package handlers

import (
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/report/timeline"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// What a trace keeps of one event.
const (
	maxTracedPayload = 4 << 10
	maxTracedError   = 500
	maxTracedEffects = 20
)

// tracer collects the step of one batch. It is nil without WithTrace.
type tracer struct {
	payloads bool
	current  timeline.Event
	handled  []timeline.Event
	bytes    int // of payloads, errors and effects, roughly
}

// isFull ends a batch, which keeps steps small without dropping anything.
func (tr *tracer) isFull() bool { return tr != nil && tr.bytes > 32<<10 }

func (tr *tracer) beginEvent(e *store.InboxEntry) {
	if tr != nil {
		tr.current = tracedEvent(e, tr.payloads)
		tr.current.Began, tr.current.Skipped = time.Now(), true
	}
}

// add records what a step of the current event has asked for.
func (tr *tracer) recordEffects(c *store.Commit) {
	if tr == nil {
		return
	}
	tr.current.Skipped = false
	for _, name := range c.Stops {
		// Setting a timer stops it first.
		if !slices.ContainsFunc(c.Sends, func(s store.Send) bool { return s.Name == name }) {
			tr.addEffect(timeline.Effect{Verb: timeline.Stopped, Name: name})
		}
	}
	for i := range c.Sends {
		if c.Sends[i].Event.Kind != record.WakeKind {
			tr.addEffect(effectOf(&c.Sends[i]))
		}
	}
}

func (tr *tracer) addEffect(e timeline.Effect) {
	if len(tr.current.Effects) == maxTracedEffects {
		tr.current.OmittedEffects++
		return
	}
	tr.current.Effects = append(tr.current.Effects, e)
	tr.bytes += 64 + len(e.Name) + len(e.Definition) + len(e.ID)
}

// rejected records a rejection, which takes a call without a step.
func (tr *tracer) recordRejection(r *process.Rejection) {
	if tr != nil {
		tr.current.Skipped, tr.current.Rejection = false, tracedError(r.Code+": "+r.Message)
	}
}

// end keeps the current event, which the commit will take.
func (tr *tracer) endEvent() {
	if tr != nil {
		e := tr.current
		e.Took, e.Began = time.Since(e.Began), e.Began.UTC()
		tr.handled = append(tr.handled, e)
		tr.bytes += len(e.Payload) + len(e.Error) + len(e.Rejection)
	}
}

func tracedEvent(e *store.InboxEntry, withPayload bool) timeline.Event {
	failure, _ := inboxrow.SplitNote(e.Error)
	if lifecycle.IsExhausted(e) {
		failure = e.ExhaustedBy
	}
	traced := timeline.Event{Kind: e.Event.Kind, Key: e.Event.ID, Failed: e.Attempts, Replayed: e.Replayed, OnFailure: lifecycle.IsExhausted(e)}
	if e.Attempts > 0 {
		traced.Error = tracedError(failure)
	}
	// A replay, or a delegation by release 0.5, overwrites the due time, and a timer was created long before that.
	isDueTimeLost := !e.At.After(inboxrow.DelegatedAt) && strings.HasPrefix(e.Event.Kind, record.TimerPrefix)
	if due := time.UnixMicro(feed.RowOf(e).Since); !isDueTimeLost && due.After(inboxrow.DelegatedAt) && due.Before(record.LastDue) {
		traced.Due = due.UTC()
	}
	switch data := e.Event.Data.Raw(); {
	case !withPayload || data == "{}":
	case len(data) > maxTracedPayload:
		traced.OmittedBytes = len(data)
	default:
		traced.Payload = data
	}
	return traced
}

func tracedError(text string) string {
	return errortext.Storable(errortext.FirstLine(text), maxTracedError)
}

func effectOf(s *store.Send) timeline.Effect {
	switch _, isChild := record.ParentIn(&s.Event); {
	case s.Name != "":
		return timeline.Effect{Verb: timeline.Scheduled, Name: s.Name, Due: s.At.UTC()}
	case s.DefinitionID == record.PublisherPrefix+s.Event.Kind:
		return timeline.Effect{Verb: timeline.Published, Name: s.Event.Kind}
	case isChild && s.Event.Kind == record.StartKind:
		return timeline.Effect{Verb: timeline.Spawned, Definition: s.DefinitionID, ID: s.ExecutionID}
	}
	return timeline.Effect{Verb: timeline.Sent, Name: s.Event.Kind, Definition: s.DefinitionID, ID: s.ExecutionID, Due: record.DueAt(s.At).UTC()}
}

// trace adds a step to what a batch stores.
func (ex *Executor) addTraceToCommit() error {
	x := ex.batch.commit.Execution
	text, err := store.NewObject(timeline.Step{At: time.Now().UTC(), Handled: ex.batch.tracer.handled, Status: x.Status, Error: tracedError(x.Error)})
	ex.batch.commit.Trace = &text
	return err
}

// traceParking records why an event is parked, since a replay forgets that. An execution that was never
// stored gets no step, because nothing would delete it.
func (ex *Executor) traceParking(e *store.InboxEntry, failure string) {
	isStored := ex.Stored != nil && ex.Stored.Version > 0 && ex.Stored.DefinitionID == ex.def.Name
	if !ex.def.Trace || !isStored {
		return
	}
	parked := tracedEvent(e, ex.def.Payloads)
	parked.Failed, parked.Error = e.Attempts+1, tracedError(failure)
	text, err := store.NewObject(timeline.Step{At: time.Now().UTC(), Handled: []timeline.Event{}, Status: ex.Stored.Status, Parked: &parked})
	if err == nil {
		_, err = ex.store.AppendTrace(ex.ctx, ex.id, text).Await(ex.ctx)
	}
	if err != nil {
		ex.log.Warn("fleet: a parked event may be missing from the timeline", "definition", ex.def.Name, "execution", ex.id, "error", err)
	}
}
