package store

import (
	"fmt"
	"slices"
	"time"
)

// Execution is a versioned record, stored as one JSON document under its id. Create one with
// [NewExecution].
//
// Keep your own data in Context. The store itself uses ID and Version and, for lists, the fields
// that also appear in [Summary].
//
// A loaded Execution preserves its JSON: when it is encoded again, unchanged and unknown fields
// keep their exact text. An absent optional field reads as its default, and stays absent until you
// set it. In nullable fields, "" or 0 means null. If a string field holds another JSON type, it
// reads as "", and the stored value is preserved until you set the field.
//
// An Execution is not safe for concurrent use. [Execution.Clone] returns an independent copy.
type Execution struct {
	// ID identifies the execution. NewExecution sets it with [NewID], and you may choose another id
	// before the first commit.
	ID string
	// DefinitionID names the kind of execution, such as "order". Lists filter by it.
	DefinitionID string
	// Version is the version that was loaded, or 0 for a new execution. Each commit checks it
	// against the stored version, and then increments the stored version.
	Version int64
	// Context holds the application's data. For a typed record, that is its value.
	Context Object
	// ExpiresAt is when the execution expires, by the database's clock. The zero time means never. From then on, the
	// typed calls of package actor treat it as deleted. Other calls see it until an asynchronous store has deleted it,
	// which one does if it uses typed records or has committed an expiry. A fleet parks the events for an execution that
	// has an expiry. The time is stored to about a microsecond.
	ExpiresAt time.Time
	// Status is the execution's lifecycle state. NewExecution sets it to [StatusPending].
	Status Status
	// CreatedAt, UpdatedAt and FinishedAt belong to the application; the store never
	// changes them. The zero time means null.
	CreatedAt  time.Time
	UpdatedAt  time.Time
	FinishedAt time.Time

	// The fields below serve a fleet, or a program that runs state machines. Records need none of them.
	//
	// Outcome describes how the execution ended. It may be empty.
	Outcome string
	// Error is the message of the error that made the execution fail, or "".
	Error string
	// History holds further data. A fleet keeps its own bookkeeping there.
	History Object
	// Priority is a number from 0 to 4, by default 0. The store orders nothing by it. A fleet sets it,
	// and favours executions with a higher priority when it assigns workers.
	Priority int
	// ParentID is the id of the execution that spawned this one. ChildID identifies this execution
	// among that parent's children. Both may be empty.
	ParentID string
	ChildID  string
	// Children maps each child's id to its [Child] record: see [Execution.Child] and
	// [Execution.SetChild]. A fleet empties this field once there are many children, so use
	// [ListQuery.ParentID] to list them.
	Children Object
	// RootPath is the path of the state at which the execution starts, for programs that run state
	// machines.
	RootPath string
	// ActivePath is the path of the current state within the definition, or "".
	ActivePath string
	// Deferred holds events that the application's state machine has postponed. The store does not
	// deliver them.
	Deferred List
	// InvokeSeq counts the invocations that the application's state machine has made, keyed by the
	// state's path. The store never changes it.
	InvokeSeq Object
	// ProcessedEvents is a counter for the application's use. The store never changes it.
	ProcessedEvents int64
	// DefinitionFQN is the fully qualified name of the definition, or "". It belongs to the format of
	// harel, whose tables Quorate shares (see docs/sharing.md). A fleet leaves it as it is.
	DefinitionFQN string

	origin *jsonDocument // what it was decoded from, or nil
	base   base
}

// base is what is known of the row of an execution's loaded version.
type base struct {
	token            string // of the commit that made the version
	definition, list string // the indexed columns
	parent, err      string // by which it is found
	created, moved   int64  // in microseconds since 1970, 0 if that is not known
	expires          int64  // see expiryMicros
}

// known reports whether the execution came from a row. Each has a status.
func (b *base) known() bool { return b.list != "" }

var executionFields = [...]field{
	{"id", 0}, {"definition_id", 0}, {"definition_fqn", loose | nullable}, {"root_path", loose},
	{"status", 0}, {"outcome", loose | nullable}, {"error", loose | nullable}, {"active_path", loose | nullable},
	{"history", 0}, {"context", 0}, {"processed_events", 0}, {"version", 0}, {"priority", 0},
	{"parent_id", loose | nullable}, {"child_id", loose | nullable}, {"deferred", 0}, {"children", 0},
	{"invoke_seq", 0}, {"created_at", sparse}, {"updated_at", sparse}, {"finished_at", sparse},
	{"expires_at", loose | sparse},
}

