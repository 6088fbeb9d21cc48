// Package runlog is the stored format of journals: a header in the execution's History, and one row of quorate_journal
// for each entry. Commits of the execution write both, so they always agree. The latest entries are buffered next to
// the header, since a row for each step would cost its commit another page. A short journal therefore has no rows. A
// trigger deletes the rows with their execution.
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
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/store"
)

// Header is what a run stores in its execution.
type Header struct {
	// Start is the id of the event that began the run. After the run has continued as new, it is the previous
	// [KeyPrefix] without the slash.
	Start string `json:"start"`
	// Entries is the length of the journal. Rows beyond it are left from an earlier run with the same id.
	Entries int `json:"entries"`
	// Wake is when the run's timer is due, or 0.
	Wake int64 `json:"wake,omitempty"`
	// Stamp identifies the commit after which a process kept the run in memory.
	Stamp string `json:"stamp,omitempty"`
	// Awaits are the ids of children, if the function cannot continue until one of them has ended.
	Awaits []string `json:"awaits,omitempty"`
	// Mail says whether the run has messages.
	Mail Mail `json:"mail,omitempty"`
	// JoinedUpTo is the highest sequence number in the inbox when the run ended. Starts up to that number begin no new
	// run.
	JoinedUpTo int64 `json:"joined_up_to,omitempty"`
	// Cancelled is true if the run has received a request to cancel.
	Cancelled bool `json:"cancelled,omitempty"`
	// Failure is the error that the function returned. From then on the run only compensates.
	Failure *Error `json:"failure,omitempty"`
	// RetryFrom names the step from which a [record.RetryKind] event resumes the run after it has failed.
	// It is empty where that would be unsound: something was undone, or has acted on the failure.
	RetryFrom string `json:"retry_from,omitempty"`
	// RetryWithParent replaces RetryFrom in a child, which may continue only if its parent can.
	RetryWithParent string `json:"retry_with_parent,omitempty"`
	// Reopens has the indexes of the entries from which a retry continues after a child has made the run fail. Like
	// RetryFrom, it is empty where that would be unsound. Releases up to 0.6 wrote neither this nor RetryWithParent.
	Reopens []int `json:"reopens,omitempty"`
	// Build identifies the program that has added all entries from the index BuildFrom on.
	Build     string `json:"build,omitempty"`
	BuildFrom int    `json:"build_from,omitempty"`
	// OrderFrom is the index from which entries have [Entry.LastUnreached] and [Entry.After]. Release 0.3 wrote none of
	// these three fields.
	OrderFrom int `json:"order_from,omitempty"`
	// Labels represent the labels that the function has set, by name, so that a replay does not write them again.
	Labels map[string]string `json:"labels,omitempty"`
	// EventInProgress is the id of a message or question that the run has accepted, and whose turn has not ended. The
	// journal has the same information, but only until the run continues as new.
	EventInProgress string `json:"holding,omitempty"`
	// DeferredUntil is when the deferred calls that wait for the run are due, or 0.
	DeferredUntil int64 `json:"held_until,omitempty"`
	// Looked is when the run last polled for the replies to its calls.
	Looked int64 `json:"looked,omitempty"`
	// Closed is when the run was cancelled or failed, if it then had children or calls to wait for.
	Closed int64 `json:"closed,omitempty"`
	// AwaitsCalls is true if the run withdrew its calls when it closed, and compensates only after their replies.
	AwaitsCalls bool `json:"awaits_calls,omitempty"`
	// CancelledTwice is true if the run was parked after a cancellation, and then received another request to cancel.
	CancelledTwice bool `json:"cancelled_twice,omitempty"`
	// Omits selects the effects that the run drops once it is cancelled, because the database has refused some.
	Omits Effects `json:"omits,omitempty"`
	// OmitsIfRefused is the value that Omits gets if the commit with this header is refused. It is not stored.
	OmitsIfRefused Effects `json:"-"`
	// LateBytes is the room that messages have taken in the journal since the run failed.
	LateBytes int `json:"late_bytes,omitempty"`
	// LoggedUpTo is the index of the entry for which the function last paused, and LoggedAll is true if the function
	// has returned since. Both are set only if the function uses flow.Run.Logger.
	LoggedUpTo int  `json:"logged_up_to,omitempty"`
	LoggedAll  bool `json:"logged_all,omitempty"`
	// Version is the version from flow.WithVersion, or 0. It is stored under a key of its own.
	Version int `json:"-"`
	// IsLenient is true if a release up to 0.12 has begun the journal without a version, so that a replay may skip
	// entries.
	IsLenient bool `json:"-"`
	// Position is stored in the execution's ActivePath, and is not read back.
	Position record.Position `json:"-"`
}

