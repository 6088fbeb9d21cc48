package overtime_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/engine"
)

// pending is a write that never gets a result.
type pending struct{ isQueued, wasWithdrawn bool }

func (*pending) Await(ctx context.Context) (struct{}, error) {
	<-ctx.Done()
	return struct{}{}, errors.Join(actor.ErrPending, engine.ErrOutcomeUnknown, ctx.Err())
}

func (p *pending) Cancel() bool {
	p.wasWithdrawn = p.isQueued
	return p.wasWithdrawn
}

func TestOnlyAQueuedFirstWriteIsWithdrawn(t *testing.T) {
	for name, c := range map[string]struct {
		isQueued, isFollowUp bool
		want                 engine.Outcome
	}{
		"queued":    {isQueued: true, want: engine.NotApplied},
		"sent":      {want: engine.Unknown},
		"follow-up": {isQueued: true, isFollowUp: true, want: engine.Unknown},
	} {
		faketime.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			write, began := &pending{isQueued: c.isQueued}, time.Now()
			err := overtime.Change(ctx, func(ctx context.Context) error {
				if c.isFollowUp {
					_ = overtime.Write(ctx, func() error { return nil })
				}
				return overtime.Submit(ctx, func() *pending { return write })
			})
			if engine.OutcomeOf(err) != c.want || write.wasWithdrawn != (c.want == engine.NotApplied) {
				t.Errorf("%s: withdrawn: %t, error: %v", name, write.wasWithdrawn, err)
			}
			if !errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled) {
				t.Errorf("%s: the error is not that of the deadline: %v", name, err)
			}
			if took := time.Since(began); took != time.Second+overtime.ForChange {
				t.Errorf("%s: it took %v", name, took)
			}
		})
	}
}

func TestChangeThatIsCutShortDoesNotReadAsNotApplied(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		err := overtime.Change(ctx, func(ctx context.Context) error {
			_ = overtime.Write(ctx, func() error { cancel(); return nil })
			<-ctx.Done()
			return &engine.Error{Op: "query", Outcome: engine.NotApplied, Err: ctx.Err()}
		})
		if !errors.Is(err, engine.ErrOutcomeUnknown) || errors.Is(err, engine.ErrNotApplied) {
			t.Errorf("the error is %v", err)
		}
	})
}

// PostgreSQL stops waiting for a lock shortly before a request's deadline, so a follow-up may fail within the overtime.
func TestFollowUpThatFailsWithinTheOvertimeLeavesTheOutcomeUnknown(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		err := overtime.Change(ctx, func(ctx context.Context) error {
			_ = overtime.Write(ctx, func() error { cancel(); return nil })
			return overtime.Write(ctx, func() error {
				time.Sleep(overtime.ForChange / 2)
				return &engine.Error{Op: "exec", Outcome: engine.NotApplied, Err: errors.New("lock timeout")}
			})
		})
		if !errors.Is(err, engine.ErrOutcomeUnknown) || errors.Is(err, engine.ErrNotApplied) {
			t.Errorf("the error is %v", err)
		}
	})
}
