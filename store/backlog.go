package store

import "time"

// Backlog holds counts of the executions and inbox events of one definition, as a part of a
// fleet's status. To keep the query cheap, each count stops at 1,000. The query also reads at
// most 10,000 delayed events and 10,000 parked events (dead letters) in the whole database, so
// those two counts can be too low if there are more.
type Backlog struct {
	DefinitionID string
	// Running, Suspended and Failed count the executions with these statuses.
	Running, Suspended, Failed Count
	// Due counts events that are ready to be handled. Retrying counts events that have failed and
	// await another attempt. Delayed counts events that are scheduled for later, including timers
	// and events that a handler postponed. Parked counts dead letters, which wait for an operator.
	Due, Retrying, Delayed, Parked Count
	// DueSince is when the oldest due event became ready, or zero if there is none. It ignores
	// events of suspended executions, events whose handler is running within its timeout, and
	// events that wait behind a retrying event of the same execution.
	//
	// With a large backlog, DueSince is an estimate. If the definition's first 1,000 events are all
	// ignored or retrying, only a sample of the later events is examined. Of the overdue timers,
	// only the oldest 1,000 across all definitions are sure to be examined.
	DueSince time.Time `json:",omitzero"`
	// DueExecution is the execution id of the oldest due event. It is empty if that event is a
	// timer, or if no event is due.
	DueExecution string `json:",omitempty"`
	// DueError is the last error of the oldest due event, or a note that its handler is taking
	// long.
	DueError string `json:",omitempty"`
}
