package lifecycle

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// This file builds the executions, events and definitions of the table tests.

var now = time.Date(2026, time.January, 1, 0, 0, 0, 0, time.UTC)

// Definitions of each sort. Only the kind "open" creates an execution of the first two.
var (
	plain          = rules(func(r *Rules) { r.CreatedBy = []string{"open"} })
	reused         = rules(func(r *Rules) { r.CreatedBy, r.Reuse = []string{"open"}, true })
	job            = rules(func(r *Rules) { r.Job, r.Reuse = true, true })
	workflow       = rules(func(r *Rules) { r.Workflow = true })
	reusedWorkflow = rules(func(r *Rules) { r.Workflow, r.Reuse = true, true })
)

func rules(change func(*Rules)) *Rules {
	r := &Rules{Name: "d", Knows: func(string) bool { return true }}
	change(r)
	return r
}

// unstored returns an execution that has no row.
func unstored() *store.Execution { return record.New("d", "x") }

// stored returns an execution that has handled an event, and then went through some changes.
func stored(changes ...func(*store.Execution)) *store.Execution {
	x := unstored()
	x.Version = 1
	x.CreatedAt = now
	for _, change := range changes {
		change(x)
	}
	return x
}

func done(x *store.Execution)    { record.End(x, store.StatusDone, record.Done, "") }
func failed(x *store.Execution)  { record.End(x, store.StatusFailed, record.Failed, "") }
func foreign(x *store.Execution) { x.DefinitionID = "other" }

// cancelledUpTo ends an execution, and withdraws its events up to a number.
func cancelledUpTo(seq int64) func(*store.Execution) {
	return func(x *store.Execution) {
		record.End(x, store.StatusCancelled, record.Cancelled, "")
		record.CancelEventsUpTo(x, seq)
	}
}

func haltedBy(e *store.InboxEntry) func(*store.Execution) {
	return func(x *store.Execution) { record.Halt(x, e, "no") }
}

func childOf(p record.Parent) func(*store.Execution) {
	return func(x *store.Execution) { record.SetParent(x, p) }
}

// runWith makes an execution the run of a workflow.
func runWith(h runlog.Header) func(*store.Execution) {
	h.Entries = 1
	return func(x *store.Execution) { _ = record.SetRunHeader(x, h) }
}

// The first parent has not chosen the id of its child. The other two have chosen the same.
var (
	spawner = record.Parent{Definition: "p", ID: "spawner"}
	mother  = record.Parent{Definition: "p", ID: "mother", Token: "m"}
	father  = record.Parent{Definition: "p", ID: "father", Token: "f"}
)

func event(kind string, seq int64, changes ...func(*store.InboxEntry)) *store.InboxEntry {
	e := &store.InboxEntry{Seq: seq}
	e.DefinitionID = "d"
	e.ExecutionID = "x"
	e.Event = store.Event{ID: fmt.Sprintf("%0*d", record.CallIDLength, seq), Kind: kind, CreatedTime: now}
	for _, change := range changes {
		change(e)
	}
	return e
}

func start(seq int64, changes ...func(*store.InboxEntry)) *store.InboxEntry {
	return event(record.StartKind, seq, changes...)
}

// request returns an urgent request to cancel.
func request(seq int64, changes ...func(*store.InboxEntry)) *store.InboxEntry {
	return event(record.CancelKind, seq, append([]func(*store.InboxEntry){urgent}, changes...)...)
}

func urgent(e *store.InboxEntry)    { e.At = inboxrow.UrgentAt }
func inTurn(e *store.InboxEntry)    { e.At = time.Time{} }
func delayed(e *store.InboxEntry)   { e.At = now.Add(time.Hour) }
func parked(e *store.InboxEntry)    { e.Parked = true }
func exhausted(e *store.InboxEntry) { e.ExhaustedAfter = 1 }
func call(e *store.InboxEntry)      { record.AskForReply(&e.Event, false) }
func named(e *store.InboxEntry)     { e.Name = strings.TrimPrefix(e.Event.Kind, record.TimerPrefix) }

func replayed(e *store.InboxEntry) {
	urgent(e)
	e.Replayed = true
}

// from lets a parent send the start of its child, or a request to cancel it.
func from(p record.Parent) func(*store.InboxEntry) {
	return func(e *store.InboxEntry) { _ = record.NameParent(&e.Event, p) }
}

// none is a search that has found nothing.
var none = Known[*store.InboxEntry](nil)

// row is a line of a table test whose rule lacks nothing.
type row[T comparable] struct {
	name      string
	got, want T
}

func check[T comparable](t *testing.T, rows []row[T]) {
	t.Helper()
	for _, r := range rows {
		if r.got != r.want {
			t.Errorf("%s: %v, want %v", r.name, r.got, r.want)
		}
	}
}
