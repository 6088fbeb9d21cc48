package store

import (
	"cmp"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/internal/sql/plan"
)

// Commit is one atomic step of an execution: its new state, and everything that
// happens if, and only if, that state is stored.
//
// A commit wins if the execution is still at the version it was loaded with, or,
// for one with version 0, if there is none of its id yet. A commit that loses
// leaves nothing behind. A Commit is read by the call it is given to and may be
// changed or reused as soon as that call has returned. Committing changes nothing
// in the Execution, so the same one committed again conflicts with itself: go on
// with [Committed.Execution], or with Next of the future.
type Commit struct {
	// Execution is the new state, at the version it was loaded with. Committing
	// never changes it. Required.
	Execution *Execution

	// Emits are put into the outbox in the order given.
	Emits []Emit

	// ProcessedEvent is the id of the event that this step handles; it goes into
	// the dedupe ledger. Empty means none. Committing does not test the ledger: an
	// event that is in it already is no error, and the step is applied. Use
	// [Store.LoadForEvent] and skip the step if Processed is true; the version
	// then keeps two workers from both applying it.
	ProcessedEvent string

	// Fires are timers that this step handles, as [Store.DueTimers] returned them:
	// they are removed. The commit loses unless each is still there with that very
	// FireAt, so a timer that was postponed or cancelled meanwhile never fires.
	Fires []Timer

	// Timers schedules and cancels timers. Of several operations on one path the
	// last one counts.
	Timers []TimerOp

	// Spawns are put into the list of children to create, in the order given.
	Spawns []Spawn

	// Trace is a step for the execution's trace, or nil.
	Trace *Object

	// Takes are the sequence numbers of events that this step handles, as [Store.Inbox]
	// returned them: they are removed. The commit loses if one is not there any more, or is
	// for another execution. Prefer [Commit.Take], which also checks that it is the same event.
	Takes []int64

	// Sends are put into the inbox in the order given, behind what Stops removes.
	Sends []Send

	// Stops are the names of delayed events that this execution sent to itself, which are
	// removed; it is no error if there are none.
	Stops []string

	// Replies answer calls among the events that this step handles.
	Replies []Reply

	// Labels are texts by which the execution is found from now on, such as a customer: see
	// [ListQuery]. One takes the place of an earlier label of the same name. They stay until
	// they are replaced, so most are set once, when the execution is created.
	Labels []Label

	// Children are stored beside the execution, each in place of an earlier row with the same
	// Position. They count towards [Limits.MaxCommit], but not towards [Limits.MaxRows].
	Children []ChildRow

	statements []appsql.Statement // see Exec
	taken      []plan.InboxRow    // what Take knows about Takes, at the same positions
	earlier    *plan.EarlierJob   // see [bridge.KeepEarlierJob]
	asksForOwn bool               // see own.go
	journal
}

// Take adds an entry to Takes, and makes the commit lose unless its row still holds that
// event: after a failover or a restore, the database may give its sequence number to another.
// The entry comes from a read of the inbox or from [Write.Sent].
func (c *Commit) Take(e *InboxEntry) {
	c.take(plan.InboxRow{Seq: e.Seq, Fingerprint: e.fingerprint})
}

func (c *Commit) take(row plan.InboxRow) {
	if len(c.taken) != len(c.Takes) {
		c.taken = c.appendTaken(nil)
	}
	c.Takes, c.taken = append(c.Takes, row.Seq), append(c.taken, row)
}

// takenRow identifies the row of Takes[i]. The caller may have edited Takes.
func (c *Commit) takenRow(i int) plan.InboxRow {
	seq := c.Takes[i]
	if i < len(c.taken) && c.taken[i].Seq == seq {
		return c.taken[i]
	}
	for _, row := range c.taken {
		if row.Seq == seq {
			return row
		}
	}
	return plan.InboxRow{Seq: seq}
}

func (c *Commit) appendTaken(rows []plan.InboxRow) []plan.InboxRow {
	rows = slices.Grow(rows, len(c.Takes))
	for i := range c.Takes {
		rows = append(rows, c.takenRow(i))
	}
	return rows
}

// Label is a text by which an execution is found. Its name and value together have at most
// [Limits.MaxName] bytes, 1,024 by default.
type Label struct {
	// Name is the application's, such as "customer". It does not begin with a dot.
	Name string
	// Value is what to look for. "" takes the label away.
	Value string
}

