package flow

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// Call calls a method of another execution: a handler, a job, a workflow or a [Question]. The call is sent once, with
// the run's next commit, and the run occupies no worker while it waits. The error is a [*StepError] that wraps an
// error of [fleet.Method.Call], such as a [*fleet.RejectedError].
//
// If a called job returns a [fleet.Permanent] error, or uses up the attempts that [fleet.WithMaxAttempts] has set, the
// job ends as failed and the run gets its error. The job is parked instead if it uses up the default attempts, if it
// cannot decode its input or encode its result, or if its [fleet.OnJobFailure] callback fails. The run waits for as long
// as a call is parked.
//
// Before a failed or cancelled run compensates, it withdraws (cancels) the calls that have no reply yet. A
// withdrawn call is dropped if it is queued, in backoff or parked, and is awaited if its handler is running. If the
// call started a run of another workflow, that run is cancelled, unless another sender also asked to start it. In
// that case it is awaited. A withdrawn call returns [ErrCancelled], or its reply if it succeeds anyway. Other work at
// the callee's id is not affected. To send a notice that must arrive in any case, use [fleet.SendTo] in a step.
//
// A lenient run (see [Check]) that fails or is cancelled lets some of its unanswered calls proceed. It
// cancels only the following calls, because a compensation might have to undo them:
//
//   - A call that was made after the run registered a compensation with [Run.Undo].
//   - A call whose Await could have been followed by an Undo or a [Run.Finally], had the run continued. To predict
//     this, the worker makes a dry run of the workflow function, in which unfinished steps return placeholder results.
//     If a stored step result makes the function fail, the dry run stops there too, and sees no later Await.
//   - Every call, if a parent or another run is waiting for this run. The exception is a fire-and-forget call,
//     meaning one that the worker predicts the function would neither await nor cancel if the run succeeded.
//
// If a run ends before one of its calls has been handled, the call is still handled, unless the run withdrew
// (cancelled) it. A run that succeeds withdraws no calls. If a run fails between Call and its next wait, the call is
// never sent.
//
// If the called execution is deleted or erased, the call fails with [fleet.ErrNoReply]. A deletion outside the fleet,
// for example with SQL, does not notify the calling run. The run then detects the lost call by polling, once the call
// is at least an hour old. The interval between polls doubles each time. To check immediately, call
// [fleet.Fleet.Resume] on the run.
func Call[In, Out any](r *Run, name string, method *fleet.Method[In, Out], id string, in In) *Future[Out] {
	r.requireID(runlog.Call, name, id)
	return request(r, runlog.Call, name, method, id, in)
}

// ErrTaken is the error of [SpawnAs] for an id that is in use.
var ErrTaken = record.ErrTaken

// SpawnAs is like [Spawn], but lets you choose the child's id, so that others can address the child and
// [fleet.Limit.By] can group it. If the id is in use, no child starts, the existing execution is not affected, and
// the error matches [ErrTaken]. The id of a finished execution can be used again by the same job, or by the same
// workflow if it has [fleet.WithReuse].
func SpawnAs[In, Out any](r *Run, name string, child *fleet.Method[In, Out], id string, in In) *Future[Out] {
	r.requireID(runlog.Child, name, id)
	return request(r, runlog.Child, name, child, id, in)
}

// requireID parks the run if id is not a valid execution id.
func (r *Run) requireID(kind runlog.Kind, name, id string) {
	// A dry run may have built the id from a zero value, and a cancelled run sends nothing to it.
	if r.enter() && !r.dry && !r.m.header.Cancelled {
		r.require(string(kind), name, r.m.turn.Calls.CheckID(id))
	}
}

