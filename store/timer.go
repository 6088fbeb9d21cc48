package store

import (
	"math"
	"strconv"
	"strings"
	"time"
)

// TimerOp schedules or cancels a timer in [Commit.Timers]. Create one with [Schedule] or
// [CancelTimer].
type TimerOp struct {
	// Path names the timer within its execution; it may be empty.
	Path string
	// FireAt is when the timer is due. It is ignored if Cancel is set.
	FireAt time.Time
	// Cancel removes the timer, if it exists.
	Cancel bool
}

// Schedule returns an operation for [Commit.Timers] that sets a timer to be due at the given time.
// path is your name for the timer within its execution. The operation replaces the execution's
// existing timer with that name.
func Schedule(path string, at time.Time) TimerOp {
	return TimerOp{Path: path, FireAt: at}
}

// CancelTimer returns an operation for [Commit.Timers] that removes the execution's timer named
// path, if it exists.
func CancelTimer(path string) TimerOp { return TimerOp{Path: path, Cancel: true} }

// Timer is a stored timer, as returned by [Store.DueTimers].
type Timer struct {
	// ExecutionID identifies the execution, and Path names the timer within it.
	ExecutionID, Path string
	// FireAt is when the timer is due.
	FireAt time.Time

	seconds float64 // as stored, to the last bit
}

// at returns FireAt as it is stored.
func (t Timer) at() float64 {
	if t.FireAt.Equal(fromSeconds(t.seconds)) {
		return t.seconds
	}
	return toSeconds(t.FireAt)
}

// EventID returns an id with which to deduplicate this firing of the timer. Record it in
// [Commit.ProcessedEvent] when you handle the timer. The id is derived from ExecutionID, Path and
// FireAt, so every service that uses the same tables computes the same id, and can tell that the
// timer has been handled.
func (t Timer) EventID() string {
	return "timeout:" + t.ExecutionID + ":" + t.Path + ":" + pythonFloat(t.at())
}

// pythonFloat formats a number as Python's repr does.
func pythonFloat(f float64) string {
	if abs := math.Abs(f); abs != 0 && (abs < 1e-4 || abs >= 1e16) {
		return strconv.FormatFloat(f, 'e', -1, 64)
	}
	text := strconv.FormatFloat(f, 'f', -1, 64)
	if !strings.Contains(text, ".") {
		text += ".0"
	}
	return text
}
