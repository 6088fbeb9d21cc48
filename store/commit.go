package store

import (
	"cmp"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/internal/sql/plan"
)

// Commit is an atomic change to one execution: its new state, and the side effects that are stored
// if and only if that state is stored.
//
// A commit succeeds if the stored execution still has the version that was loaded. With version 0,
// it succeeds if the id does not exist yet. Otherwise it writes nothing, and fails with
// [ErrConflict]. If it tries to create an id that another definition has, it fails with [ErrInvalid].
//
// Committing does not modify the Execution, not even its Version, so committing the same value
// twice causes a conflict. Build the next commit on [Committed.Execution], or, with the
// asynchronous store, on the result of actor.CommitFuture.Next. You may change or reuse a Commit as
// soon as the call that received it returns.
type Commit struct {
	// Execution is the new state, with its Version left as it was loaded. It is required.
	Execution *Execution

	// Labels are name-value pairs, such as a customer id, by which [ListQuery] can find the
	// execution. A label remains until a later commit sets the same name, so most labels are set
	// only when the execution is created.
	Labels []Label

	// Timers schedules and cancels timers. If several operations have the same path, the last one
	// applies.
	Timers []TimerOp

	// Fires are timers from [Store.DueTimers] that this commit handles and removes. The commit
	// fails with [ErrGone] unless each timer still exists with the same FireAt, so a timer that was
	// rescheduled or cancelled in the meantime never fires.
	Fires []Timer

	// Emits are messages to append to the outbox, in order.
	Emits []Emit

	// ProcessedEvent, if set, is the id of an event to record as handled, for deduplication. If the
	// execution has already recorded that id, the commit fails with [ErrGone].
	ProcessedEvent string

	// Trace, if set, is an entry to append to the execution's trace: see [Store.ReadTrace].
	Trace *Object

	// The fields below serve a fleet, or a program that runs state machines or reads the inbox itself. Records need none of them.
	//
	// Takes are the sequence numbers of events from [Store.Inbox] that this commit handles and
	// removes. The commit fails with a conflict if an event is missing or belongs to another
	// execution. Prefer [Commit.Take], which also checks that the number still refers to the same
	// event.
	Takes []int64

	// Sends are events to append to the inbox, in order. They are added after Stops has been
	// applied.
	Sends []Send

	// Stops removes delayed events that this execution has sent to itself, by [Send.Name]. A name
	// that matches no event is ignored.
	Stops []string

	// Replies are the responses to handled events whose senders wait for a result: see [Reply].
	Replies []Reply

	// Spawns are requests to create children, which are queued in order for [Store.PendingSpawns].
	Spawns []Spawn

	// Children stores this execution's records of its child executions, for [Store.Children] to
	// read. Each replaces any existing record with the same [ChildRow.Position]. They count towards
	// [Limits.MaxCommit], but not towards [Limits.MaxRows].
	Children []ChildRow

	statements []appsql.Statement // see Exec
	taken      []plan.InboxRow    // the rows that Take has identified, at the same indexes as in Takes
	journal
}

// Take marks the inbox event e as handled, so that the commit removes it from the inbox. e must
// come from a read of the inbox or from [Write.Sent].
//
// The commit fails with a conflict if the event is gone. Prefer Take to setting [Commit.Takes]
// yourself. After a failover or a restore, the database may give the event's sequence number to
// another event, and only Take detects that.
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

// appendTaken appends the inbox row of each element of c.Takes to rows.
func (c *Commit) appendTaken(rows []plan.InboxRow) []plan.InboxRow {
	rows = slices.Grow(rows, len(c.Takes))
	for i := range c.Takes {
		rows = append(rows, c.takenRow(i))
	}
	return rows
}

// Label is a name-value pair by which [Store.List] can find an execution. The name and value
// together may have at most [Limits.MaxName] bytes, 1,024 by default.
type Label struct {
	// Name is the label's name, such as "customer". It must not begin with a dot.
	Name string
	// Value is the label's value. In a commit, an empty value removes the label.
	Value string
}

// Join merges next into c, so that both are stored as one commit. next.Execution must be derived
// from c.Execution, and replaces it. The side effects of next are applied after those of c, so
// next.Stops can cancel a delayed event in c.Sends. If next sets ProcessedEvent or Trace, its value
// replaces that of c.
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
	j.journalRows, j.requiredEvents = append(j.journalRows, more.journalRows...), append(j.requiredEvents, more.requiredEvents...)
	j.FirstVersion = cmp.Or(j.FirstVersion, more.FirstVersion)
	j.EarlierJob = cmp.Or(more.EarlierJob, j.EarlierJob)
	c.statements = append(c.statements, next.statements...)
}

