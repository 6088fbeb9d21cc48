// Package runlog is the stored format of journals: a header in the execution's History, and one row of
// quorate_journal for each entry. Commits of the execution write both, so they always agree.
// The latest entries are buffered beside the header, since a row for each step would cost its commit another
// page. So a short journal has no rows. A trigger deletes the rows with their execution.
//
// Times are microseconds since 1970. The format of idempotency keys is here too, and must never change.
package runlog

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/store"
)

// Header is what a run stores in its execution.
type Header struct {
	// Start is the id of the event that began the run. After the run has continued as new, it is the previous
	// [KeyPrefix] without the slash.
	Start string `json:"start"`
	// Entries is the length of its journal. Rows beyond it are left from an earlier run with the same id.
	Entries int `json:"entries"`
	// Wake is when its timer is due, or 0.
	Wake int64 `json:"wake,omitempty"`
	// Stamp identifies the commit after which a process kept the run in memory.
	Stamp string `json:"stamp,omitempty"`
	// Awaits are the ids of children, if its function cannot go on before one of them has ended.
	Awaits []string `json:"awaits,omitempty"`
	// Mail tells how it stands with messages.
	Mail Mail `json:"mail,omitempty"`
	// JoinedUpTo is the highest number in the inbox when it ended. Starts up to there begin no other run.
	JoinedUpTo int64 `json:"joined_up_to,omitempty"`
	// Cancelled tells that it has got a request to cancel.
	Cancelled bool `json:"cancelled,omitempty"`
	// Failure is what its function returned. From then on the run only compensates.
	Failure *Error `json:"failure,omitempty"`
	// RetryFrom names the step from which a [record.RetryKind] event resumes the run after it has failed.
	// It is empty where that would be unsound: something was undone, or has acted on the failure.
	RetryFrom string `json:"retry_from,omitempty"`
	// RetryWithParent takes the place of RetryFrom in a child, which may go on only if its parent can.
	RetryWithParent string `json:"retry_with_parent,omitempty"`
	// Reopens has the places of the entries with which a retry goes on after the run has failed by a child. It is empty where that
	// would be unsound, as RetryFrom is. Releases up to 0.6 wrote neither this nor RetryWithParent.
	Reopens []int `json:"reopens,omitempty"`
	// Build identifies the program that has added all entries from the place BuildFrom on.
	Build     string `json:"build,omitempty"`
	BuildFrom int    `json:"build_from,omitempty"`
	// OrderFrom is the place from which entries have [Entry.Skips] and [Entry.After]. Release 0.3 wrote
	// neither those nor this.
	OrderFrom int `json:"order_from,omitempty"`
	// Labels stand for those that its function has set, by name, so that a replay does not write them again.
	Labels map[string]string `json:"labels,omitempty"`
	// Holding is the id of a message or question that the run has taken in, and whose turn has not ended. It outlasts
	// the journal, which tells the same until the run continues as new.
	Holding string `json:"holding,omitempty"`
	// HeldUntil is when the calls are due that wait for the run, or 0.
	HeldUntil int64 `json:"held_until,omitempty"`
	// Looked is when it last looked for the replies to its calls.
	Looked int64 `json:"looked,omitempty"`
	// Closed is when it was cancelled or failed, if it then had children or calls to wait for.
	Closed int64 `json:"closed,omitempty"`
	// AwaitsCalls tells that it has withdrawn its calls then, and compensates only after their replies.
	AwaitsCalls bool `json:"awaits_calls,omitempty"`
	// CancelledTwice tells that it was parked after a cancellation, and then got another.
	CancelledTwice bool `json:"cancelled_twice,omitempty"`
	// Omits are the effects that it leaves out once it is cancelled, since the database has refused some.
	Omits Effects `json:"omits,omitempty"`
	// Dispensable is what Omits becomes if the commit with this header is refused. It is not stored.
	Dispensable Effects `json:"-"`
	// LateBytes is the room that messages have taken in its journal since it failed.
	LateBytes int `json:"late_bytes,omitempty"`
	// LoggedUpTo is the place of the entry for which the function last paused, and LoggedAll tells that it has returned
	// since. Both are set only if the function uses flow.Run.Logger.
	LoggedUpTo int  `json:"logged_up_to,omitempty"`
	LoggedAll  bool `json:"logged_all,omitempty"`
	// Version is that of flow.WithVersion, or 0. It is stored beside the header.
	Version int `json:"-"`
	// IsLenient tells that a release up to 0.12 has begun the journal without a version, so that a replay may skip entries.
	IsLenient bool `json:"-"`
	// Position is written beside the header, and not read back.
	Position record.Position `json:"-"`
}

