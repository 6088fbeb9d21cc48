// Package turn is the interface between package flow, which runs a workflow's function, and package runs, which stores
// what the function does. A turn is the handling of one event of a workflow run.
package turn

import (
	"context"
	"encoding/json"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/store"
)

// Cause is why a run gets a turn.
type Cause uint8

// The causes. The event of a turn that was cut short is delivered again, so a run may get the same event twice.
const (
	Started    Cause = iota // the run's start event
	Messaged                // a message
	ChildEnded              // the end of a child
	Woken                   // the run's timer
	Cancelled               // a request to cancel
	Resumed                 // an operator has resumed the run, which ends the backoff of its steps
	Disturbed               // some of the run's events were discarded
	Retried                 // a request to retry the failed run
	Asked                   // a question
	Replied                 // the reply to one of the run's calls
)

// Event is an event of a run. The fields after InboxEntry are set only for the event that causes the turn.
type Event struct {
	Cause Cause
	*store.InboxEntry
	// Header is the run's stored header. It counts no entries if the run is new.
	Header runlog.Header
	// Preceded is true if the run is new, and messages that arrived before its start may have been parked.
	Preceded bool
	// Parked is true if another event had parked the run, and this event resumes it.
	Parked bool
}

// Look says how hard [Inbox.Later] looks for events.
type Look uint8

// The values of Look, from the cheapest to the most thorough.
const (
	Glance Look = iota // use what the process knows, which normally costs no request unless there are events
	Ask                // also query the database, unless that means searching a backlog
	Search             // query the database, and search a backlog if necessary
)

// Turn is a run's access to the fleet during one turn. Its methods must be called on the [Handler]'s goroutine, unless
// their comments say otherwise.
type Turn struct {
	Journal   Journal
	Steps     Steps
	Questions Questions
	Calls     Calls
	Children  Children
	Inbox     Inbox
	Worker    Worker
}

// Journal reads and stores the run's header and journal entries.
type Journal interface {
	// Read returns the given number of entries from the start of the journal.
	Read(entries int) ([]*runlog.Entry, error)
	// Save commits the header and the changed entries now, with everything else that the turn has requested so far. The
	// turn's event stays in the inbox, so that the run is resumed after a crash.
	Save(h runlog.Header, changed []*runlog.Entry) error
	// Suspend prepares the turn's last commit, which removes the event, for a run that waits for another event. The
	// Handler must return Suspend's error.
	Suspend(h runlog.Header, changed []*runlog.Entry) error
	// Finish is like Suspend, but the commit ends the run.
	Finish(h runlog.Header, changed []*runlog.Entry, result Input) error
	// Continue is like Suspend, but entries replace the whole journal.
	Continue(h runlog.Header, entries []*runlog.Entry) error
	// Rescue stores only the outcomes of steps, after Save has failed with why, a conflict or a refusal. It stores the
	// outcomes in the failed commit and those in changed.
	//
	// mayFinish is true if the steps that are still running may finish: after a refusal, or while the run is suspended.
	// [Inbox.Cancelled] is closed when the suspension ends.
	Rescue(why error, changed []*runlog.Entry) (mayFinish bool)
	// Show sets the state that the next commit stores.
	Show(value Input) error
}

// Steps runs the code of steps, and collects the effects that the code requests.
type Steps interface {
	// Ask calls the function add, and puts the labels, statements and events that it requests into the next commit.
	// After an error it puts none of them there. The ids of the events are derived from key.
	Ask(key string, add func(*effects.Step)) error
	// Attempt prepares the nth attempt of the step name, with the idempotency key key.
	Attempt(name, key string, nth int) Attempt
	// Attach adds the effects of a successful attempt to the next commit, which also stores the step's outcome.
	Attach(step *runlog.Entry, asked Effects)
	// MayAttach reports whether a step's effects can share the next commit with the effects that it already has.
	MayAttach(asked *store.Commit) bool
	// HasSQLOfStep reports whether the next commit has statements of a step that must not share it with other
	// statements.
	HasSQLOfStep() bool
	// Hangs registers a step that ignores its timeout. If an operator gives up the hung steps, giveUp is called on a
	// new goroutine.
	Hangs(giveUp func())
	// Extend restarts the turn's timeout, so that it counts from the given time.
	Extend(from time.Time)
	// Retrying reports a failed attempt of a step that will be retried.
	Retrying(attempt int, err error)
}