// Emit is an outgoing event that a commit adds to the outbox. Read it for delivery with
// actor.Store.Relay or [Store.PendingOutbox].
type Emit struct {
	// Target is the optional recipient, usually an execution id. The store does not interpret it.
	Target string
	// Event is the message to deliver.
	Event Event
}

// Send is an inbox event addressed to an execution. The execution does not have to exist yet.
type Send struct {
	// DefinitionID and ExecutionID identify the recipient.
	DefinitionID, ExecutionID string
	// Event is the message to deliver.
	Event Event
	// At is when the event is due. The zero time means now.
	At time.Time
	// Name optionally names a delayed event that an execution sends to itself, so that a later
	// commit can remove it with [Commit.Stops].
	Name string
}

// InboxEntry is an event in the inbox, with the state of its delivery.
type InboxEntry struct {
	// Seq is the entry's sequence number, which identifies it in the inbox and orders the events of
	// an execution.
	Seq int64
	Send
	// Attempts is the number of failed attempts to handle the event. Error is the latest error.
	Attempts int
	Error    string
	// Crashes is the score by which a fleet detects an event whose handler crashes the process. An
	// attempt that was recorded as started but never ended adds 1, or 3 if this event probably
	// caused the crash.
	Crashes int `json:",omitempty"`
	// ExhaustedAfter is the number of attempts after which the fleet gave up and passed the event
	// to its OnFailure handler, or 0. ExhaustedBy is the error of the last of those attempts.
	ExhaustedAfter int    `json:",omitempty"`
	ExhaustedBy    string `json:",omitempty"`
	// MaxAttempts is the handler's attempt limit at the time of the last failure, or 0 if unknown.
	MaxAttempts int `json:",omitempty"`
	// EarlierErrors holds the first lines of a few errors that preceded Error, oldest first.
	EarlierErrors string `json:",omitempty"`
	// RetryAt is the earliest time for the next attempt, or zero if there is no delay.
	RetryAt time.Time
	// Parked reports whether the event is a dead letter, which waits to be replayed or discarded.
	Parked bool
	// Passed reports that the event has been delegated: processes other than the execution's owner
	// may handle it, for example because the owner has no handler or no free worker for it. To read
	// the delegated events of all slots, include -1 in [InboxQuery.Slots].
	Passed bool
	// Replayed reports whether an operator's replay has requeued the event.
	Replayed bool `json:",omitempty"`
	// Err is an [*InvalidDataError] if the stored event cannot be decoded. Event is then empty.
	Err error

	fingerprint string      // identifies the stored event: see fingerprint.go
	basis       *plan.Basis // see [bridge.DecidedOn]
	wasDue      int64       // the column was_due, whose meaning depends on Parked
	unstoredAt
}

// ParkedAt returns when the event was parked, to the millisecond. It is zero if the event is not parked, or if the time
// was not recorded.
func (e *InboxEntry) ParkedAt() time.Time {
	if !e.Parked || e.wasDue <= 0 {
		return time.Time{}
	}
	return time.UnixMilli(e.wasDue).UTC()
}

func appendEntries(entries []InboxEntry, sends []Send, rows []plan.Send) []InboxEntry {
	entries = slices.Grow(entries, len(sends))
	for i := range sends {
		entries = append(entries, InboxEntry{Send: sends[i], fingerprint: fingerprint(rows[i].Event)})
	}
	return entries
}

// InboxChannel is the name of the notification channel that announces new inbox events, on engines
// that implement [engine.Notifier]. Pass it to [engine.Notifier.Listen]. When many events arrive,
// those within 300 ms may share one notification.
const InboxChannel = "quorate_inbox"

// Spawn is a request to create a child execution. Add it to [Commit.Spawns]. The store only records
// the request: read it with [Store.PendingSpawns], and create the child yourself.
type Spawn struct {
	// ChildID is the id of the execution to create.
	ChildID string
	// RootPath is a path within the parent's state machine, for the program that creates the child.
	// The store does not interpret it.
	RootPath string
	// Context is the child's initial data.
	Context Object
}

// SeqRange is a range of consecutive sequence numbers, such as those of a commit's outbox entries.
type SeqRange struct {
	// First is the first number.
	First int64
	// Len is the number of sequence numbers in the range.
	Len int
}

// At returns the sequence number at index i of the range, counting from 0.
func (r SeqRange) At(i int) int64 { return r.First + int64(i) }

// CommitRef identifies a commit. If a commit's outcome is unknown, keep its CommitRef and pass it
// to [Store.Resolve] later.
type CommitRef struct {
	// ID is the execution's id.
	ID string
	// Base is the version that the commit was built on.
	Base int64
	// Token is the commit's random token.
	Token string
	// BaseToken is the token of the commit that wrote version Base, or empty if unknown.
	BaseToken string
}
