package record

import (
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/store"
)

// StepState is what a run does at its step.
type StepState string

// The states.
const (
	StepParked    StepState = "parked"
	StepHung      StepState = "hung"     // it is still running after its timeout
	StepRetrying  StepState = "retrying" // it has failed, and waits for another attempt or makes one
	StepRunning   StepState = "running"
	StepReceiving StepState = "receiving"
	StepAwaiting  StepState = "awaiting" // it waits for a child
	StepSleeping  StepState = "sleeping"
	StepSuspended StepState = "suspended"
	StepFailed    StepState = "failed"
)

// StepStates lists all states, the most urgent first.
var StepStates = []StepState{StepParked, StepHung, StepRetrying, StepRunning, StepReceiving, StepAwaiting, StepSleeping, StepSuspended, StepFailed}

// StepWaiting is what operators see of a running step whose workflow has no worker. It is never stored.
const StepWaiting StepState = "waiting"

// WaitingForWorker is what pages and commands display for a run in the state [StepWaiting].
const WaitingForWorker = "waiting for a worker"

// Stored returns the state by which a filter finds a run.
func (s StepState) Stored() StepState {
	if s == StepWaiting {
		return StepRunning
	}
	return s
}

// HoldsUp reports whether a run in this state has an error although it is running.
func (s StepState) HoldsUp() bool { return s == StepHung || s == StepRetrying }

// Position is the step that a workflow run has reached, and its state there. The zero value means unknown.
//
// It is stored in the execution's ActivePath, which lists include and each commit writes anyway, as in
// "/charge;is=retrying;since=1767225600;failed=3;left=22;v=7". The version at its end invalidates it when a release
// that ignores positions moves the run. A run that is held up also has an Error, so the index of errors finds it.
type Position struct {
	Step  string // empty between two steps
	State StepState
	Since time.Time
	// These are set if the step holds the run up: its failed attempts, its remaining attempts and its last error.
	// Left is 0 if the attempts have no limit.
	Failed, Left int
	Error        string
}

const (
	// HeldUp begins the error of each run that is held up.
	HeldUp = "held up in "
	// VersionMark goes before the version, which ends a path.
	VersionMark = facts.VersionMark
)

// maxStepLength is the maximum length of a step's name in a position.
const maxStepLength = 100

// IsAt reports whether step is the name of p's step, either in full or shortened as in a position.
func (p Position) IsAt(step string) bool {
	return step == p.Step || errortext.Storable(step, maxStepLength) == p.Step
}

// IsHoldUp reports whether text is the error of a run that is held up, and not an application's error with the same
// prefix.
func IsHoldUp(text string) bool {
	return strings.HasPrefix(text, HeldUp) && strings.Contains(text, ` at step "`)
}

// HeldUpIn returns the prefix of the errors that a workflow's runs have while they are held up.
func HeldUpIn(definition string) string {
	return HeldUp + errortext.Storable(definition, 60) + " at step "
}

// HeldUpAt returns the text that precedes a step's error in the error of its run.
func HeldUpAt(definition, step string) string {
	return HeldUpIn(definition) + strconv.Quote(step) + ": "
}

// SetPosition sets the position that the next commit of a run stores.
func SetPosition(x *store.Execution, p Position) {
	switch {
	case x.Status == store.StatusFailed:
		p = Position{Step: p.Step, State: StepFailed, Since: x.FinishedAt}
	case x.Status.Finished():
		x.ActivePath = ""
		return
	case p.State == "", x.Status != store.StatusRunning:
		return
	}
	p.Step = errortext.Storable(p.Step, maxStepLength)
	path := append(append(make([]byte, 0, 96), '/'), url.PathEscape(p.Step)...)
	number := func(name string, n int64) { path = strconv.AppendInt(append(path, name...), n, 10) }
	path = append(append(path, facts.StateMark...), p.State...)
	number(";since=", p.Since.Unix())
	clearHoldUpError(x)
	if p.State.HoldsUp() {
		number(";failed=", int64(p.Failed))
		number(";left=", int64(p.Left))
		x.Error = HeldUpAt(x.DefinitionID, p.Step) + errortext.Shorten(errortext.FirstLine(p.Error), 1000)
	}
	number(VersionMark, x.Version+1)
	x.ActivePath = string(path)
}

func clearHoldUpError(x *store.Execution) {
	if !x.Status.Finished() && strings.HasPrefix(x.Error, HeldUp) {
		x.Error = ""
	}
}

// PositionOf returns the position of a listed run. It is zero for other executions, for runs that are done or
// cancelled, and for those that release 0.3 has moved last.
func PositionOf(it *store.Summary) (p Position) {
	path, rest, found := strings.Cut(it.ActivePath, facts.StateMark)
	step, err := url.PathUnescape(strings.TrimPrefix(path, "/"))
	if !found || err != nil {
		return Position{}
	}
	state, rest, _ := strings.Cut(rest, ";")
	p.Step, p.State = step, StepState(state)
	for field := range strings.SplitSeq(rest, ";") {
		name, value, _ := strings.Cut(field, "=")
		n, _ := strconv.ParseInt(value, 10, 64)
		switch name {
		case "since":
			p.Since = time.Unix(n, 0).UTC()
		case "failed":
			p.Failed = int(n)
		case "left":
			p.Left = int(n)
		}
	}
	switch {
	case IsHalted(it): // a halt, like a suspension, is committed outside of a turn
		reason := strings.TrimPrefix(strings.TrimPrefix(it.Error, haltPrefix), "step "+strconv.Quote(step)+": ")
		return Position{Step: step, State: StepParked, Since: it.MovedAt, Error: reason}
	case it.Status == store.StatusSuspended:
		return Position{Step: step, State: StepSuspended, Since: it.MovedAt}
	case it.Status == store.StatusFailed && p.State == StepFailed:
	case it.Status != store.StatusRunning || !facts.IsCurrent(it.ActivePath, it.Version):
		return Position{}
	case p.State.HoldsUp():
		p.Error = strings.TrimPrefix(it.Error, HeldUpAt(it.DefinitionID, step))
	}
	return p
}

// PositionIn is [PositionOf] for an execution that was loaded.
func PositionIn(x *store.Execution) Position {
	return PositionOf(&store.Summary{DefinitionID: x.DefinitionID, Status: x.Status, ActivePath: x.ActivePath, Error: x.Error, Version: x.Version})
}

// CausePrefixes are the prefixes of the errors of executions that an event has halted or a step holds up, in sorted
// order.
var CausePrefixes = []string{haltPrefix, HeldUp}

// Causes returns the errors that are quoted in an error with one of the [CausePrefixes]: the event's error and the
// step's error, where present. It returns nil for other errors.
func Causes(text string) (causes []string) {
	if reason, halted := strings.CutPrefix(text, haltPrefix); halted {
		causes = append(causes, reason)
		if !strings.HasPrefix(reason, `step "`) {
			return causes
		}
	} else if !IsHoldUp(text) {
		return nil
	}
	_, cause, _ := strings.Cut(text, `": `) // a list truncates errors, so after a long name the cause may be empty
	return append(causes, cause)
}
