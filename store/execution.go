package store

import (
	"fmt"
	"slices"
	"time"
)

// Execution is one durable record: what the store keeps under an id, as one JSON
// document.
//
// The store itself uses ID and Version, and the fields of [Summary] for lists. All
// others are the application's. Context takes any JSON and is enough for most; the
// rest is there for programs that run state machines, of which a definition says how
// an execution moves.
//
// An Execution that was loaded remembers the text it came from. When it is
// encoded again, each field that still has its loaded value keeps its literal
// text, and so do fields of the document that are not known here. Optional fields
// that were absent read as their defaults and stay absent until they are set.
//
// For the fields that may be null, "" or 0 means null. A text field whose stored
// value is neither text nor null reads as "", and keeps its value until it is set.
//
// An Execution is not safe for concurrent use; [Execution.Clone] returns an
// independent copy.
type Execution struct {
	// ID identifies the Execution. By default 32 lower-case hexadecimal digits.
	ID string
	// DefinitionID names the kind of execution, such as "order". Lists filter by it.
	DefinitionID string
	// DefinitionFQN is the fully qualified name of the definition, or "". It belongs to the format of
	// harel, whose tables Quorate shares (see docs/sharing.md). A fleet leaves it as it is.
	DefinitionFQN string
	// RootPath is the path in the definition at which the run starts.
	RootPath string
	// Status is one of the seven statuses, [StatusPending] in a new Execution.
	Status Status
	// Outcome says how the run ended, or "".
	Outcome string
	// Error is what made the run fail, or "".
	Error string
	// ActivePath is the path in the definition where the run stands, or "".
	ActivePath string
	// History and Context belong to the application.
	History Object
	Context Object
	// ProcessedEvents is a counter of the application's. The store never changes it.
	ProcessedEvents int64
	// Version is the version at which the Execution was loaded, 0 if it never was
	// stored. The store counts it, a commit tests it.
	Version int64
	// Priority is 0 to 4, by default 0.
	Priority int
	// ParentID and ChildID are the ids of the Execution that spawned this one, and
	// of this one among its parent's children, or "".
	ParentID string
	ChildID  string
	// Deferred are events put aside to be handled later.
	Deferred List
	// Children maps the ids of children to what is known of them: see
	// [Execution.Child] and [Execution.SetChild]. A fleet empties it once there are many,
	// so list them by [ListQuery.ParentID] instead.
	Children Object
	// InvokeSeq maps a path to the number of invocations there.
	InvokeSeq Object
	// CreatedAt, UpdatedAt and FinishedAt belong to the application; the store never
	// changes them. The zero time means null.
	CreatedAt  time.Time
	UpdatedAt  time.Time
	FinishedAt time.Time

	origin *jsonDocument // what it was decoded from, or nil
	base   base
}

// base is what is known of the row of an execution's loaded version.
type base struct {
	token            string // of the commit that made the version
	definition, list string // the indexed columns
	parent, err      string // by which it is found
	created, moved   int64  // in microseconds since 1970, 0 if that is not known
}

// known reports whether the execution came from a row. Each has a status.
func (b *base) known() bool { return b.list != "" }

var executionFields = [...]field{
	{"id", 0}, {"definition_id", 0}, {"definition_fqn", loose | nullable}, {"root_path", loose},
	{"status", 0}, {"outcome", loose | nullable}, {"error", loose | nullable}, {"active_path", loose | nullable},
	{"history", 0}, {"context", 0}, {"processed_events", 0}, {"version", 0}, {"priority", 0},
	{"parent_id", loose | nullable}, {"child_id", loose | nullable}, {"deferred", 0}, {"children", 0},
	{"invoke_seq", 0}, {"created_at", sparse}, {"updated_at", sparse}, {"finished_at", sparse},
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
	}
}

const maxPriority = 4

// NewExecution returns a new Execution of a definition, to be changed and then
// committed: with a new id ([NewID]), status PENDING and version 0.
func NewExecution(definitionID string) *Execution {
	return &Execution{ID: NewID(), DefinitionID: definitionID, Status: StatusPending}
}

// Clone returns an independent copy. It is cheap: the texts are shared, and
// nothing can change them.
func (e *Execution) Clone() *Execution {
	clone := *e
	return &clone
}

// MarshalJSON returns the Execution as compact JSON, with its Version. It fails
// for what could not be loaded again, such as an unknown status. Note that
// json.Marshal escapes <, > and & in what it gets from here; a json.Encoder with
// SetEscapeHTML(false) does not.
func (e Execution) MarshalJSON() ([]byte, error) {
	if problem := e.problem(); problem != "" {
		return nil, fmt.Errorf("store: execution %q: %s", e.ID, problem)
	}
	return e.appendJSON(nil, e.Version)
}

// UnmarshalJSON replaces the Execution by the one in data. It fails with an
// [*InvalidDataError] if data is not an Execution. The result is not tied to a
// stored row by anything but its ID and Version.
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
