// Package inboxrow says what a row of the inbox means, and in which order the rows of one
// execution are handled. The scheduler, the store's listings and fleettest all take the order from here.
//
// The inbox has few indexes. An ordinary event is in one small index, by definition, which holds no timers. So the
// oldest due event is found exactly, even beside a million timers. Timers, delayed events and parked events stay
// longer, and are also indexed by execution. The indexes of schema/search.go serve only those who look. One of
// them has each start by its id, so that a look at a job does not depend on the backlog.
package inboxrow

import (
	"time"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Kinds of the events with which the fleet controls an execution.
const (
	// StartKind begins a child, a job or a run.
	StartKind = "start"
	// WakeKind tells an owner that somebody changed the execution or its events.
	WakeKind = "fleet:wake"
	// CancelKind asks the execution to end.
	CancelKind = "fleet:cancel"
)

// Reusable is in the History of an execution that an event may start again after it has finished.
const Reusable = "quorate_reusable"

// Withdrawn is in the History of an execution whose waiting events were cancelled with it. Whether later
// ones start it again, only its definition tells.
const Withdrawn = "withdrawn_up_to"

// The keys of History that the view of jobs reads. Package record describes them.
const (
	JobRecord   = "quorate_job"
	RunHeader   = "quorate_workflow"
	RunBuffer   = "quorate_journal"
	HaltedBy    = "halted_by"
	ParkedFrom  = "parked_from"
	LastFailure = "last_failure"
)

// Unstarted is in the History of an execution that was stored before it had handled any event. NoState is in that of one
// that went on or ended without its first event.
const (
	Unstarted = "unstarted_at_version"
	NoState   = "quorate_no_state"
)

// PeriodicPrefix and the name of a periodic job are the id of the execution that holds its schedule.
const PeriodicPrefix = "periodic/"

// RunParkedBy is in the History of a parked run, even if the run has not begun.
const RunParkedBy = "run_parked_by"

// CancelledLate is in the History of a reusable run that was asked to cancel while it compensated for a failure.
const CancelledLate = "quorate_cancelled_late"

// FirstSeq is in the Meta of an event that was sent again, and holds its first sequence number.
const FirstSeq = "quorate_first_seq"

// PrefixKey holds the prefix of fleet.Under. It is in the Meta of a start, and in the History of the execution that the start begins.
const PrefixKey = "quorate_prefix"

// Packed is the only member of an object that stands for another JSON value.
const Packed = "$value"

// Replaceable is in the Meta of a timer that each plain event of its execution replaces.
const Replaceable = "quorate_replaceable"

// The stored format reserves the two earliest due times.
var (
	// UrgentAt is the due time of rows that have priority.
	UrgentAt = time.UnixMilli(1).UTC()
	// DelegatedAt is the due time of rows that any process may handle. A query up to this time
	// leaves out all delayed events.
	DelegatedAt = time.UnixMilli(2).UTC()
)

// Class is a row's place in the order. An earlier class goes first, except that Delayed and Plain
// rows are interleaved: see [Queue.All].
type Class uint8

// The classes.
const (
	Wake    Class = iota // runs no handler
	Cancel               // a request to cancel that was not tried yet
	Urgent               // a replayed event, or a request to cancel that was tried
	Started              // tried or delegated, so no ordinary event may come before its next attempt
	Delayed              // a timer, or sent for later
	Plain
)

// Columns is what decides the meaning of a row.
type Columns struct {
	Seq                  int64
	Kind                 string
	Created, At, RetryAt time.Time
	Attempts, Crashes    int
	Delegated, Replayed  bool
	Replaceable          bool // it matters only after an attempt
}

// Row is what the order needs of a row. Times are microseconds since 1970.
type Row struct {
	Seq int64
	// Since is when the event arrived or fell due, whichever is later.
	Since int64
	// NotBefore is its due time or the end of its backoff.
	NotBefore int64
	Class     Class
	// Yields tells that it has failed and is [Replaceable], so all rows that are due go before its next attempt.
	Yields bool
}

// Row interprets the columns.
func (c Columns) Row() Row {
	r := Row{Seq: c.Seq, Since: max(c.Created.UnixMicro(), c.At.UnixMicro()), NotBefore: max(c.At.UnixMicro(), c.RetryAt.UnixMicro())}
	tried := c.Attempts > 0 || c.Crashes > 0 || !c.RetryAt.IsZero()
	started := tried || c.Delegated
	delegatedUrgent := c.Delegated && (c.Replayed || c.Kind == CancelKind)
	urgent := c.At.Equal(UrgentAt) || delegatedUrgent
	switch {
	case urgent && c.Kind == WakeKind:
		r.Class = Wake
	case urgent && c.Kind == CancelKind && !started:
		r.Class = Cancel
	case urgent:
		r.Class = Urgent
	case started:
		onlyFailed := c.Attempts > 0 && c.Crashes == 0 && !c.Delegated
		r.Class, r.Yields = Started, c.Replaceable && onlyFailed
	case c.At.IsZero():
		r.Class = Plain
	default:
		r.Class = Delayed
	}
	return r
}

// Due reports whether the row may be handled now.
func (r Row) Due(now time.Time) bool { return r.NotBefore <= now.UnixMicro() }

// The conditions of the indexes by which operators find rows among a million timers. A query has to repeat one to the
// letter. They imply that of no other index, which leaves the planner no choice.

// SQLPlain and SQLLasting are those of the indexes by definition and by execution.
const (
	SQLPlain   = `due=0 AND parked=0`
	SQLLasting = `(name IS NOT NULL OR due>0 OR parked=1)`
)

// SQLEntryColumns are the columns from which a store.InboxEntry is made.
const SQLEntryColumns = `seq AS seq,definition_id AS definition,execution_id AS id,due AS due,name AS name,event AS event,` +
	`CASE WHEN slot<0 THEN arrived END AS arrived,exhausted_after AS exhausted_after,exhausted_by AS exhausted_by,` +
	`attempts AS attempts,crashes AS crashes,replayed AS replayed,retry_at AS retry_at,error AS error,max_attempts AS max_attempts,earlier_errors AS earlier_errors,` +
	`was_due AS was_due`

// SQLAside selects the events that are delayed, urgent or parked, without timers.
const SQLAside = `name IS NULL AND due+parked>0`

// SQLTick selects the timers that may be the tick of a schedule.
func SQLTick(d engine.Dialect) string {
	return `name IS NOT NULL AND ` + query.Instr(d) + `(event,'"` + TickKey + `"')>0`
}

// TickKey is in the Meta of a tick.
const TickKey = "cron_tick"