// ForgetFailure lets a failed run go on.
func (h *Header) ForgetFailure() {
	h.Failure, h.RetryFrom = nil, ""
	h.Closed, h.AwaitsCalls, h.LateBytes = 0, false, 0
	h.LoggedAll = false
}

// Effects selects entries of the kinds Exec and Publish.
type Effects string

// The selections.
const (
	NoEffects      Effects = ""
	ForwardEffects Effects = "forward" // those that the function comes to before it hears of the cancellation
	AllEffects     Effects = "all"
)

// Mail is a state of [Header.Mail].
type Mail string

// The states.
const (
	MailUnknown Mail = ""     // messages may be parked that came before its start
	MailNone    Mail = "none" // it has none to receive or to report
	MailKept    Mail = "kept" // its journal has some
)

// HeaderOf returns the header of an execution, if that is a workflow's run.
func HeaderOf(x *store.Execution) (h Header, found bool, err error) {
	if !record.IsRun(x) {
		return h, false, nil
	}
	if h, err = record.RunHeader[Header](x); err == nil && h.Entries < 1 {
		err = fmt.Errorf("it counts %d entries", h.Entries)
	}
	if err != nil {
		return h, true, &store.InvalidDataError{ID: x.ID, Reason: "the header of the journal: " + err.Error()}
	}
	version, err := record.RunVersion.Read(x)
	if err != nil {
		return h, true, &store.InvalidDataError{ID: x.ID, Reason: "the version of the run: " + err.Error()}
	}
	h.Version, h.IsLenient = record.VersionOfRun(version), version == 0
	return h, true, nil
}

// Kind is what an entry stands for.
type Kind string

// The kinds.
const (
	Input   Kind = "input"   // the first entry
	Message Kind = "message" // as it arrived; its value moves to the Receive that takes it
	Step    Kind = "step"
	Undo    Kind = "undo"
	Sleep   Kind = "sleep"
	Receive Kind = "receive"
	Child   Kind = "child"
	First   Kind = "first"  // its value is the winner's name
	Change  Kind = "change" // its value is true for the new code

	Call    Kind = "call"   // its value is the reply
	Answer  Kind = "answer" // its value is the input of the call that was accepted
	Exec    Kind = "exec"
	Publish Kind = "publish"

	// Fence is stored as two other kinds: see fence.go.
	Fence Kind = "fence"
)

// State is how an entry stands.
type State string

// The states.
const (
	Waiting   State = "waiting" // an Undo that is never needed stays so
	Running   State = "running"
	Parked    State = "parked" // a replay of the run's parked event tries it afresh
	Done      State = "done"
	Failed    State = "failed"
	Cancelled State = "cancelled"
)

