// Package turn is what packages flow and runs know of each other. A turn is the
// handling of one event of a workflow's run.
package turn

import (
	"context"
	"encoding/json"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// Cause is why a run gets a turn.
type Cause uint8

// The causes.
const (
	Started    Cause = iota // also again, after the turn was cut short
	Messaged                // likewise
	ChildEnded              // likewise
	Woken                   // by its timer
	Cancelled
	Resumed   // by an operator, which ends backoffs
	Disturbed // some of its events were removed
	Retried   // after it had failed
	Asked     // a question, also again
	Replied   // to one of its calls, also again
)

// Event is the event of a turn, and the run as it is stored.
type Event struct {
	Cause Cause
	*store.InboxEntry
	// Header counts no entries if the run is new.
	Header runlog.Header
	// Preceded tells that messages may well have been parked before this start.
	Preceded bool
	// Parked tells that another event had parked the run, and this one lets it go on.
	Parked bool
}

// Look is how far [Inbox.Later] goes.
type Look uint8

// The looks.
const (
	Glance Look = iota // to what the process knows, which costs no request unless there are events
	Ask                // to the database, unless a backlog is in the way
	Search             // also through a backlog
)

// Turn is a run's access to the fleet. It is for the handler's goroutine.
type Turn struct {
	Journal   Journal
	Steps     Steps
	Questions Questions
	Calls     Calls
	Children  Children
	Inbox     Inbox
	Worker    Worker
}

// Journal reads and stores the run.
type Journal interface {
	// Read returns the first entries of the journal.
	Read(entries int) ([]*runlog.Entry, error)
	// Save commits the run, with the children that were spawned or cancelled. The event stays in the inbox,
	// so that it brings the run back after a crash.
	Save(h runlog.Header, changed []*runlog.Entry) error
	// Suspend and Finish prepare the commit that takes the event. The handler returns their error.
	Suspend(h runlog.Header, changed []*runlog.Entry) error
	Finish(h runlog.Header, changed []*runlog.Entry, result json.RawMessage) error
	// Continue is Suspend with a new journal.
	Continue(h runlog.Header, entries []*runlog.Entry) error
	// Rescue stores only the outcomes of steps, after a Save has met a conflict or a refusal: those of that commit, and those
	// among changed. Other steps may finish after a refusal, or while the run is suspended. [Inbox.Cancelled] is also closed when that ends.
	Rescue(why error, changed []*runlog.Entry) (mayFinish bool)
	// Show sets the state that the next commit stores.
	Show(value json.RawMessage) error
}

// Steps runs the code of steps, and collects what that asks for.
type Steps interface {
	// Ask adds labels, statements and events to the next commit, unless it returns an error. The ids of events follow from key.
	Ask(key string, add func(*effects.Step)) error
	// Attempt prepares the nth attempt of a step. Attach lets what it has asked for be stored with its outcome.
	Attempt(name, key string, nth int) Attempt
	Attach(step *runlog.Entry, asked Effects)
	// MayAttach reports whether what a step has asked for can share the next commit with what is in that already.
	MayAttach(asked *store.Commit) bool
	// HasSQLOfStep reports whether the next commit has statements of a step that no others may join.
	HasSQLOfStep() bool
	// Hangs has a function called, in a goroutine of its own, if an operator gives up the hung steps.
	Hangs(giveUp func())
	// Extend restarts the handler's timeout, from a time on.
	Extend(from time.Time)
	// Retrying tells operators of a step's failed attempt that is not its last.
	Retrying(attempt int, err error)
}

// Questions replies to the calls that the run gets.
type Questions interface {
	// Answer replies to a question with the next commit.
	Answer(e Event, value json.RawMessage) error
	// Reject lets the commit that takes a question, or names it in [runlog.Header.Holding], reply with a rejection. If why
	// is none, or nobody waits for a reply, it returns an error that matches record.ErrRefused.
	Reject(e Event, why error) error
	// Hold lets the next commit, which has to take a question, send it again.
	Hold(e Event, until time.Time)
	// Held passes the declared questions that are held beyond a time to a function, some at a time.
	Held(after time.Time, each func([]Event) error) error
}

// Calls makes the run's own calls.
type Calls interface {
	// CheckID returns why an id cannot be called or spawned.
	CheckID(id string) error
	// Call sends a call, whose id follows from key. LookUp reads how calls stand: see [replies.Find].
	// mayAsk tells that a workflow must not take it for a message.
	Call(key string, to effects.Address, input json.RawMessage, mayAsk bool) (id string)
	LookUp(calls []*runlog.Entry, audit bool) ([]replies.Result, error)
	// Withdraw lets the next commit ask a callee to drop a call that has not begun. The reply tells what became of it.
	Withdraw(call *runlog.Entry) error
	// DiscardUnserved ends the children and these calls where they have not begun, and no worker is there to do so.
	// The requests to cancel and withdraw them must be stored.
	DiscardUnserved(calls []*runlog.Entry) error
	// ServesAnother reports whether the run has a parent, or a run waits for its result.
	ServesAnother() bool
}

// Children starts and cancels the run's children, and tells of their ends.
type Children interface {
	// Spawn starts a child. If it has no id, that follows from key. The errors are those of [effects.Step.SpawnAs].
	Spawn(key string, to effects.Address, input json.RawMessage) (id string, err error)
	CancelChild(id string)
	CancelChildren()
	// RunningChildren counts those that have not ended, also of earlier rounds.
	RunningChildren() int
	// EndedChildren returns the end that the event reports, and any whose events were discarded.
	// open is how many children the journal takes for running.
	EndedChildren(open int) ([]ChildEnd, error)
	// EndedChild returns the end that an event of [Inbox.Later] reports, unless it is known.
	EndedChild(Event) ([]ChildEnd, error)
}

// Inbox has the events that wait behind the turn's own.
type Inbox interface {
	// Later returns the next messages, questions, replies and ends of children that wait behind the turn's event, each
	// once and in order. all tells that no other was stored before the call. With Search it is set unless there are events.
	Later(Look) (events []Event, all bool, err error)
	// Arrived tells when to call Later again: after a value on the channel, or at the time unless that is zero.
	Arrived() (<-chan struct{}, time.Time)
	// Early is Later for the messages that were parked before the run's start.
	Early() ([]Event, error)
	// Take lets the next [Journal.Save] remove such an event.
	Take(Event)
	// Overtakes reports whether an earlier message of the same name is parked with record.ErrNoRoom.
	Overtakes(Event) (bool, error)
	// Return lets the next commit put a message back into the inbox.
	Return(message *runlog.Entry)
	// Stray reports a message as dropped, or else returns it so that it is parked after the run's end.
	Stray(message *runlog.Entry) (returned bool)
	// Cancelled is closed when a request to cancel waits behind this turn.
	Cancelled() <-chan struct{}
	// HasCancelRequest tells that from the other reason for which Cancelled is closed: see [Journal.Rescue].
	HasCancelRequest() bool
}

// Worker is the process in which the turn is taken.
type Worker interface {
	// Leaving reports whether this process should start no further step.
	Leaving() bool
	// Yield tells that none of the application's code runs until Resume, so others may have the worker. size is what the
	// run keeps in memory. If Resume returns false, the turn has no worker, and must end without running more code.
	Yield(size int)
	Resume() bool
	// Fork waits, on any goroutine, until the CPU has room for a parallel step. Call join when the step has returned. Fork
	// fails only if ctx has ended or the worker is leaving.
	Fork(ctx context.Context) (join func(), ok bool)
	// Life ends when the fleet begins to stop.
	Life() context.Context
	Warn(text string, err error)
	// LeavesPath reports that the function goes on to next without reaching a stored step. The log gathers these reports.
	LeavesPath(skipped, next, cause string)
}

// Attempt calls a step's function within its middleware, on any goroutine. It returns the result, and what that has asked for
// through its context, or nil.
type Attempt func(ctx context.Context, do func(ctx context.Context, key string) (json.RawMessage, error)) (json.RawMessage, *store.Commit, error)

// Effects is what a step that has succeeded has asked for.
type Effects struct {
	Commit *store.Commit
	// Refused returns the step's entry after the database has refused that, and why the run is parked, if it is.
	// It may be called after the turn.
	Refused func(refusal error) (failed *runlog.Entry, parking error)
}

// ChildEnd is a child's result or error.
type ChildEnd struct {
	ID    string
	Value json.RawMessage
	Error *runlog.Error
	// IsCancelled tells that the error is not one of its own.
	IsCancelled bool
}

// Handler takes a turn. It wraps record.ErrOtherCode, ErrOtherVersion or ErrRefused to say what becomes of its event.
type Handler func(ctx context.Context, t Turn, e Event) error

// Settings are the options that only workflows have.
type Settings struct {
	MaxSteps, MaxBytes int
	// Versions are those that the code serves, or nil. New runs get the first.
	Versions []int
	// Verify replays the function at each step.
	Verify bool
	// SharedCommit is of one step.
	SharedCommit bool
	// Unchecked tells that the limits were just set, and package fleet has yet to check them.
	Unchecked bool
}

// Option returns a fleet.Option that changes the settings.
func Option[F ~func(O), O hidden.Holder[Settings]](change func(*Settings)) F {
	return func(o O) { change(hidden.Of[Settings](o)) }
}