// request declares a child or a call, and queues it unless it was already sent. id is "" for a child whose id is
// derived from its key.
func request[In, Out any](r *Run, kind runlog.Kind, name string, method *fleet.Method[In, Out], id string, in In) *Future[Out] {
	if method == nil {
		r.require(string(kind), name, errNoWorkflow)
		return &Future[Out]{r.detached(kind, name)}
	}
	to := hidden.Of(method)
	if kind == runlog.Child && to.Kind != fleet.Start {
		r.require("child", name, errors.New("the method starts neither a workflow nor a job"))
	}
	input, err := encode(in)
	var o *operation
	if err == nil {
		o = r.declareRequest(kind, name, requestDigest(name, id, input))
	} else {
		o, _ = r.declare(kind, name)
	}
	o.to = effects.Address{Definition: to.Definition, ID: id, Kind: to.Kind}
	_, expectsNothing := any((*Out)(nil)).(*struct{})
	o.mayAsk = to.IsQuestion() || !expectsNothing && to.Kind != fleet.Start
	// A request that was cancelled before it was sent still needs its input, because reopenLosers may send it later.
	if o.State == runlog.Waiting || o.State == runlog.Cancelled && o.Event == "" {
		o.input = turn.Input{JSON: input, Shape: record.ShapeOf(in)}
	}
	if o.State == runlog.Waiting {
		r.require("the input of "+string(kind), name, err)
		r.queue = append(r.queue, o)
	}
	return &Future[Out]{o}
}

// declareRequest is [Run.declare] for a child or call. It also compares digest with the stored digests, so that
// requests with the same name do not get each other's results.
func (r *Run) declareRequest(kind runlog.Kind, name, digest string) *operation {
	if r.isStrict() && r.enter() {
		r.requireOwnInput(kind, name, digest)
	}
	o, _ := r.declare(kind, name)
	if !r.isStrict() {
		r.checkInput(o, digest)
	}
	if r.dry || o.isDetached || o.Digest == digest {
		return o
	}
	if o.Digest != "" && r.m.isFromThisBuild(o.Entry) {
		r.m.turn.Worker.Warn("a replay gives a child another input than it was started with", fmt.Errorf("child %q: %s", o.Name, outsideSteps))
	}
	if o.State == runlog.Waiting {
		o.Digest, r.m.log.digests[digest] = digest, o.Entry
	}
	return o
}

// requestDigest returns the [runlog.Entry.Digest] of a child or call.
func requestDigest(name, id string, input json.RawMessage) string {
	label := name + "\x00"
	if id != "" {
		label += id + "\x00"
	}
	return strconv.FormatUint(digest(label, string(input), 8), 36)
}

// isRequest reports whether an entry is a child or a call.
func isRequest(e *runlog.Entry) bool { return e.Kind == runlog.Child || e.Kind == runlog.Call }

// sendRequest adds the start of a child, or a call, to the next commit.
func (m *machine) sendRequest(o *operation) error {
	key := m.keyPrefix + o.Name
	if o.Kind == runlog.Call {
		o.Definition, o.Child, o.Event = o.to.Definition, o.to.ID, m.turn.Calls.Call(key, o.to, o.input, o.mayAsk)
		m.log.calls[o.Event] = o.Entry
	} else if id, err := m.turn.Children.Spawn(key, o.to, o.input); errors.Is(err, ErrTaken) {
		m.turn.Worker.Warn("a child does not start, since its id is taken", fmt.Errorf("child %q: the run has one at %q", o.Name, o.to.ID))
		m.log.fail(o.Entry, runlog.NewError(err))
		return nil
	} else if err != nil {
		return err
	} else {
		o.Child, m.log.children[id] = id, o.Entry
	}
	m.log.set(o.Entry, runlog.Running)
	m.log.changedBytes, o.input, m.unsaved = m.log.changedBytes+len(o.input.JSON), turn.Input{}, true
	return nil
}

// takeReply ends the call to which an event replies, if that call is still unanswered.
func (m *machine) takeReply(e turn.Event) {
	if call := m.log.calls[record.RepliedCall(&e.Event)]; call != nil {
		m.endCall(call, replies.Sent(&e.Event))
		if !call.CancelledByFunction {
			call.Ended = arrival(e)
		}
	}
}

