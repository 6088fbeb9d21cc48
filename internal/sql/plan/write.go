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
	// Uncertain is set by the store when a request with this write ends without a definite response. That request may
	// have applied the write, or may still apply it, whatever later responses say.
	Uncertain bool
	// Aborted is set by the store when a conflict has aborted a request with this write. A proxy may have duplicated
	// that request, in which case the conflict was with its applied first copy.
	Aborted bool
	// IsLocal is set by the sender if the write is a [SingleEvent] that its own process will handle.
	IsLocal bool

	ID    string // the execution; empty for acknowledgements
	Token string // identifies a commit, an appended trace step or a send

	*Commit // set for KindCommit
	*Plain  // set for all other kinds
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
	KindDelete // planned by package cleanup, and never part of a [Plan]

	numKinds
)

// Commit is the new row of an execution, with its side effects.
type Commit struct {
	Base       int64  // the version it was built on, 0 to create
	BaseToken  string // the token of that version, if BaseKnown
	BaseKnown  bool
	Version    int64 // the version to store; above Base+1 only if Base is 0 or Relist is set
	Relist     bool  // the indexed columns, Definition, List and Moved, may change
	Created    int64 // when the execution was created, in microseconds since 1970; 0 if that is not known
	Moved      int64 // the time by which lists sort the execution, in microseconds since 1970
	Definition string
	List       string // the key by which lists find the execution, from its status and parent
	Summary    string // what lists show, so that they need not read Data
	Data       string // the execution as JSON
	Joint      *Joint // or nil

	*SideEffects // nil if the commit writes only the state
}

// SideEffects holds what a commit writes in addition to the state, and the resulting sequence numbers.
type SideEffects struct {
	SideRows

	// [Plan.Read] sets the sequence numbers of Emits, Spawns and Sends, if the results show them.
	OutboxSeqs, SpawnSeqs, SendSeqs SeqRange
}

// SideRows are the rows of a commit's side effects. They are immutable, so copies of a commit can share them.
type SideRows struct {
	Processed Processed
	Emits     []Emit
	Fires     []Timer // timers to remove; the commit loses if one is missing
	Cancels   []string
	Schedules []Timer
	Spawns    []Spawn
	Trace     string
	Takes     []InboxRow // events to remove; the commit loses if one is missing
	Stops     []string   // names of delayed events of the execution, which are removed
	Sends     []Send
	Replies   []Reply
	Labels    []Label
	Children  []Child
	Journal   []JournalRow
	// RequiredEvents must be in the inbox, or the database refuses the commit. They fence a commit that creates its
	// execution and takes no event, since it has no version to compare.
	RequiredEvents []InboxRow
	// StreamEnd is the position at which the execution's stream must end, or 0 for no condition. The database refuses
	// the commit if the stream has a row there.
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

// Processed holds rows of processed_events. At is in microseconds since 1970.
type Processed struct {
	Events []string
	At     int64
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

// Slot returns the partition of the inbox for an execution. The high bits are a hash of the definition, and the low
// byte is a hash of the id modulo Slots.
func Slot(definition, id string) int64 { return int64(fnv32a(definition))<<8 | int64(fnv32a(id)%Slots) }

func fnv32a(s string) uint32 {
	h := uint32(2166136261)
	for i := range len(s) {
		h = (h ^ uint32(s[i])) * 16777619
	}
	return h
}

// Slots is the number of partitions of each definition.
const Slots = 64

// InboxRow identifies a row of the inbox, even if a failover has caused its sequence number to be reused.
type InboxRow struct {
	Seq         int64
	Execution   string // "" matches any; a commit takes only rows of its own execution
	Fingerprint string // a text that the row's event contains
}

// Deferral is the new delivery state of an event whose handling failed.
type Deferral struct {
	InboxRow
	Attempts int
	Crashes  int
	RetryAt  int64 // in milliseconds since 1970
	Noted    int64 // the current time in milliseconds, or 0 if it should not be stored
	Parked   bool
	Passed   bool // the event is delegated to all processes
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
	Seqs  []int64 // the sequence numbers to acknowledge
	Drops []Drop
	Reply *Reply // the reply to the only event in Drops
	Sends []Send // the events to send, or those that announce the Drops
	Defer *Deferral
	Timer Timer  // the timer to delete
	Step  string // the step to append to the trace

	Checkpoints *Checkpoints
	Append      *Append

	// TokenOwner is the write whose token covers all sends of this write's first request. If it is nil, the write
	// uses its own token. See [ShareToken].
	TokenOwner *Write
	// SecondToken is set for an event with a deduplication key: see [OnceTokens].
	SecondToken string
	// KindTokens are set too if the event is sent to a given id: see once_kinds.go.
	KindTokens [2]string
	// Request has the digests of such an event's request, or none. [Plan.Read] sets IsOtherRequest. See once_request.go.
	Request        []string
	IsOtherRequest bool
	// Holder is the id that holds the key of a write with a receipt, set by [Plan.Read]: see receipt.go.
	Holder   string
	SendSeqs SeqRange // the sequence numbers of Sends, set by [Plan.Read]
}

// SeqRange is a run of sequence numbers without gaps.
type SeqRange struct {
	First int64
	Len   int
}

// Consumes reports whether the commit handles events or timers, and therefore loses if they are gone or
// already processed.
func (c *Commit) Consumes() bool {
	return c.SideEffects != nil && (len(c.Fires)+len(c.Takes) > 0 || c.needsNewEvents())
}

// needsNewEvents reports whether the commit loses if one of its events is already recorded. A new execution has
// processed nothing.
func (c *Commit) needsNewEvents() bool { return c.Base > 0 && len(c.Processed.Events) > 0 }

// countSideRows returns how many rows a commit writes beside the state.
func (c *Commit) countSideRows() int {
	if c.SideEffects == nil {
		return 0
	}
	n := len(c.Emits) + len(c.Fires) + len(c.Cancels) + len(c.Schedules) + len(c.Spawns) + len(c.Takes) + len(c.Stops) + len(c.Sends) + len(c.Replies) + len(c.Labels) + len(c.Children) + len(c.Journal) + len(c.RequiredEvents) + len(c.Statements)
	n += len(c.Processed.Events)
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

// expectedVersion returns the value that the compare-and-swap expects: 0 for a new execution, "version:token", or
// only the version if the token is unknown. It is one parameter, because rqlite decodes, logs and binds each
// parameter on every node. The strings of a batch share the buffer b, which is sized for batch commits.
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

// expectedText is expectedVersion for PostgreSQL, where all values of a column must have the same type.
func (c *Commit) expectedText(b *strings.Builder, batch int) engine.Value {
	if c.Base == 0 || !c.BaseKnown {
		return engine.Text(strconv.FormatInt(c.Base, 10))
	}
	return c.expectedVersion(b, batch)
}