// Entry is a row of the journal. Once it has ended, only a retry of the run changes it.
type Entry struct {
	// Place counts from 0, in the order in which entries began.
	Place int `json:"-"`
	// Name is unique in the run, except for messages: see [Name].
	Name  string `json:"name"`
	Kind  Kind   `json:"kind"`
	State State  `json:"state"`
	Began int64  `json:"began"`
	Ended int64  `json:"ended,omitempty"`
	// Due is the end of a sleep, a timeout or a backoff, or 0.
	Due int64 `json:"due,omitempty"`
	// Clock is what flow.Run.Now returned after the function received this outcome, or 0.
	Clock int64 `json:"clock,omitempty"`
	// Order numbers messages and the ends of children as they were stored, from 1. Release 0.3 left it out.
	Order int `json:"order,omitempty"`
	// Attempts counts those that have ended, and Forgiven those before an operator's last retry.
	Attempts int `json:"attempts,omitempty"`
	Forgiven int `json:"forgiven,omitempty"`
	// Child is the id of a child that has started, or of what was called, and Definition that of the latter.
	Child      string `json:"child,omitempty"`
	Definition string `json:"definition,omitempty"`
	// Event is the id of the event of a message, a call or an answer.
	Event string `json:"event,omitempty"`
	// Skips is the place of the latest entry that the function had not come to when it added this one, or 0.
	Skips int `json:"skips,omitempty"`
	// After is the place of the entry that the function came to just before a marker. Missed tells that code
	// without the marker has added entries since code with it last looked.
	After  int  `json:"after,omitempty"`
	Missed bool `json:"missed,omitempty"`
	// OtherWay has the unnumbered names of the steps that would have followed a marker with the other answer. Releases up to
	// 0.5 left it out.
	OtherWay []string `json:"other_way,omitempty"`
	// Key ends a step's idempotency key, if its name does not.
	Key string `json:"key,omitempty"`
	// Digest stands for a child's name and input.
	Digest string `json:"digest,omitempty"`
	// Fitted tells that a value from outside the run is typed, or had the fields of the type that first read it. Otherwise
	// Declared has the paths of that type's fields. Release 0.4 dropped those, and set Fitted unless the value looked renamed.
	Fitted   bool     `json:"fitted,omitempty"`
	Declared []string `json:"declared,omitempty"`
	// Final tells that an Undo also follows success.
	Final bool `json:"final,omitempty"`
	// Withdrawn tells that the function has cancelled it.
	Withdrawn bool `json:"withdrawn,omitempty"`
	// Settled tells of such a call that its reply has come since, or that its run has closed without withdrawing it.
	Settled bool `json:"settled,omitempty"`
	// IsCancelledChild tells of a child that has ended as cancelled. Its state is Failed, since Cancelled would tell the
	// function that its own run is. Releases up to 0.5 left it out.
	IsCancelledChild bool `json:"cancelled_child,omitempty"`
	// Cursors are those of a step that has not succeeded, by name.
	Cursors map[string]json.RawMessage `json:"cursors,omitempty"`
	// Error is the last one, even if a later attempt has succeeded.
	Error *Error          `json:"error,omitempty"`
	Value json.RawMessage `json:"value,omitempty"`
}

// Open reports whether the entry has not ended.
func (e *Entry) Open() bool { return e.State == Waiting || e.State == Running || e.State == Parked }

// IsUnanswered reports whether an entry is a call that may yet take effect, although its future may have been cancelled.
func (e *Entry) IsUnanswered() bool {
	wasSent := e.Kind == Call && e.Event != ""
	mayTakeEffect := e.State == Running || e.Withdrawn && !e.Settled
	return wasSent && mayTakeEffect
}

// KeySuffix returns what follows [KeyPrefix] in the idempotency key of a step.
func (e *Entry) KeySuffix() string { return cmp.Or(e.Key, e.Name) }