// values returns where the Go fields are, in the order of executionFields. Only the
// version is elsewhere, as a commit writes another one than the Execution has.
func (e *Execution) values(version *int64) [len(executionFields)]any {
	return [...]any{
		&e.ID, &e.DefinitionID, &e.DefinitionFQN, &e.RootPath,
		(*string)(&e.Status), &e.Outcome, &e.Error, &e.ActivePath,
		&e.History, &e.Context, &e.ProcessedEvents, version, &e.Priority,
		&e.ParentID, &e.ChildID, &e.Deferred, &e.Children,
		&e.InvokeSeq, (*seconds)(&e.CreatedAt), (*seconds)(&e.UpdatedAt), (*seconds)(&e.FinishedAt),
		(*seconds)(&e.ExpiresAt),
	}
}

const maxPriority = 4

// NewExecution returns an execution whose type is definitionID, such as "order", with an id from
// [NewID], [StatusPending] and version 0. It is not stored until you commit it.
func NewExecution(definitionID string) *Execution {
	return &Execution{ID: NewID(), DefinitionID: definitionID, Status: StatusPending}
}

// Clone returns an independent copy. It is cheap, because the copies share their immutable JSON
// text.
func (e *Execution) Clone() *Execution {
	clone := *e
	return &clone
}

// MarshalJSON returns the execution as compact JSON, including its Version. It fails if the result
// could not be loaded again, for example because the status is invalid. See [Object.MarshalJSON]
// about HTML escaping.
func (e Execution) MarshalJSON() ([]byte, error) {
	if problem := e.problem(); problem != "" {
		return nil, fmt.Errorf("store: execution %q: %s", e.ID, problem)
	}
	return e.appendJSON(nil, e.Version)
}

// UnmarshalJSON decodes data into e, replacing its contents. It returns an [*InvalidDataError] if
// data is not a valid execution.
//
// Unlike a loaded execution, the result does not record which commit wrote its version (see
// [Committed.Token]). When you commit it, the conflict check therefore compares only ID and
// Version.
func (e *Execution) UnmarshalJSON(data []byte) error {
	parsed, err := parseExecution(string(data))
	if err != nil {
		return err
	}
	*e = *parsed
	return nil
}

// appendJSON appends the Execution as compact JSON, with the given version.
func (e *Execution) appendJSON(dst []byte, version int64) ([]byte, error) {
	size := 512 + len(e.History.raw) + len(e.Context.raw) + len(e.Children.raw) +
		len(e.InvokeSeq.raw) + len(e.Deferred.raw) + len(e.Outcome) + len(e.Error)
	if e.origin != nil { // a change adds at most what it puts in
		size = max(size, len(e.origin.raw)+64)
	}
	values := e.values(&version)
	return appendFields(slices.Grow(dst, size), e.origin, executionFields[:], values[:])
}

// problem says what no document may have, or "".
func (e *Execution) problem() string {
	switch {
	case e.ID == "":
		return "id is missing or empty"
	case e.DefinitionID == "":
		return "definition_id is missing or empty"
	case !e.Status.Valid():
		return "status is missing or not one that is known"
	case e.Version < 0:
		return "version is negative"
	case e.Priority < 0 || e.Priority > maxPriority:
		return "priority is not one of 0 to 4"
	}
	return ""
}

// decodeExecution returns the Execution in data, the row of that id and version.
// The texts in it share data's memory. Its errors are [*InvalidDataError].
func decodeExecution(id, data string, version int64) (*Execution, error) {
	e, err := parseExecution(data)
	if err != nil {
		return nil, &InvalidDataError{ID: id, Reason: err.Reason}
	}
	if e.ID != id {
		return nil, &InvalidDataError{ID: id, Reason: "the id in the document is another"}
	}
	e.Version = version
	return e, nil
}

// parseExecution decodes a document by itself. It returns the concrete error
// type, for decodeExecution to put the row's id in.
func parseExecution(text string) (*Execution, *InvalidDataError) {
	d, err := parseDocument(text, executionFields[:])
	if err != nil {
		return nil, &InvalidDataError{Reason: err.Error()}
	}
	e := &Execution{origin: d}
	values := e.values(&e.Version)
	problem := d.read(executionFields[:], values[:])
	if problem == "" {
		problem = e.problem()
	}
	if problem != "" {
		return nil, &InvalidDataError{ID: e.ID, Reason: problem}
	}
	return e, nil
}
