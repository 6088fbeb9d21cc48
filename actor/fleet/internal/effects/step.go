// Package effects builds the commit of one step: the events that it sends, its timers, children, replies
// and SQL, and what follows from the end of its execution. Handlers, runs and operators all use it.
// Methods that fleet.Step has too are described there.
package effects

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/rules/requestlog"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Step is a change of one execution.
type Step struct {
	ID     string // the id of the execution
	Event  store.Event
	Commit store.Commit // the new state and its side effects
	HasSQL bool         // Exec was called
	Err    error        // the first error of a method that cannot return one
	events int          // the number of events that were sent or published
	// chooser is [record.ChosenBy] for a step from [Step.Aside], which has no execution.
	choosingParent string

	// Priority is the priority of a workflow's run, which the events of its turn inherit.
	Priority record.Priority

	// RequestLog records the requests of the application's code while that code runs, and is otherwise nil.
	RequestLog *requestlog.Log
	Within     *requestlog.Memo // the Memo of the context through which the code makes its request, or nil

	Family  *Family          // the children before this step
	Changed []store.ChildRow // the children that this step has changed

	// The rest is zero outside of a definition's executor.
	Rules   *lifecycle.Rules
	Attempt int
	First   bool    // the execution has handled no event yet
	Memo    *string // the last state that had only fields that its type knows, as text
}

// New returns a step that changes x outside of any handler.
func New(ctx context.Context, s *store.Store, x *store.Execution) *Step {
	return &Step{ID: x.ID, Event: store.Event{ID: store.NewID()}, Commit: store.Commit{Execution: x}, Family: new(NewFamily(ctx, s, x))}
}

// Check records an error of a method that cannot return it. The first such error fails the step.
func (s *Step) Check(err error) {
	if err != nil {
		s.logRequest(requestlog.Request{Kind: requestlog.Failed, Err: err})
	}
	if s.Err == nil {
		s.Err = err
	}
}

// SendAt sends an event of the application.
func (s *Step) SendAt(at time.Time, definition, id, kind string, data any) {
	s.Check(fault.Permanent(cmp.Or(process.ErrIfOwn(id), process.ErrIfReserved(kind))))
	s.send(record.DueAt(at), "", definition, id, kind, data)
}

// SendUrgent sends one of the fleet's own events, which precedes all others.
func (s *Step) SendUrgent(definition, id, kind string) {
	s.send(inboxrow.UrgentAt, "", definition, id, kind, nil)
}

// WakeAfterCancel ends the backoff of the events that a request to cancel covers.
func (s *Step) WakeAfterCancel(request int64) {
	s.send(inboxrow.UrgentAt, "", s.Commit.Execution.DefinitionID, s.ID, record.WakeKind, record.Wake{CancelledUpTo: request})
}

func (s *Step) send(at time.Time, name, definition, id, kind string, data any) {
	s.ApplyRestored()
	e, err := s.newEvent(kind, data)
	if err != nil {
		return
	}
	if strings.HasPrefix(definition, record.PublisherPrefix) {
		s.Check(record.SetSendersParent(&e, s.chosenBy()))
	}
	if definition == "" || id == "" {
		s.Check(fault.Permanent(fmt.Errorf("an event of the kind %q is sent to nobody: its definition is %q, its id %q", kind, definition, id)))
	}
	s.passTenant(&e, id)
	s.addSend(store.Send{DefinitionID: definition, ExecutionID: id, Event: e, At: at, Name: name})
}

// passTenant passes the execution's tenant to the work that e starts at a chosen id.
func (s *Step) passTenant(e *store.Event, id string) {
	if x := s.Commit.Execution; x != nil && e.Kind == record.StartKind {
		record.SetTenant(e, record.TenantOf(x).ForChosenID(id))
	}
}

// addSend adds a send to the commit. A send with a name is a timer, and replaces the previous timer of that name.
func (s *Step) addSend(send store.Send) {
	kind := requestlog.Send
	if send.Name != "" {
		kind = requestlog.Timer
		s.stop(send.Name)
	}
	s.Commit.Sends = append(s.Commit.Sends, send)
	s.logRequest(requestlog.Request{Kind: kind, Name: send.Name, Event: requestlog.EventOf(send)})
}

// chosenBy returns the parent that has chosen the execution's id, or "".
func (s *Step) chosenBy() string {
	if s.Commit.Execution == nil {
		return s.choosingParent
	}
	return record.ChosenBy(s.Commit.Execution)
}

// newEvent returns an event whose id is derived from the handled event, so that a handler that runs again sends the
// same ids.
func (s *Step) newEvent(kind string, data any) (store.Event, error) {
	e := store.Event{Kind: kind, CreatedTime: time.Now().UTC()}
	payload, err := record.NewPayload(data)
	if err != nil {
		s.Check(fault.Permanent(fmt.Errorf("the data of an event of the kind %q: %w", kind, err)))
		return e, s.Err
	}
	payload.PutInto(&e)
	if span := record.SpanOf(&s.Event); span.Parent != "" {
		s.Check(record.SetSpan(&e, span))
	}
	record.SetValues(&e, record.ValuesOf(&s.Event))
	record.SetPriority(&e, s.Priority)
	e.ID = s.nextID()
	s.Check(s.Err) // the event is not sent after an earlier error, which the log has to record
	return e, s.Err
}

// nextID returns the id for the step's next event. It skips the ids of events that are saved in checkpoints.
func (s *Step) nextID() string {
	// A mended job has its original key. Its events need new ids, or their receivers would treat them as repetitions of
	// the events that were sent with the failure.
	key := s.Event.ID
	if mends := record.MendsOf(&s.Event); mends > 0 {
		key = fmt.Sprintf("%s/mend %d", key, mends)
	}
	for {
		s.events++
		sum := sha256.Sum256(fmt.Appendf(nil, "%s/%d", key, s.events))
		if id := hex.EncodeToString(sum[:16]); !s.RequestLog.IsReserved(id) {
			return id
		}
	}
}

