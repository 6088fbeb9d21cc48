// Package overload describes how the store's queues behave when callers submit more than the
// database can take. Package batcher applies the rule, and package actor supplies the [Policy].
//
// # The rule
//
// An operation has a time limit, which begins when the queue accepts it. By default the limit
// begins again whenever the database answers a request while the operation waits for its turn and
// its caller's context has not ended. Once an operation has run out of time, the queue is
// overloaded for the length of one limit. It then sends no operation whose answer would probably
// come too late, as long as a younger one can take its place: a write fails as not applied, and a
// read is passed over. A request that has reached the server is not repeated merely because its
// oldest operation has run out of time.
//
// The rule works only while operations wait in the store's queue, rather than inside the database.
// So batches shrink when requests take too much of their operations' time: see [Pace].
package overload

import (
	"fmt"
	"time"
)

// Policy tells a batcher what it needs to know about its items to apply the rule. The functions
// run under the batcher's lock.
type Policy[T any] struct {
	// IsStrict is set if the user has chosen the time limit, which then never begins again.
	IsStrict bool
	// ForReads is set if an item is useless once its caller has left, and has no order to keep.
	ForReads bool
	// Caller describes who waits for an item.
	Caller func(T) Caller
	// MaxWait returns how long an item stays valid. It may be nil.
	MaxWait func(T) time.Duration
	// Trouble returns an error while the database is known to be unreachable.
	Trouble func() error
}

// Grace returns how long an operation in flight may exceed its time limit. A request that ends at
// the same limit may have a definite outcome, and gets the chance to report it first.
func Grace(limit time.Duration) time.Duration { return min(limit/10, 250*time.Millisecond) }

// LongWait is the time in a queue from which operators should hear of it.
const LongWait = 5 * time.Second

// Backlog describes a queue that moves, but makes its operations wait for long.
type Backlog struct {
	// Length is the number of pending operations.
	Length int
	// Delay is how long the operation at the head of the queue has waited.
	Delay time.Duration
}

// Advice names the options that keep a queue short.
const Advice = "to shorten the queue, set actor.WithMaxPending, and use Try to refuse what does not fit"

func (b *Backlog) Error() string {
	return fmt.Sprintf("the database is answering, but operations arrive faster: %d are pending, with a delay of %v; %s",
		b.Length, b.Delay.Round(time.Millisecond), Advice)
}

// Depth is a snapshot of a queue for metrics.
type Depth struct {
	// Length is the number of operations that are queued or in flight.
	Length int
	// Age is the time since the oldest of them was accepted.
	Age time.Duration
}

// Plus returns the depth of two queues together.
func (d Depth) Plus(other Depth) Depth {
	return Depth{Length: d.Length + other.Length, Age: max(d.Age, other.Age)}
}