// endCall ends a call's entry with its reply. If the handler has succeeded without a value, the entry succeeds with an
// empty value, and Await turns that into errNoValue where the caller expects a value.
func (m *machine) endCall(call *runlog.Entry, r replies.Result) {
	// The function has cancelled the future, whose error is already recorded. Record only that the call can no longer
	// take effect.
	if call.CancelledByFunction {
		m.log.markCallSettled(call)
		return
	}
	var value json.RawMessage
	err := hidden.Of(m.fleet).DecodeReply(r, &value)
	call.Order = m.log.nextOrder()
	switch {
	case err == nil || hidden.Of(m.fleet).DecodeReply(r, new(struct{})) == nil:
		data, _ := store.ParseObject(r.Text) // DecodeReply has parsed it.
		call.Shape = replies.ShapeIn(data)
		m.log.succeed(call, value)
	case m.isClosing() && (errors.Is(err, fleet.ErrDiscarded) || errors.Is(err, ErrCancelled)):
		m.log.end(call, runlog.Cancelled)
	default:
		m.log.fail(call, runlog.NewError(err))
	}
}

var errNoValue = errors.New("the handler does not reply: it was not set with OnCall")

// A reply normally arrives as an event. But a process that dies just after it has dropped a call only stores the reply,
// and a call may be deleted. So a run also polls for replies, each time that a call's age has doubled.
const (
	// firstPoll is the age of a call at the first poll.
	firstPoll = time.Minute
	// auditFrom is the age from which a poll also checks whether a call is lost. That check searches the backlog.
	auditFrom = time.Hour
)

// nextPoll returns when the run next polls for replies, or 0 if it has no reason to.
func (m *machine) nextPoll() (at int64) {
	for _, call := range m.log.calls {
		if call.Open() {
			at = earlier(at, max(call.Began+firstPoll.Microseconds(), 2*m.header.Looked-call.Began))
		}
	}
	return earlier(at, m.nextCheck())
}

// pollReplies ends the calls that have a stored reply, or will never get one. If thorough is true, as after an
// operator's Resume, it polls even if no poll is due, and checks for lost calls whatever their age.
func (m *machine) pollReplies(thorough bool) error {
	now := time.Now().UnixMicro()
	if next := m.nextPoll(); next == 0 || next > now && !thorough {
		return nil
	}
	m.header.Looked = now
	calls := m.awaitedCalls()
	if m.header.Closed != 0 {
		thorough = true
		if err := m.turn.Calls.DiscardUnserved(calls); err != nil {
			return err
		}
	}
	if len(calls) == 0 {
		return nil
	}
	results, err := m.turn.Calls.LookUp(calls, thorough || now-calls[0].Began >= auditFrom.Microseconds())
	if err != nil {
		return err
	}
	// A reply that is sent as an event is not stored, so its call seems lost while that event waits behind the turn's
	// own. Take all waiting events before treating any call as lost.
	for all := !slices.ContainsFunc(results, func(r replies.Result) bool { return r.State == replies.Lost }); !all; {
		var events []turn.Event
		if events, all, err = m.turn.Inbox.Later(turn.Search); err != nil {
			return err
		} else if err := m.take(events); err != nil {
			return err
		}
	}
	for i, r := range results {
		if err := m.applyPollResult(calls[i], r); err != nil {
			return err
		}
	}
	return nil
}

// applyPollResult ends a call that a poll has found answered or lost, and warns of a call that is parked.
func (m *machine) applyPollResult(call *runlog.Entry, r replies.Result) error {
	switch {
	case !call.IsUnanswered(): // the reply has arrived since the poll
	case r.State == replies.Answered, r.State == replies.Lost:
		m.endCall(call, r)
		return m.saveIfLarge()
	case r.State == replies.Parked:
		m.turn.Worker.Warn("a run waits for a call that is parked", fmt.Errorf("call %q of %q: %s", call.Name, call.Child, r.Text))
		if m.header.AwaitsCalls { // release 0.4 ignored withdrawals
			return m.turn.Calls.Withdraw(call)
		}
	}
	return nil
}
