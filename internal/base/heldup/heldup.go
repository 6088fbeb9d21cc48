// Package heldup keeps writes that have to wait from delaying other writes. A request is held up if it times out on a
// lock or in a slow statement. Its sender then splits it and resends the parts, until each blocked write is alone. A
// [Stage] in the request's context tells the engine how far that search has come, and the engine chooses the
// request's timeouts and connections accordingly.
//
// This matters most on PostgreSQL, where a write can wait for an application's transaction. Meanwhile it must occupy
// neither a flight nor a connection that other writes need. store/split.go splits a batch of commits, and package
// actor supplies the [Handoff] that takes the parts out of their flight. Event logs and coordination split their
// batches in the same way. store/postgres/quotas.go lists the limits for each [State].
//
// A batch that a server has refused is also split, until each refused write is alone: see [RefusalLimit].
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
	Unmanaged      State = iota // the sender does not use stages
	First                       // the writes have not been held up
	Suspect                     // the writes were part of a request that was held up
	Locked                      // the writes themselves wait for another transaction
	Slow                        // the writes themselves are slow
	Unbatched                   // one commit, whose statements cannot share a transaction
	OwnTransaction              // one commit that has asked for its own transaction
	Refused                     // the writes were part of a request that the database refused
)

// Stage is the state of a request, and how it got there.
type Stage struct {
	State State
	// Tries counts the earlier requests for these writes. The engine admits requests with fewer tries first.
	Tries int
	// Cause is the error of the previous request.
	Cause error
	// Batch is true if the request serves many callers. A sender has few such requests in flight, so they do not
	// queue behind the requests of single callers.
	Batch bool
	// Divisible marks an [Unmanaged] request that its sender splits if it is held up. It waits only briefly for a
	// lock, even if the user has configured a longer wait.
	Divisible bool
	// MustWait exempts the writes from the limit on blocked writes. It is set for sends, because a caller that had to
	// repeat them could not preserve their order.
	MustWait bool
	// Serial tells that the user has asked for one request at a time. If the database refuses the request, its parts stay
	// in their flight.
	Serial bool
	// Group is the same for [Refused] requests whose writes are alike, and therefore likely to fail alike.
	Group string
}

// AfterSplit returns the stage of a part of a request that has failed with err.
func (s Stage) AfterSplit(err error) Stage { return s.next(Suspect, err) }

// AfterIsolation returns the stage of a request that was held up by err and cannot be split any further.
func (s Stage) AfterIsolation(err error) Stage {
	if errors.Is(err, engine.ErrLocked) {
		return s.next(Locked, err)
	}
	return s.next(Slow, err)
}

func (s Stage) next(state State, err error) Stage {
	return Stage{State: state, Tries: s.Tries + 1, Cause: err, Batch: s.Batch}
}

// IsBlocked reports whether the request's own writes are known to be locked or slow.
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

// ErrNoTurn means that an unbatched commit timed out in the queue behind other such commits.
var ErrNoTurn = errors.New("the transactions of other steps have taken all turns")

// WithQueueTimeout returns the context in which an [OwnTransaction] request waits to be admitted. It allows half of
// the remaining time. In a long queue, each request would otherwise start just before its deadline, and none would
// finish.
func WithQueueTimeout(ctx context.Context) (context.Context, context.CancelFunc) {
	deadline, isLimited := ctx.Deadline()
	if !isLimited {
		return ctx, func() {}
	}
	return context.WithTimeout(ctx, time.Until(deadline)/2)
}

// maxParts is the number of parts into which a request is split. Splitting in halves would take two requests per
// write if all writes are blocked.
const maxParts = 16

// Split divides a list into at most maxParts consecutive parts.
func Split[T any](list []T) [][]T {
	return slices.Collect(slices.Chunk(list, PartSize(len(list))))
}

// PartSize returns the size of the parts into which [Split] divides n items.
func PartSize(n int) int { return max(1, (n+maxParts-1)/maxParts) }

// StatementError is the error of the application's statement at which a request was held up.
type StatementError struct {
	SQL string
	Err error
}

func (s *StatementError) Error() string { return s.Err.Error() }
func (s *StatementError) Unwrap() error { return s.Err }

// A Handoff takes over some writes of a call, identified by their indexes. It resends them in the background at the
// next stage, so the call must not report them. It returns false if too many writes are already blocked.
type Handoff func(indexes []int, next Stage) bool

type (
	key     struct{}
	request struct {
		stage   Stage
		handoff Handoff
	}
)

// With attaches a stage and an optional handoff to a request's context.
func With(ctx context.Context, s Stage, h Handoff) context.Context {
	return context.WithValue(ctx, key{}, &request{s, h})
}

// Of returns the stage and handoff that [With] has attached to ctx, or zero values.
func Of(ctx context.Context) (Stage, Handoff) {
	if r, ok := ctx.Value(key{}).(*request); ok {
		return r.stage, r.handoff
	}
	return Stage{}, nil
}

// Explain adds the reason why the writes were held up to err, if err only says that their time ran out. It returns
// any other error unchanged.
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
