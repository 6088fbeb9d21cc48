// Package heldup is how writes that have to wait get out of the way of others. A request that is
// held up is sent again in parts, until each write that waits is alone. Its context tells the engine
// how far that has come, and the engine grants time and connections accordingly.
//
// On PostgreSQL a write can wait for another transaction, or run a slow statement. It must then hold neither a flight
// nor a connection that others need. store/split.go parts a batch of commits, and actor/aside.go takes the parts out
// of their flight. Event logs and coordination part their batches in the same way. store/postgres/quotas.go has what
// each [State] is granted.
//
// A batch that a server has refused is divided in the same way, until each write to blame is alone: see [RefusalLimit].
package heldup

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// State is what is known of the writes of a request.
type State uint8

// The states.
const (
	Unmanaged      State = iota // the request is not sent by this package's rules
	First                       // nothing speaks against them
	Suspect                     // they were in a request that was held up
	Locked                      // they wait for another transaction
	Slow                        // they take long
	Unbatched                   // it is one commit, whose statements can share a transaction with no others
	OwnTransaction              // it is one commit that has asked for a real transaction
	Refused                     // they were in a request that the database has refused
)

// Stage is the state of a request, and how it got there.
type Stage struct {
	State State
	// Tries counts the requests before this one. Those with fewer go first.
	Tries int
	// Cause is the error of the last one.
	Cause error
	// Batch tells that the request serves many callers, and that its sender has few such under way.
	// It does not queue behind the requests of single callers.
	Batch bool
	// Divisible marks a [Direct] request that its sender divides if it is held up. It waits only briefly for a lock,
	// even if the user has configured a longer wait.
	Divisible bool
	// MustWait tells that the writes wait however many others do. Their caller would have to send them
	// again, and could not keep their order.
	MustWait bool
	// Serial tells that the user has asked for one request at a time. If the database refuses the request, its parts stay
	// in their flight.
	Serial bool
	// Group is the same for [Refused] requests whose writes are alike, and therefore likely to fail alike.
	Group string
}

// AfterSplit returns the stage of a part of a request that has failed with err.
func (s Stage) AfterSplit(err error) Stage { return s.next(Suspect, err) }

// AfterIsolation returns the stage of a request that was held up by err and cannot be parted.
func (s Stage) AfterIsolation(err error) Stage {
	if errors.Is(err, engine.ErrLocked) {
		return s.next(Locked, err)
	}
	return s.next(Slow, err)
}

func (s Stage) next(state State, err error) Stage {
	return Stage{State: state, Tries: s.Tries + 1, Cause: err, Batch: s.Batch}
}

// IsBlocked reports whether the writes of the request are themselves what is held up.
func (s Stage) IsBlocked() bool { return s.State == Locked || s.State == Slow }

// Pause returns how long to wait before the request is sent. It is short, since the engine limits
// how many such requests run.
func (s Stage) Pause() time.Duration {
	if !s.IsBlocked() {
		return 0
	}
	half := 2 * time.Millisecond << min(s.Tries, 5)
	return half + rand.N(half)
}

// ErrNoTurn is the cause of a request that has waited in vain behind others that have a transaction each.
var ErrNoTurn = errors.New("the transactions of other steps have taken all turns")

// WithQueueTimeout returns the context in which an [Own] request waits for its turn. That may take half of its time. In a
// queue that is too long, each would otherwise begin just before its deadline, and none would get to its end.
func WithQueueTimeout(ctx context.Context) (context.Context, context.CancelFunc) {
	deadline, isLimited := ctx.Deadline()
	if !isLimited {
		return ctx, func() {}
	}
	return context.WithTimeout(ctx, time.Until(deadline)/2)
}

// maxParts is into how many parts a request falls. With halves, it would take two requests for each
// write if all of them wait.
const maxParts = 16

// Split cuts a list into parts, in order.
func Split[T any](list []T) [][]T {
	return slices.Collect(slices.Chunk(list, PartSize(len(list))))
}

// PartSize returns the length of the [Parts] of a list of n items.
func PartSize(n int) int { return max(1, (n+maxParts-1)/maxParts) }

// StatementError is the error of the application's statement at which a request was held up.
type StatementError struct {
	SQL string
	Err error
}

func (s *StatementError) Error() string { return s.Err.Error() }
func (s *StatementError) Unwrap() error { return s.Err }

// Handoff takes over writes of a call, named by their positions, and sends them again at a stage
// without holding the call up. It returns false if it has no room for them.
type Handoff func(at []int, next Stage) bool

type (
	key     struct{}
	request struct {
		stage   Stage
		handoff Handoff
	}
)

// With returns the context of a request at a stage. The taker may be nil.
func With(ctx context.Context, s Stage, t Handoff) context.Context {
	return context.WithValue(ctx, key{}, &request{s, t})
}

// Of returns what [With] was given, or zero values.
func Of(ctx context.Context) (Stage, Handoff) {
	if r, ok := ctx.Value(key{}).(*request); ok {
		return r.stage, r.handoff
	}
	return Stage{}, nil
}

// Explain returns what held a request up in place of err, if that only says that its time ran out
// before it was applied.
func (s Stage) Explain(ctx context.Context, err error) error {
	if !engine.HeldUp(s.Cause) {
		return err
	}
	ranOutOfTime := ctx.Err() != nil && engine.OutcomeOf(err) == engine.NotApplied && errors.Is(err, ctx.Err())
	if !ranOutOfTime {
		return err
	}
	return fmt.Errorf("%w; before that: %w", err, s.Cause)
}
