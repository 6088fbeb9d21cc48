package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
)

// Counters is the former name of Stats.
//
// Deprecated: Use [Stats].
type Counters = Stats

// Counters is the former name of Stats.
//
// Deprecated: Use [Store.Stats].
func (s *Store) Counters() Counters { return s.Stats() }

// EpochSeconds converts a time to seconds since 1970.
//
// Deprecated: Timers and executions take a [time.Time].
func EpochSeconds(t time.Time) float64 { return toSeconds(t) }

// EpochTime converts seconds since 1970 to a time in UTC.
//
// Deprecated: Timers and executions hold a [time.Time].
func EpochTime(s float64) time.Time { return fromSeconds(s) }

// ID returns the id of the execution that r reads.
//
// Deprecated: Keep the id that the read was prepared with.
func (r *Read) ID() string { return r.id }

// Event returns the event id that was passed to [Store.PrepareLoadForEvent] or
// [Store.PrepareIsProcessed]. It is empty for other reads.
//
// Deprecated: Keep the id that the read was prepared with.
func (r *Read) Event() string { return r.event }

// WithUpdateAttempts limits [Store.Update] to n attempts. If all of them conflict with other
// commits, Update fails with [ErrConflict].
//
// Deprecated: Bound updates by their context or with [WithTimeLimit].
func WithUpdateAttempts(n int) Option { return func(o *options) { o.updateAttempts = n } }

// UpdateAttempts returns the maximum number of attempts that the package-level function [Update]
// makes. The default is 16: see [WithUpdateAttempts].
//
// Deprecated: [Store.Update] tries until [Store.TimeLimit] has passed.
func (s *Store) UpdateAttempts() int { return cmp.Or(s.updateAttempts, 16) }

// Updater is the set of store methods that the function [Update] needs. [*Store] implements it.
//
// Deprecated: Use [Store.Update].
type Updater interface {
	Load(ctx context.Context, id string) (*Execution, error)
	Commit(ctx context.Context, c *Commit) (Committed, error)
	UpdateAttempts() int
}

// Update is like [Store.Update], but tries at most s.UpdateAttempts() times.
//
// Deprecated: Use [Store.Update].
func Update(ctx context.Context, s Updater, id string, fn func(*Commit) error) (Committed, error) {
	pause := retry.Pauses()
	for attempt := 1; ; attempt++ {
		e, err := s.Load(ctx, id)
		if err != nil {
			return Committed{}, err
		}
		c := &Commit{Execution: e}
		if err := fn(c); errors.Is(err, ErrSkip) {
			return Committed{}, nil
		} else if err != nil {
			return Committed{}, err
		}
		done, err := s.Commit(ctx, c)
		if !errors.Is(err, ErrConflict) || errors.Is(err, ErrGone) || attempt >= s.UpdateAttempts() {
			return done, err
		}
		if !retry.Sleep(ctx, pause.NextBackOff()) {
			return Committed{}, fmt.Errorf("update execution %q: %w: %w", id, retry.Ended(ctx), err)
		}
	}
}