// At sets a timer.
func (s *Step) At(name string, t time.Time) {
	if name == "" { // the store refuses to stop such a timer, which fails the step
		s.Stop(name)
	}
	s.send(cmp.Or(record.DueAt(t), time.Now()), name, s.Commit.Execution.DefinitionID, s.ID, record.TimerPrefix+name, nil)
}

// Postpone sets a timer that each further event sets again. If the timer's handler fails, those events do not wait for
// it.
func (s *Step) Postpone(name string, d time.Duration) {
	s.At(name, time.Now().Add(d))
	if s.Err == nil {
		s.Check(record.MarkReplaceable(&s.Commit.Sends[len(s.Commit.Sends)-1].Event))
	}
}

// Stop stops a timer.
func (s *Step) Stop(name string) {
	s.ApplyRestored()
	s.stop(name)
	s.logRequest(requestlog.Request{Kind: requestlog.Stop, Name: name})
}

func (s *Step) stop(name string) {
	record.Unschedule(s.Commit.Execution, name)
	s.Commit.Join(&store.Commit{Execution: s.Commit.Execution, Stops: []string{name}})
}

// Publish sends a message to a publisher.
func (s *Step) Publish(target string, data any) {
	s.Check(fault.Permanent(process.ErrIfReserved(target)))
	s.send(time.Time{}, "", record.PublisherPrefix+target, s.ID, target, data)
}

// Exec adds a statement of the application.
func (s *Step) Exec(sql string, args ...any) {
	st, traits := appsql.New(sql, args), s.Family.store.Engine().Traits()
	if _, err := st.Encode(&traits); err != nil {
		s.Check(fault.Permanent(err))
		return
	}
	s.HasSQL = true
	if s.RequestLog == nil {
		s.Commit.Exec(sql, st.Args...)
		return
	}
	s.ApplyRestored()
	s.logRequest(requestlog.Request{Kind: requestlog.Exec, SQL: sql, Args: st.Args}) // CompleteCommit adds it to the commit
}

// Result sets the result that the parent receives.
func (s *Step) Result(v any) {
	s.ApplyRestored()
	result, err := record.NewPayload(v)
	if err == nil {
		err = record.SetResult(s.Commit.Execution, result.Data)
	}
	if err != nil {
		s.Check(fault.Permanent(fmt.Errorf("the result: %w", err)))
		return
	}
	s.logRequest(requestlog.Request{Kind: requestlog.Result, Value: result.Data.Raw()})
}

// End finishes the execution. [Step.Ended] has to follow.
func (s *Step) End(status store.Status, outcome, reason string) {
	s.ApplyRestored()
	record.End(s.Commit.Execution, status, outcome, reason)
	s.logRequest(requestlog.Request{Kind: requestlog.End, Status: status, Value: outcome, Reason: reason})
}

// EndJob is End for a job whose function has succeeded. No checkpoint lets an attempt skip that, so it is not added to
// the log.
func (s *Step) EndJob() {
	s.ApplyRestored()
	record.End(s.Commit.Execution, store.StatusDone, record.Done, "")
}

// Abort cancels the execution without calling a handler. first is true if it has handled no event.
func (s *Step) Abort(outcome string, first bool) {
	if first {
		record.MarkNoState(s.Commit.Execution)
	}
	s.End(store.StatusCancelled, outcome, "")
}

// Ended adds the consequences of the execution's end: its parent and callers are notified, and if it was cancelled, its
// children are cancelled too.
func (s *Step) Ended() {
	if s.Commit.Execution.Status == store.StatusCancelled && s.Running() > 0 {
		s.CancelChildren()
	}
	s.TellParent()
	s.AnswerCallers()
}

// The rest is for code that reaches its step through a context.

// Aside returns a step that collects the labels, statements and events of one attempt of a workflow's step. It
// shares nothing with s, so another goroutine may use it. The ids of its events follow from key.
func (s *Step) Aside(key string) *Step {
	both := new(struct { // in one allocation
		step   Step
		family Family
	})
	both.family.store = s.Family.store
	both.step = Step{ID: s.ID, Event: store.Event{ID: key, Meta: s.Event.Meta}, Family: &both.family, choosingParent: s.chosenBy()}
	return &both.step
}

// Checked calls add, and returns the step's error. It checks for labels and events that the store would refuse, so that
// the code gets the error before it continues.
func (s *Step) Checked(add func(*Step)) error {
	s.ApplyRestored()
	c := &s.Commit
	labels, sends := len(c.Labels), len(c.Sends)
	add(s)
	sends = min(sends, len(c.Sends)) // another goroutine may have restored the stop of a timer meanwhile
	s.Check(fault.Permanent(hidden.Of(s.Family.store).Check(c.Labels[labels:], c.Sends[sends:])))
	return s.Err
}

// Label gives the execution a label.
func (s *Step) Label(name, value string) {
	s.ApplyRestored()
	s.Commit.Labels = append(s.Commit.Labels, store.Label{Name: name, Value: value})
	s.logRequest(requestlog.Request{Kind: requestlog.Label, Name: name, Value: value})
}

// Adopt adds to the commit a send that was prepared for sending outside of a commit, and gives its event an id from the
// step.
func (s *Step) Adopt(e store.Send) {
	e.Event.ID = s.nextID()
	if span := record.SpanOf(&s.Event); span.Parent != "" && record.TraceOf(&e.Event) == "" {
		s.Check(record.SetSpan(&e.Event, span))
	}
	s.addSend(e)
}
