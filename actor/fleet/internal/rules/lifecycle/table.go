// Package lifecycle decides what an event or an operator's action does to an execution, by its
// [record.Phase]. It has no I/O, clock or lock: executors and package control carry its verdicts out.
// table.md shows the table, and a test keeps the two equal.
//
// Some verdicts depend on more than the phase, and each of those has a rule in a file of its own:
//
//   - cancel.go: whom a request to cancel is for, and what it covers
//   - reuse.go: to which run of an id an event or an action belongs
//   - shared_id.go: children at ids that others use too
//   - unique.go: which sends a unique job merges
//   - withdrawal.go: what becomes of a call that a run takes back
//   - parking.go: strays, parked events, and executions that have not begun
//   - left_behind.go: which parked events a mend or a retry leaves alone
//   - missed.go: which strays a failed run receives when it is retried or restarted
//
// A rule may depend on what else waits in the inbox, which takes a search. Most events need none, so the caller does
// not read ahead. It passes what it has, and the rule returns either a decision or a [MissingFact]. The caller then
// reads that [Fact] and asks again.
package lifecycle

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// Input is an event or an action that happens to an execution.
type Input uint8

// The inputs. The first are events.
const (
	Creating       Input = iota // an event of the application that may create the execution
	Ordinary                    // any other event of the application
	CancelledEvent              // an event that was cancelled with an earlier run
	ChildStart                  // a start that names a parent
	Claim                       // a start at an id that the parent has chosen, unless the execution already is that child
	Timer
	ChildEnd
	CancelRequest
	Wake
	Parking // one of its events is about to be parked, and later ones must not overtake it
	Terminate
	Suspend
	Resume
	Delete
	inputs
)

// Verdict is the effect of an input in a phase.
type Verdict string

// The verdicts of the table.
const (
	Handle     Verdict = "handle"      // the event's handler runs
	Collect    Verdict = "collect"     // the child counts as finished, and then the handler runs
	Wait       Verdict = "wait"        // the event stays in the inbox, and so do the events behind it
	Ignore     Verdict = "ignore"      // nothing changes; an event is removed
	Stray      Verdict = "stray"       // the event is dropped with a report, or parked
	Restart    Verdict = "restart"     // the next run takes the input, as a queued one
	Cancel     Verdict = "cancel"      // OnCancel runs, or the execution ends
	TellParent Verdict = "tell parent" // the parent is notified, unless the execution had a parent when it ended
	Decline    Verdict = "decline"     // the parent is notified that the id is taken
	Complete   Verdict = "complete"    // parent, children and callers are notified of the end, if they have not been
	Halt       Verdict = "halt"
	End        Verdict = "end"
	Hold       Verdict = "hold"
	GoOn       Verdict = "go on"
	Hurry      Verdict = "hurry"   // the event that starts the next run is tried now
	Remove     Verdict = "remove"  // the execution is deleted
	Abandon    Verdict = "abandon" // the execution is deleted, and its parent is notified that it was cancelled
)

var table = [inputs][record.Phases]Verdict{
	// queued, running, suspended, halted, finished, reusable
	Creating:       {Handle, Handle, Wait, Wait, Stray, Restart},
	Ordinary:       {Stray, Handle, Wait, Wait, Stray, Stray},
	CancelledEvent: {Ignore, Ignore, Wait, Wait, Ignore, Ignore},
	ChildStart:     {Handle, Handle, Wait, Wait, TellParent, TellParent},
	Claim:          {Handle, Decline, Decline, Decline, Decline, Restart},
	Timer:          {Ignore, Handle, Wait, Wait, Ignore, Ignore},
	ChildEnd:       {Ignore, Collect, Wait, Wait, Ignore, Ignore},
	CancelRequest:  {Cancel, Cancel, Wait, Wait, Ignore, Restart},
	Wake:           {Ignore, Ignore, Ignore, Ignore, Complete, Complete},
	Parking:        {Halt, Halt, Ignore, Ignore, Ignore, Restart},
	Terminate:      {End, End, End, End, Ignore, Restart},
	Suspend:        {Hold, Hold, Hold, Hold, Ignore, Restart},
	Resume:         {GoOn, GoOn, GoOn, GoOn, Ignore, Hurry},
	Delete:         {Abandon, Abandon, Abandon, Abandon, Remove, Remove},
}

// On returns what an input does to an execution as it is stored. For events see [Rules.Decide].
func On(in Input, x *store.Execution) Verdict { return table[in][record.PhaseOf(x)] }