// Questions replies to questions, which are the events that a run's function answers.
type Questions interface {
	// Answer replies to a question with the next commit.
	Answer(e Event, value Input) error
	// Reject replies to a question with the rejection why. The reply is stored by the commit that removes the question,
	// or that names it in [runlog.Header.EventInProgress]. If why is not a rejection, or nobody waits for a reply,
	// Reject returns an error that matches record.ErrRefused.
	Reject(e Event, why error) error
	// Hold postpones a question: the next commit sends it again, due at until. That commit must also remove the
	// original event.
	Hold(e Event, until time.Time)
	// Held finds the questions that this program has declared, and that are held beyond the time after. It passes them
	// in groups to the function each.
	Held(after time.Time, each func([]Event) error) error
}

// Calls makes the run's calls to other executions.
type Calls interface {
	// CheckID returns an error if id cannot be used for a call or a child.
	CheckID(id string) error
	// Call adds a call to the next commit, and returns the id of its event, which is derived from key. If mayAsk is
	// true, the call is marked as a question, so that a workflow does not mistake it for a message.
	Call(key string, to effects.Address, input Input, mayAsk bool) (id string)
	// LookUp reads the state of calls. It detects a lost call only if audit is true: see [replies.Find].
	LookUp(calls []*runlog.Entry, audit bool) ([]replies.Result, error)
	// Withdraw makes the next commit ask the callee to drop a call that has not begun. The call's reply shows whether
	// it was dropped.
	Withdraw(call *runlog.Entry) error
	// DiscardUnserved discards the given calls and the starts of the run's children, if they have not begun and their
	// definitions have no workers. The requests to withdraw and cancel them must already be stored.
	DiscardUnserved(calls []*runlog.Entry) error
	// ServesAnother reports whether the run has a parent, or a run waits for its result.
	ServesAnother() bool
}

// Children starts and cancels the run's children, and reports their ends.
type Children interface {
	// Spawn makes the next commit start a child. If to has no id, the id is derived from key. The errors are those of
	// [effects.Step.SpawnAs].
	Spawn(key string, to effects.Address, input Input) (id string, err error)
	// CancelChild and CancelChildren make the next commit ask one or all of the running children to end.
	CancelChild(id string)
	CancelChildren()
	// RunningChildren counts the children that have not ended, including those from before the run continued as new.
	RunningChildren() int
	// EndedChildren returns the end that the turn's event reports, and the ends whose events were discarded. It detects
	// the latter by comparing runningInJournal, the journal's count of running children, with the real count.
	EndedChildren(runningInJournal int) ([]ChildEnd, error)
	// EndedChild returns the end that an event from [Inbox.Later] reports, unless that end is already known.
	EndedChild(Event) ([]ChildEnd, error)
}

// Inbox gives access to the events that wait behind the turn's own event.
type Inbox interface {
	// Later returns the next messages, questions, replies and ends of children that wait behind the turn's event. It
	// returns each event once, and in order. isComplete is true if every such event that was stored before the call has
	// certainly been returned by now. With Search, an empty result is always complete.
	Later(Look) (events []Event, isComplete bool, err error)
	// Arrived says when to call Later again: when the channel delivers a value, or at the returned time unless that is
	// zero.
	Arrived() (<-chan struct{}, time.Time)
	// Early returns the next messages that were parked because they arrived before the run's start.
	Early() ([]Event, error)
	// Missed returns the messages that were parked as strays while the run was failed, in the order of their arrival.
	Missed(journal []*runlog.Entry) ([]Event, error)
	// Take makes the next commit remove an event that Later, Early, Missed or [Questions.Held] has returned.
	Take(Event)
	// Overtakes reports whether an earlier message of the same name is parked with record.ErrNoRoom.
	Overtakes(Event) (bool, error)
	// Return makes the next commit put a message from the journal back into the inbox.
	Return(message *runlog.Entry)
	// Stray disposes of a message that the run will never receive. It either logs the message as dropped, or returns it
	// to the inbox, where it is parked after the run's end.
	Stray(message *runlog.Entry) (returned bool)
	// Cancelled returns a channel that is closed when a request to cancel waits behind this turn, or when the run is
	// resumed after [Journal.Rescue] has found it suspended.
	Cancelled() <-chan struct{}
	// HasCancelRequest reports whether a request to cancel is waiting, which distinguishes those two cases.
	HasCancelRequest() bool
}

