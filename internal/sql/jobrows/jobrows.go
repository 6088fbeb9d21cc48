// Package jobrows says in SQL how jobs stand: for counts and lists by state, and for the views quorate_jobs and quorate_demand.
//
// A job's state is not stored. Until the job ends it follows from the row of its start in the inbox, and afterwards from
// the status of its execution. The fleet's package lifecycle has the same rules in Go, and a test compares the two.
package jobrows

import (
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

// The conditions of two indexes of the inbox. A query has to repeat one to the letter.

// Starts is the condition of the index by id, which has all starts. Another event is in it only if it has that word too.
func Starts(d engine.Dialect) string {
	return `name IS NULL AND ` + query.Instr(d) + `(event,'"` + inboxrow.StartKind + `"')>0`
}

// Touched is the condition of the index by definition and [Stage]. It has the events whose rows a worker has changed,
// which it never does for one that succeeds within a second.
const Touched = `name IS NULL AND (attempts+retry_at+parked>0 OR error<>'')`

// The values of [Stage]. An index cannot depend on the time, so they tell only which states a row may have.
const (
	stagePutOff = "1" // scheduled, or queued once that time has come
	stageFailed = "2" // retrying
	stageNoted  = "3" // running, or any other open state if a crash has left the note
	stageParked = "4"
)

// Stage is the expression in that index.
func Stage(d engine.Dialect) string {
	return `(CASE WHEN parked=1 THEN ` + stageParked + ` WHEN ` + query.Instr(d) + `(error,'` + inboxrow.NoteStart + `')>0 THEN ` + stageNoted +
		` WHEN attempts>0 THEN ` + stageFailed + ` ELSE ` + stagePutOff + ` END)`
}

// Noted selects, by that index, the events that have the note of a running handler.
func Noted(d engine.Dialect) string { return Touched + ` AND ` + Stage(d) + `=` + stageNoted }

// The rest of this file is about a row q of the inbox.

// isStart parses only the rows that may be a start, and that do not begin as Quorate writes one.
func isStart(d engine.Dialect) string {
	const kind = `"kind":"` + inboxrow.StartKind + `",`
	firstKind := query.Instr(d) + `(q.event,'"kind":')`
	return `CASE WHEN q.slot>=0 AND ` + firstKind + `>0 AND ` + firstKind + `=` + query.Instr(d) + `(q.event,'` + kind + `') THEN true` +
		` WHEN ` + query.Instr(d) + `(q.event,'"` + inboxrow.StartKind + `"')=0 THEN false` +
		` ELSE coalesce(` + textAt(d, "q.event", "kind") + `='` + inboxrow.StartKind + `',false) END`
}

// isWithdrawn tells that q was cancelled with its execution. Such a row may stay until it is due.
func isWithdrawn(d engine.Dialect) string {
	upTo := numberAt(d, "w.data", "history", inboxrow.Withdrawn)
	return `coalesce((SELECT CASE WHEN ` + hasKey(d, "w.data", inboxrow.Withdrawn) + ` THEN q.seq<=` + upTo + ` END` +
		` FROM executions w WHERE w.id=q.execution_id),false)`
}

// notePlace is where the note of a running handler begins in the row's error, counted from 1, or 0 if it has none.
func notePlace(d engine.Dialect) string {
	newline := `char(10)`
	if d == engine.PostgreSQL {
		newline = `chr(10)`
	}
	return `CASE WHEN q.error LIKE '%` + inboxrow.NoteStart + `% in process % on %' THEN ` +
		query.Instr(d) + `(` + newline + `||q.error,` + newline + `||'` + inboxrow.NoteStart + `') ELSE 0 END`
}

// stateOf is the state of the job that q starts. now is in milliseconds, and until is [inboxrow.Until] of the same time.
func stateOf(d engine.Dialect, now, until string) string {
	noteEnd := `substr(q.error,length(q.error)-` + inboxrow.UntilOffset + `)`
	hasLapsed := noteEnd + `>='` + inboxrow.UntilMark + `' AND ` + noteEnd + `<` + until
	return `CASE WHEN q.parked=1 THEN '` + string(Parked) + `'` +
		` WHEN ` + notePlace(d) + `>0 AND NOT (` + hasLapsed + `) THEN '` + string(Running) + `'` +
		` WHEN q.attempts>0 THEN '` + string(Retrying) + `'` +
		` WHEN q.due>` + now + ` OR q.retry_at>` + now + ` THEN '` + string(Scheduled) + `'` +
		` ELSE '` + string(Queued) + `' END`
}