// ForgetFailure clears the failure, so that a failed run can continue.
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
	ForwardEffects Effects = "forward" // the effects that the function reaches before it sees the cancellation
	AllEffects     Effects = "all"
)

// Mail is a state of [Header.Mail].
type Mail string

// The states.
const (
	MailUnknown Mail = ""     // messages that arrived before the run's start may be parked
	MailNone    Mail = "none" // the run has no messages to receive or to report
	MailKept    Mail = "kept" // the journal has messages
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

// Kind is the operation that an entry records.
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

// State is the progress of an entry.
type State string

// The states.
const (
	Waiting   State = "waiting" // an Undo that is never needed stays in this state
	Running   State = "running"
	Parked    State = "parked" // a replay of the run's parked event tries it again
	Done      State = "done"
	Failed    State = "failed"
	Cancelled State = "cancelled"
)

// Entry is a row of the journal. Once it has ended, only a retry of the run changes it.
type Entry struct {
	// Index counts from 0, in the order in which entries began.
	Index int `json:"-"`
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
	// Order numbers messages and the ends of children as they were stored, from 1. Release 0.3 did not write it.
	Order int `json:"order,omitempty"`
	// Attempts counts the attempts that have ended. AttemptsBeforeRetry counts the ones before an operator's last
	// retry.
	Attempts            int `json:"attempts,omitempty"`
	AttemptsBeforeRetry int `json:"forgiven,omitempty"`
	// Child is the id of a child that has started, or of a called execution. Definition is set only for the latter.
	Child      string `json:"child,omitempty"`
	Definition string `json:"definition,omitempty"`
	// Event is the id of the event of a message, a call or an answer.
	Event string `json:"event,omitempty"`
	// LastUnreached is the index of the latest entry that the function had not reached when it added this one, or 0.
	LastUnreached int `json:"skips,omitempty"`
	// After is the index of the entry that the function reached just before a marker. Missed is true if code without
	// the marker has added entries since code with the marker last checked it.
	After  int  `json:"after,omitempty"`
	Missed bool `json:"missed,omitempty"`
	// OtherBranch has the unnumbered names of the steps that would have followed a marker with the other answer.
	// Releases up to 0.5 did not write it.
	OtherBranch []string `json:"other_way,omitempty"`
	// Key ends a step's idempotency key, if its name does not.
	Key string `json:"key,omitempty"`
	// Digest is a hash of a child's name and input.
	Digest string `json:"digest,omitempty"`
	// MatchedType is true if a type has read a value whose writer is unknown. Declared has the paths of that type's
	// fields, unless the value shows them. Releases up to 0.13 set only one of the two. Release 0.4 dropped the paths, and
	// set MatchedType unless the value looked renamed.
	MatchedType bool     `json:"fitted,omitempty"`
	Declared    []string `json:"declared,omitempty"`
	// Shape is that of the type that has written the value, or else of the type that first read it. Releases up to 0.12
	// did not write it.
	Shape statejson.Shape `json:"shape,omitempty"`
	// Final is true for an Undo that also runs after success.
	Final bool `json:"final,omitempty"`
	// CancelledByFunction is true if the function has cancelled the entry's future.
	CancelledByFunction bool `json:"withdrawn,omitempty"`
	// Settled is true for a call that the function has cancelled, if its reply has arrived since, or if the run has
	// closed without withdrawing it.
	Settled bool `json:"settled,omitempty"`
	// IsCancelledChild is true for a child that has ended as cancelled. Its State is Failed, because Cancelled would
	// mean to the function that its own run is cancelled. Releases up to 0.5 did not write it.
	IsCancelledChild bool `json:"cancelled_child,omitempty"`
	// Cursors are the cursors of a step that has not succeeded, by name.
	Cursors map[string]json.RawMessage `json:"cursors,omitempty"`
	// Error is the last error, even if a later attempt has succeeded.
	Error *Error          `json:"error,omitempty"`
	Value json.RawMessage `json:"value,omitempty"`
}

// Open reports whether the entry has not ended.
func (e *Entry) Open() bool { return e.State == Waiting || e.State == Running || e.State == Parked }

// IsUnanswered reports whether an entry is a call that may yet take effect, although its future may have been
// cancelled.
func (e *Entry) IsUnanswered() bool {
	wasSent := e.Kind == Call && e.Event != ""
	mayTakeEffect := e.State == Running || e.CancelledByFunction && !e.Settled
	return wasSent && mayTakeEffect
}

// KeySuffix returns what follows [KeyPrefix] in the idempotency key of a step.
func (e *Entry) KeySuffix() string { return cmp.Or(e.Key, e.Name) }

// encode returns the entry's row. It avoids package json, which would parse the value again, and each step is encoded
// twice.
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
	number(`,"forgiven":`, int64(e.AttemptsBeforeRetry))
	text(`,"child":`, e.Child)
	text(`,"definition":`, e.Definition)
	text(`,"event":`, e.Event)
	number(`,"skips":`, int64(e.LastUnreached))
	number(`,"after":`, int64(e.After))
	text(`,"key":`, e.Key)
	text(`,"digest":`, e.Digest)
	text(`,"shape":`, string(e.Shape))
	flag(`,"missed":true`, e.Missed)
	flag(`,"fitted":true`, e.MatchedType)
	flag(`,"final":true`, e.Final)
	flag(`,"withdrawn":true`, e.CancelledByFunction)
	flag(`,"settled":true`, e.Settled)
	flag(`,"cancelled_child":true`, e.IsCancelledChild)
	texts(`,"other_way":`, e.OtherBranch)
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
func Decode(index int, data string) (*Entry, error) {
	e := &Entry{Index: index}
	switch err := json.Unmarshal([]byte(data), e); {
	case err != nil:
		return nil, err
	case !slices.Contains([]Kind{Input, Message, Step, Undo, Sleep, Receive, Child, First, Change, Call, Answer, Exec, Publish}, e.Kind), (e.Kind == Input) != (index == 0):
		return nil, fmt.Errorf("unexpected kind %.50q", e.Kind)
	case !e.Open() && !slices.Contains([]State{Done, Failed, Cancelled}, e.State):
		return nil, fmt.Errorf("unknown state %.50q", e.State)
	case e.State == Failed && e.Error == nil:
		return nil, fmt.Errorf("%.200q has failed without an error", e.Name)
	case e.isStoredFence():
		return &Entry{Index: index, Name: e.Name, Kind: Fence, State: Done}, nil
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

// KeyPrefix returns what the idempotency keys of a run begin with; an entry's name follows. Other services store these
// keys, so this must never change. It is the first 16 bytes of the SHA-256 of definition, id and start event's id,
// separated by NUL, in hexadecimal, and a slash. A child's id follows from its key.
func KeyPrefix(definition, id, start string) string {
	sum := sha256.Sum256([]byte(definition + "\x00" + id + "\x00" + start))
	return hex.EncodeToString(sum[:16]) + "/"
}
