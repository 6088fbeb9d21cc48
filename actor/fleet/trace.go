package fleet

import (
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/feed"
	"github.com/quorate/quorate/internal/errortext"
	"github.com/quorate/quorate/internal/inboxrow"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/timeline"
	"github.com/quorate/quorate/store"
)

// WithTrace records the timeline of each execution: for each event its wait, duration, attempts and
// last error, and what it sent, scheduled and spawned. The web UI and "quorate show" draw it. It costs a
// row, called a step, for each commit and each parked event. [actor.Store.ReadTrace] returns the latest
// 200 steps, or as many as [store.WithTraceMax] says. For [Define].
func WithTrace() Option {
	return func(o *options) { o.at(ofDefinition, "WithTrace", true); o.trace = true }
}

// WithTracePayloads is [WithTrace] that also keeps the data of each event, or its size if that is
// above 4 KiB. For [Define].
func WithTracePayloads() Option {
	return func(o *options) { o.at(ofDefinition, "WithTracePayloads", true); o.trace, o.payloads = true, true }
}

// What a trace keeps of one event.
const (
	maxTracedPayload = 4 << 10
	maxTracedError   = 500
	maxTracedEffects = 20
)

// tracer collects the step of one fold. It is nil without WithTrace.
type tracer struct {
	payloads bool
	current  timeline.Event
	handled  []timeline.Event
	bytes    int // of payloads, errors and effects, roughly
}

func (t *task) newTracer() *tracer {
	if !t.q.trace {
		return nil
	}
	return &tracer{payloads: t.q.payloads}
}

// isFull ends a fold, which keeps steps small without dropping anything.
func (tr *tracer) isFull() bool { return tr != nil && tr.bytes > 32<<10 }

func (tr *tracer) begin(e *store.InboxEntry) {
	if tr != nil {
		tr.current = tracedEvent(e, tr.payloads)
		tr.current.Began, tr.current.Skipped = time.Now(), true
	}
}

// add records what a step of the current event has asked for.
func (tr *tracer) add(c *store.Commit) {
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

// answered records a rejection, which takes a call without a step.
func (tr *tracer) answered(err error) {
	if tr == nil {
		return
	}
	if rejected, ok := errors.AsType[*RejectedError](err); ok {
		tr.current.Skipped, tr.current.Rejection = false, tracedError(rejected.Code+": "+rejected.Message)
	}
}

// end keeps the current event, which the commit will take.
func (tr *tracer) end() {
	if tr != nil {
		e := tr.current
		e.Took, e.Began = time.Since(e.Began), e.Began.UTC()
		tr.handled = append(tr.handled, e)
		tr.bytes += len(e.Payload) + len(e.Error) + len(e.Rejection)
	}
}

func tracedEvent(e *store.InboxEntry, payload bool) timeline.Event {
	failure, _ := inboxrow.SplitNote(e.Error)
	if isExhausted(e) {
		failure = e.ExhaustedBy
	}
	traced := timeline.Event{Kind: e.Event.Kind, Key: e.Event.ID, Failed: e.Attempts, Replayed: e.Replayed, OnFailure: isExhausted(e)}
	if e.Attempts > 0 {
		traced.Error = tracedError(failure)
	}
	// A replay or a delegation overwrites the due time, and a timer was created long before that.
	lost := (e.Replayed || e.Passed) && strings.HasPrefix(e.Event.Kind, record.TimerPrefix)
	if due := time.UnixMicro(feed.RowOf(e).Since); !lost && due.After(inboxrow.DelegatedAt) && due.Before(record.LastDue) {
		traced.Due = due.UTC()
	}
	switch data := e.Event.Data.Raw(); {
	case !payload || data == "{}":
	case len(data) > maxTracedPayload:
		traced.OmittedBytes = len(data)
	default:
		traced.Payload = data
	}
	return traced
}

func tracedError(text string) string {
	return record.Storable(errortext.FirstLine(text), maxTracedError)
}

func effectOf(s *store.Send) timeline.Effect {
	switch _, isChild := record.ParentIn(&s.Event); {
	case s.Name != "":
		return timeline.Effect{Verb: timeline.Scheduled, Name: s.Name, Due: s.At.UTC()}
	case s.DefinitionID == record.PublisherPrefix+s.Event.Kind:
		return timeline.Effect{Verb: timeline.Published, Name: s.Event.Kind}
	case isChild && s.Event.Kind == Start:
		return timeline.Effect{Verb: timeline.Spawned, Definition: s.DefinitionID, ID: s.ExecutionID}
	}
	return timeline.Effect{Verb: timeline.Sent, Name: s.Event.Kind, Definition: s.DefinitionID, ID: s.ExecutionID, Due: record.DueAt(s.At).UTC()}
}

// trace adds a step to what a fold stores.
func (f *fold) trace() error {
	x := f.commit.Execution
	text, err := store.NewObject(timeline.Step{At: time.Now().UTC(), Handled: f.tracer.handled, Status: x.Status, Error: tracedError(x.Error)})
	f.commit.Trace = &text
	return err
}

// traceParking records why an event is parked, since a replay forgets that. An execution that was never
// stored gets no step, because nothing would delete it.
func (t *task) traceParking(e *store.InboxEntry, failure string) {
	if !t.q.trace || t.state == nil || t.state.Version == 0 || t.state.DefinitionID != t.q.name {
		return
	}
	parked := tracedEvent(e, t.q.payloads)
	parked.Failed, parked.Error = e.Attempts+1, tracedError(failure)
	text, err := store.NewObject(timeline.Step{At: time.Now().UTC(), Handled: []timeline.Event{}, Status: t.state.Status, Parked: &parked})
	if err == nil {
		_, err = t.r.store.AppendTrace(t.r.ctx, t.id, text).Await(t.r.ctx)
	}
	if err != nil {
		t.r.log.Warn("fleet: a parked event may be missing from the timeline", "definition", t.q.name, "execution", t.id, "error", err)
	}
}