// Worker is the turn's access to the process that runs it.
type Worker interface {
	// Leaving reports whether this process should start no further step.
	Leaving() bool
	// Yield lets other tasks use the worker. None of the application's code may run until Resume. size is the number of
	// bytes that the run keeps in memory meanwhile.
	Yield(size int)
	// Resume waits for a worker. If it returns false, the turn has none, and must end without running more code.
	Resume() bool
	// Fork waits, on any goroutine, until the CPU has room for a parallel step. Call join when the step has returned. Fork
	// fails only if ctx has ended or the worker is leaving.
	Fork(ctx context.Context) (join func(), ok bool)
	// Life returns a context that ends when the fleet begins to stop.
	Life() context.Context
	// Warn logs a warning, unless the same text was logged recently for this workflow.
	Warn(text string, err error)
	// LeavesPath logs that the function went on to next without reaching skipped, a step in its journal. Repeated
	// reports are combined into one line.
	LeavesPath(skipped, next, cause string)
}

// Attempt calls do, a step's function, inside its middleware. It may be called on any goroutine. It returns the step's
// result, and a commit with the effects that the step has requested through its context, or nil if there are none.
type Attempt func(ctx context.Context, do func(ctx context.Context, key string) (json.RawMessage, error)) (json.RawMessage, *store.Commit, error)

// Effects holds the effects that a successful step has requested.
type Effects struct {
	Commit *store.Commit
	// Refused is called if the database refuses Commit, possibly after the turn has ended. It returns the step's entry,
	// changed to record the failure. If the run must be parked, it also returns the reason.
	Refused func(refusal error) (failed *runlog.Entry, parking error)
}

// Input is an encoded value with the shape of its type, such as the input of a child or call.
type Input struct {
	JSON  json.RawMessage
	Shape statejson.Shape // see [record.Payload]
}

// ChildEnd is a child's result or error.
type ChildEnd struct {
	ID    string
	Value json.RawMessage
	Shape statejson.Shape
	Error *runlog.Error
	// IsCancelled is true if Error only reports that the child was cancelled, and was not returned by the child.
	IsCancelled bool
}

// Handler takes one turn of a run. If its error wraps record.ErrOtherCode or record.ErrOtherVersion, the event is left
// to a program that fits the run. If it wraps record.ErrRefused, the run does not want the event.
type Handler func(ctx context.Context, t Turn, e Event) error

// Settings are the options that only workflows have.
type Settings struct {
	MaxSteps, MaxBytes int
	// Versions lists the versions that the code serves, or is nil. New runs get the first.
	Versions []int
	// Lenient is true if new runs of version 0 are lenient: see [runlog.Header.IsLenient]. Only tests set it.
	Lenient bool
	// Verify is true if the function is replayed at each step, as a check.
	Verify bool
	// SharedCommit is true for a single step that has flow.WithSharedCommit.
	SharedCommit bool
	// Unchecked is true if the limits were just set, and package fleet has not validated them yet.
	Unchecked bool
}

// Option returns a fleet.Option that changes the settings.
func Option[F ~func(O), O hidden.Holder[Settings]](change func(*Settings)) F {
	return func(o O) { change(hidden.Of[Settings](o)) }
}