// Join lets next land with c, as one commit: next was built on the state that c leaves. What
// next does beside the state comes behind what c does, so it also stops delayed events that c
// sends. There is room for one ProcessedEvent and one Trace: those of next, if it has them.
func (c *Commit) Join(next *Commit) {
	c.Execution = next.Execution
	if next.ProcessedEvent != "" {
		c.ProcessedEvent = next.ProcessedEvent
	}
	if next.Trace != nil {
		c.Trace = next.Trace
	}
	if len(next.Stops) > 0 {
		c.Sends = slices.DeleteFunc(c.Sends, func(s Send) bool {
			return s.ExecutionID == next.Execution.ID && slices.Contains(next.Stops, s.Name)
		})
	}
	c.Emits = append(c.Emits, next.Emits...)
	c.Fires = append(c.Fires, next.Fires...)
	c.Timers = append(c.Timers, next.Timers...)
	c.Spawns = append(c.Spawns, next.Spawns...)
	for i := range next.Takes {
		c.take(next.takenRow(i))
	}
	c.Sends = append(c.Sends, next.Sends...)
	c.Replies = append(c.Replies, next.Replies...)
	c.Stops = append(c.Stops, next.Stops...)
	c.Labels = append(c.Labels, next.Labels...)
	c.Children = append(c.Children, next.Children...)
	j, more := hidden.Of(&c.journal), hidden.Of(&next.journal)
	j.rows, j.needs = append(j.rows, more.rows...), append(j.needs, more.needs...)
	c.earlier = cmp.Or(next.earlier, c.earlier)
	c.statements = append(c.statements, next.statements...)
}

// Emit is an event for the outbox.
type Emit struct {
	// Target says whom the event is for, usually the id of an execution; empty
	// means no one in particular. The store does not interpret it.
	Target string
	// Event is the event.
	Event Event
}

// Send is an event for an execution, which need not be there yet.
type Send struct {
	// DefinitionID and ExecutionID say whom the event is for.
	DefinitionID, ExecutionID string
	// Event is the event.
	Event Event
	// At is when the event is due; the zero time stands for now.
	At time.Time
	// Name lets a later commit of the same execution remove a delayed event that is for
	// itself: see [Commit.Stops]. It may be empty.
	Name string
}

// InboxEntry is an event that waits for its execution.
type InboxEntry struct {
	// Seq identifies the entry, and orders the events of an execution.
	Seq int64
	Send
	// Attempts is how often handling it has failed, Error why the last time.
	Attempts int
	Error    string
	// Crashes counts the recorded starts of its handler that never ended. Those that point to
	// this event as the cause count several times.
	Crashes int `json:",omitempty"`
	// ExhaustedAfter is the number of attempts after which its handler was given up and the event went
	// to a fleet's OnFailure handler, or 0. ExhaustedBy is the error of the last one.
	ExhaustedAfter int    `json:",omitempty"`
	ExhaustedBy    string `json:",omitempty"`
	// MaxAttempts is how many attempts its handler allowed at the last failure, or 0 if that is not known.
	MaxAttempts int `json:",omitempty"`
	// EarlierErrors has the first lines of a few errors before the last one, the latest last.
	EarlierErrors string `json:",omitempty"`
	// RetryAt is when it is to be tried again; zero if nothing stands in the way.
	RetryAt time.Time
	// Parked tells that it waits for somebody to decide about it.
	Parked bool
	// Passed tells that the owner of its execution cannot handle it. Whatever slots a query
	// asks for beside -1, it gets such events.
	Passed bool
	// Replayed tells that [Store.Replay] has sent it again.
	Replayed bool `json:",omitempty"`
	// Err is why the event cannot be read, an [*InvalidDataError]; Event is then empty.
	Err error

	fingerprint string      // of the stored event
	basis       *plan.Basis // see [bridge.DecidedOn]
	unstoredAt
}

func appendEntries(entries []InboxEntry, sends []Send, rows []plan.Send) []InboxEntry {
	entries = slices.Grow(entries, len(sends))
	for i := range sends {
		entries = append(entries, InboxEntry{Send: sends[i], fingerprint: fingerprint(rows[i].Event)})
	}
	return entries
}

// InboxChannel is notified of new events, on engines that are an [engine.Notifier]. While events
// follow each other closely, one notification stands for those of up to 300 ms.
const InboxChannel = "quorate_inbox"

// Spawn is a child execution to create.
type Spawn struct {
	// ChildID is the id of the execution to create.
	ChildID string
	// RootPath is the path within the parent that spawns it.
	RootPath string
	// Context is what the child starts with.
	Context Object
}

// SeqRange is a run of sequence numbers without gaps.
type SeqRange struct {
	// First is the first number.
	First int64
	// Len is how many there are.
	Len int
}

// At returns the i-th number.
func (r SeqRange) At(i int) int64 { return r.First + int64(i) }

// CommitRef identifies one commit: it is what a caller keeps in order
// to ask later what became of a commit whose outcome was unknown.
type CommitRef struct {
	// ID is the execution.
	ID string
	// Base is the version that the commit was built on.
	Base int64
	// Token is the commit's random token.
	Token string
	// BaseToken is the token that version Base carries, empty if that is not
	// known.
	BaseToken string
}
