package harness

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
)

var ErrOutage = errors.New("the service is down")

// PlainJob defines a job without a result.
func PlainJob[In any](f *fleet.Fleet, name string, run func(context.Context, In) error, opts ...fleet.Option) *fleet.Method[In, struct{}] {
	return fleet.Job(f, name, func(ctx context.Context, in In) (struct{}, error) { return struct{}{}, run(ctx, in) }, opts...)
}

// Send sends without waiting for the handler.
func Send[In, Out any](t *testing.T, ctx context.Context, m *fleet.Method[In, Out], id string, in In, opts ...fleet.SendOption) {
	t.Helper()
	_, err := m.Send(ctx, id, in, opts...).Await(ctx)
	Must(t, err)
}

type Diary struct{ Lines []string }

type DiaryStep = fleet.Step[Diary]

func SendJob[In, Out any](t *testing.T, m *fleet.Method[In, Out], id string, in In) {
	t.Helper()
	_, err := m.Send(t.Context(), id, in).Await(t.Context())
	Must(t, err)
}

// Taking returns a handler that counts its calls and takes a while.
func Taking(d time.Duration, calls *atomic.Int64) func(context.Context, *fleet.Step[struct{}], struct{}) error {
	return func(ctx context.Context, _ *fleet.Step[struct{}], _ struct{}) error {
		calls.Add(1)
		select {
		case <-time.After(d):
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// Flood sends an event to each of n executions, whose ids come from a format.
func Flood(t *testing.T, f *fleet.Fleet, definition, ids, kind string, n int, data any) {
	t.Helper()
	var sent []*actor.DoneFuture
	for i := range n {
		sent = append(sent, f.Send(t.Context(), definition, fmt.Sprintf(ids, i), kind, data))
	}
	for _, s := range sent {
		_, err := s.Await(t.Context())
		Must(t, err)
	}
}

// DefineNap is a job that sleeps for some seconds.
func DefineNap(f *fleet.Fleet, running *atomic.Int64, opts ...fleet.Option) *fleet.Method[int, int] {
	return fleet.Job(f, "nap", func(ctx context.Context, seconds int) (int, error) {
		defer running.Add(-1)
		if running.Add(1) > 1 {
			return 0, fleet.Permanent(errors.New("two runs overlap"))
		}
		select {
		case <-ctx.Done():
			return 0, ctx.Err()
		case <-time.After(time.Duration(seconds) * time.Second):
			return seconds, nil
		}
	}, opts...)
}