// encode returns the row. Each step is encoded twice, and package json would parse its value again.
func (e *Entry) encode() string {
	if e.Kind == Fence {
		return e.encodeFence()
	}
	b := jsontext.AppendQuoted(append(make([]byte, 0, 256), `{"name":`...), e.Name)
	text := func(member, value string) {
		if value != "" {
			b = jsontext.AppendQuoted(append(b, member...), value)
		}
	}
	number := func(member string, value int64) {
		if value != 0 {
			b = strconv.AppendInt(append(b, member...), value, 10)
		}
	}
	flag := func(member string, set bool) {
		if set {
			b = append(b, member...)
		}
	}
	texts := func(member string, values []string) {
		if len(values) > 0 {
			encoded, _ := json.Marshal(values) // texts always encode
			b = append(append(b, member...), encoded...)
		}
	}
	text(`,"kind":`, string(e.Kind))
	text(`,"state":`, string(e.State))
	number(`,"began":`, e.Began)
	number(`,"ended":`, e.Ended)
	number(`,"due":`, e.Due)
	number(`,"clock":`, e.Clock)
	number(`,"order":`, int64(e.Order))
	number(`,"attempts":`, int64(e.Attempts))
	number(`,"forgiven":`, int64(e.Forgiven))
	text(`,"child":`, e.Child)
	text(`,"definition":`, e.Definition)
	text(`,"event":`, e.Event)
	number(`,"skips":`, int64(e.Skips))
	number(`,"after":`, int64(e.After))
	text(`,"key":`, e.Key)
	text(`,"digest":`, e.Digest)
	flag(`,"missed":true`, e.Missed)
	flag(`,"fitted":true`, e.Fitted)
	flag(`,"final":true`, e.Final)
	flag(`,"withdrawn":true`, e.Withdrawn)
	flag(`,"settled":true`, e.Settled)
	flag(`,"cancelled_child":true`, e.IsCancelledChild)
	texts(`,"other_way":`, e.OtherWay)
	texts(`,"declared":`, e.Declared)
	if len(e.Cursors) > 0 {
		encoded, _ := json.Marshal(e.Cursors) // they are valid
		b = append(append(b, `,"cursors":`...), encoded...)
	}
	if e.Error != nil {
		encoded, _ := json.Marshal(e.Error) // texts always encode
		b = append(append(b, `,"error":`...), encoded...)
	}
	if len(e.Value) > 0 {
		b = append(b, `,"value":`...)
	}
	return string(b) + string(e.Value) + "}"
}

// Decode reads a row.
func Decode(place int, data string) (*Entry, error) {
	e := &Entry{Place: place}
	switch err := json.Unmarshal([]byte(data), e); {
	case err != nil:
		return nil, err
	case !slices.Contains([]Kind{Input, Message, Step, Undo, Sleep, Receive, Child, First, Change, Call, Answer, Exec, Publish}, e.Kind), (e.Kind == Input) != (place == 0):
		return nil, fmt.Errorf("unexpected kind %.50q", e.Kind)
	case !e.Open() && !slices.Contains([]State{Done, Failed, Cancelled}, e.State):
		return nil, fmt.Errorf("unknown state %.50q", e.State)
	case e.State == Failed && e.Error == nil:
		return nil, fmt.Errorf("%.200q has failed without an error", e.Name)
	case e.isStoredFence():
		return &Entry{Place: place, Name: e.Name, Kind: Fence, State: Done}, nil
	}
	return e, nil
}

// Name returns the name of the entry for the nth use of a name, from 1: "pay", "pay#2", "pay#undo",
// "pay#undo#2", "pay#change". A # of the application's is doubled, so no two names collide.
func Name(kind Kind, name string, nth int) string {
	name = strings.ReplaceAll(name, "#", "##")
	if kind == Undo || kind == Change {
		name += "#" + string(kind)
	}
	if nth > 1 {
		name += "#" + strconv.Itoa(nth)
	}
	return name
}

// BaseName returns an entry's name without the number of its use, so that the rounds of a loop are one step.
func BaseName(name string) string {
	marked := strings.TrimRight(name, "0123456789")
	if marks := len(marked) - len(strings.TrimRight(marked, "#")); marked != name && marks%2 == 1 {
		return marked[:len(marked)-1]
	}
	return name
}

// KeyPrefix returns what the idempotency keys of a run begin with; an entry's name follows.
// Other services store these keys, so this must never change. It is the first 16 bytes of the SHA-256 of
// definition, id and start event's id, separated by NUL, in hexadecimal, and a slash. A child's id follows from its key.
func KeyPrefix(definition, id, start string) string {
	sum := sha256.Sum256([]byte(definition + "\x00" + id + "\x00" + start))
	return hex.EncodeToString(sum[:16]) + "/"
}
