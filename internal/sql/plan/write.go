package plan

import (
	"strconv"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// Write is one write as rows of the tables.
type Write struct {
	Kind Kind
	Won  bool // set by [Plan.Read], for commits, claims, checkpoints, drops and rows of streams
	// Uncertain is set by the sender when a request that carried this write ended
	// without a definite answer. From then on a lost compare-and-swap may be this
	// write's own doing, and is looked into before it is called a conflict.
	Uncertain bool
	// Aborted is set by the sender when a batch that carried this write was undone. If the
	// database refuses it after that, a copy of that batch may have been applied before.
	Aborted bool
	// IsLocal is set by the sender if the write is a [SingleEvent] that its own process will handle.
	IsLocal bool

	ID    string // the execution; empty for acknowledgements
	Token string // of a commit, a trace step that is appended, or events that are sent

	*Commit // of a commit
	*Plain  // of any other write
}

// Kind is what a write does.
type Kind uint8

// The kinds of writes.
const (
	KindCommit Kind = iota
	KindAckOutbox
	KindAckSpawns
	KindDeleteTimer
	KindAppendTrace
	KindSend
	KindDefer
	KindDrop
	KindCheckpoint
	KindAppend

	numKinds
)

// Commit is the new row of an execution, and what belongs to it.
type Commit struct {
	Base       int64  // the version it was built on, 0 to create
	BaseToken  string // the token of that version, if BaseKnown
	BaseKnown  bool
	Relist     bool  // the indexed columns, Definition, List and Moved, may change
	Created    int64 // when the execution was created, in microseconds since 1970; 0 if that is not known
	Moved      int64 // what quorate_moved is to be
	Definition string
	List       string
	Summary    string
	Data       string

	*SideEffects // what goes beside the state, nil if nothing does
}

// SideEffects is what a commit writes beside the state.
type SideEffects struct {
	SideRows

	// The numbers that Emits, Spawns and Sends got, set by [Plan.Read] where they are known.
	OutboxSeqs, SpawnSeqs, SendSeqs SeqRange
}

// SideRows are the rows that a commit writes beside the state. They never change.
type SideRows struct {
	Processed Processed
	Emits     []Emit
	Fires     []Timer // must be there; they are removed
	Cancels   []string
	Schedules []Timer
	Spawns    []Spawn
	Trace     string
	Takes     []InboxRow // rows of the inbox that must be there; they are removed
	Stops     []string   // names of delayed events of the execution, which are removed
	Sends     []Send
	Replies   []Reply
	Labels    []Label
	Children  []Child
	Journal   []JournalRow
	// RequiredEvents are events without which the database refuses the commit. They fence a commit that creates
	// its execution and takes no event, which no version could do.
	RequiredEvents []InboxRow
	// StreamEnd, unless it is 0, is a place of the execution's stream. The database refuses the commit if that has a row.
	StreamEnd int64
	Ahead     *Ahead      // or nil
	Earlier   *EarlierJob // or nil

	Statements []engine.Statement // the application's
}

// Child is a row that says what the execution knows of one of its children.
type Child struct {
	Position int64
	ID       string
	Finished bool
	Data     string
}

// Processed is a row of the ledger, At in microseconds since 1970.
type Processed struct {
	Event string
	At    int64
}

// Label is a text by which the execution is found.
type Label struct{ Name, Value string }

// Emit is a row of the outbox.
type Emit struct {
	Target engine.Value
	Event  string
}

// Timer is a timer of the execution, At in seconds since 1970.
type Timer struct {
	Path string
	At   float64
}

// Send is a row of the inbox.
type Send struct {
	Definition, ID string
	Due            int64        // in milliseconds since 1970, 0 for now
	Name           engine.Value // of a delayed event, or null
	Event          string
	Claim          *Claim // nil unless the event is stored only if its id is free
}

// Slot is the part of a definition's executions that one belongs to, and the definition
// itself, in one number.
func Slot(definition, id string) int64 { return int64(fnv32a(definition))<<8 | int64(fnv32a(id)%Slots) }

func fnv32a(s string) uint32 {
	h := uint32(2166136261)
	for i := range len(s) {
		h = (h ^ uint32(s[i])) * 16777619
	}
	return h
}

// Slots is how many parts the executions of a definition fall into.
const Slots = 64

// InboxRow identifies a row of the inbox, also if its number has been given out twice.
type InboxRow struct {
	Seq         int64
	Execution   string // "" matches any; a commit takes only rows of its own execution
	Fingerprint string // a text that the row's event contains
}

// Deferral is what becomes of an event whose handling failed.
type Deferral struct {
	InboxRow
	Attempts int
	Crashes  int
	RetryAt  int64 // in milliseconds since 1970
	Noted    int64 // the present time, likewise, or 0 if the row is not to keep it
	Parked   bool
	Passed   bool // all processes get it
	Error    string

	ExhaustedAfter int
	ExhaustedBy    string
	MaxAttempts    int
	EarlierErrors  string
}

// Spawn is a child to create.
type Spawn struct{ Child, RootPath, Context string }

// Plain is the content of a write that is not a commit. Its kind says which fields count.
type Plain struct {
	Seqs  []int64 // acknowledged
	Drops []Drop
	Reply *Reply // to the one event of Drops
	Sends []Send
	Defer *Deferral
	Timer Timer  // deleted
	Step  string // appended to the trace

	Checkpoint *Checkpoint
	Append     *Append

	// TokenOwner is the write whose token stands for this one and all that were first sent with
	// it; nil for its own. See [Share].
	TokenOwner *Write
	// SecondToken is a second token that an event leaves which is accepted once: see [OnceTokens].
	SecondToken string
	// Holder is the id that holds the key of a write with a receipt, set by [Plan.Read]: see receipt.go.
	Holder   string
	SendSeqs SeqRange // as of a commit
}

// SeqRange is a run of sequence numbers without gaps.
type SeqRange struct {
	First int64
	Len   int
}

// Consumes reports whether the commit needs rows to be there that it removes.
func (c *Commit) Consumes() bool { return c.SideEffects != nil && len(c.Fires)+len(c.Takes) > 0 }

// countSideRows returns how many rows a commit writes beside the state.
func (c *Commit) countSideRows() int {
	if c.SideEffects == nil {
		return 0
	}
	n := len(c.Emits) + len(c.Fires) + len(c.Cancels) + len(c.Schedules) + len(c.Spawns) + len(c.Takes) + len(c.Stops) + len(c.Sends) + len(c.Replies) + len(c.Labels) + len(c.Children) + len(c.Journal) + len(c.RequiredEvents) + len(c.Statements)
	if c.Processed.Event != "" {
		n++
	}
	if c.Trace != "" {
		n++
	}
	if c.Ahead != nil {
		n++
	}
	if c.Earlier != nil {
		n++
	}
	return n
}

// expectedVersion is what the row is compared with: 0 for none, the version as an integer,
// or version and token as one text. One parameter less for each row counts: a
// cluster decodes, logs and binds each of them on every node. The texts of a batch share
// the memory of b, which is made for as many.
func (c *Commit) expectedVersion(b *strings.Builder, batch int) engine.Value {
	if c.Base == 0 || !c.BaseKnown {
		return engine.Int(c.Base)
	}
	if b.Cap() == 0 {
		b.Grow(batch * (len(c.BaseToken) + 8))
	}
	from := b.Len()
	var digits [20]byte
	b.Write(strconv.AppendInt(digits[:0], c.Base, 10))
	b.WriteByte(':')
	b.WriteString(c.BaseToken)
	return engine.Text(b.String()[from:])
}
