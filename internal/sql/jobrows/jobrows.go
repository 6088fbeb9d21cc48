// Package jobrows says in SQL how jobs stand: for counts and lists by state, and for the views quorate_jobs and quorate_demand.
//
// A job's state is not stored. Until the job ends it follows from the row of its start in the inbox, and afterwards from
// the status of its execution. Package facts has what both rest on.
package jobrows

import (
	"time"

	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// State is fleet.JobState.
type State string

// The states, which package fleet describes.
const (
	Scheduled State = "scheduled"
	Queued    State = "queued"
	Running   State = "running"
	Retrying  State = "retrying"
	Parked    State = "parked"
	Done      State = "done"
	Failed    State = "failed"
	Cancelled State = "cancelled"
)

// States are all of them, in the order of a job's life.
var States = []State{Scheduled, Queued, Running, Retrying, Parked, Done, Failed, Cancelled}

// IsOpen reports whether s is a state of a job that has not ended.
func (s State) IsOpen() bool {
	return s == Scheduled || s == Queued || s == Running || s == Retrying || s == Parked
}

// The conditions of indexes of the inbox. A query has to repeat one to the letter.

// Starts is the condition of the index by id, which has all starts. Another event is in it only if it has that word too.
func Starts(d engine.Dialect) string {
	return `name IS NULL AND ` + query.Instr(d) + `(event,'"` + inboxrow.StartKind + `"')>0`
}

// Touched is the condition of the index by definition and [Stage]. It has the events whose rows a worker has changed,
// which it never does for one that succeeds within a second.
const Touched = `name IS NULL AND (attempts+retry_at+parked>0 OR error<>'')`

// Tried is the condition of the other index by id. It has the events that hold up the others of their execution until their
// next attempt has ended.
const Tried = `retry_at>0 AND parked=0`

// isParked implies the condition of no index that has the parked events of all definitions. PostgreSQL takes an
// equality for rare, so it prefers the index of [ParkedOfDefinition] also while the table is small.
const isParked = `parked-0=1`

// ParkedOfDefinition is the condition of the index by definition and id that serves the view. A database can prove its
// second half only for a query that names a definition, and so never goes through all of it for an id.
const ParkedOfDefinition = isParked + ` AND definition_id IS NOT NULL`

// Delayed is the condition of the index by definition and due time. It has the events that were sent for later, are
// urgent or are delegated, without timers and parked ones. It is written so that no other query implies it.
const Delayed = `name IS NULL AND due*(1-parked)>0`

// The values of [Stage]. An index cannot depend on the time, so they tell only which states a row may have.
const (
	stagePutOff = "1" // scheduled, or queued once that time has come
	stageFailed = "2" // retrying
	stageNoted  = "3" // running, or any other open state if a crash has left the note or an error has its words
	stageParked = "4"
)

// Stage is the expression in that index.
func Stage(d engine.Dialect) string {
	return `(CASE WHEN parked=1 THEN ` + stageParked + ` WHEN ` + query.Instr(d) + `(error,'` + inboxrow.NoteStart + `')>0 THEN ` + stageNoted +
		` WHEN attempts>0 THEN ` + stageFailed + ` ELSE ` + stagePutOff + ` END)`
}

// Noted selects, by that index, the events that may have the note of a running handler.
func Noted(d engine.Dialect) string { return Touched + ` AND ` + Stage(d) + `=` + stageNoted }

// Waiting is what the state of an open job depends on, from the row of its start.
type Waiting struct {
	Parked      bool
	Error       string
	Attempts    int
	At, RetryAt time.Time
}

// State returns that state.
func (w Waiting) State(now time.Time) State {
	switch {
	case w.Parked:
		return Parked
	case facts.IsRunning(w.Error, now):
		return Running
	case w.Attempts > 0:
		return Retrying
	case w.At.After(now), w.RetryAt.After(now):
		return Scheduled
	}
	return Queued
}

// stateOf is [Waiting.State] for a row q of the inbox. now is in milliseconds, and until is [inboxrow.Until] of the same time.
func stateOf(d engine.Dialect, now, until string) string {
	return `CASE WHEN q.parked=1 THEN '` + string(Parked) + `'` +
		` WHEN ` + facts.SQLIsRunning(d, "q", until) + ` THEN '` + string(Running) + `'` +
		` WHEN q.attempts>0 THEN '` + string(Retrying) + `'` +
		` WHEN q.due>` + now + ` OR q.retry_at>` + now + ` THEN '` + string(Scheduled) + `'` +
		` ELSE '` + string(Queued) + `' END`
}
