package harness

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/engine"
)

type Till struct{ Sum int }

// DefineTill replies with the new sum. It rejects a negative one, and finishes at 100.
func DefineTill(f *fleet.Fleet, opts ...fleet.Option) (*fleet.Definition[Till], *fleet.Method[int, int]) {
	d := fleet.Define[Till](f, "till", opts...)
	return d, fleet.OnCall(d, "add", func(_ context.Context, s *fleet.Step[Till], n int) (int, error) {
		s.State.Sum += n
		switch {
		case s.State.Sum < 0:
			s.After("never", time.Hour)
			return 0, fmt.Errorf("add: %w", fleet.Reject("overdrawn", "too little"))
		case s.State.Sum == 100:
			s.Finish("full")
		}
		return s.State.Sum, nil
	})
}

func AwaitReply[T any](t *testing.T, call *fleet.CallFuture[T]) (T, error) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	return call.Await(ctx)
}

func WantReply[T any](t *testing.T, call *fleet.CallFuture[T], want T) {
	t.Helper()
	if got, err := AwaitReply(t, call); err != nil || !reflect.DeepEqual(got, want) {
		t.Fatalf("reply %v, %v; want %v", got, err, want)
	}
}

func WantCallError[T any](t *testing.T, call *fleet.CallFuture[T], want error, outcome engine.Outcome) {
	t.Helper()
	if _, err := AwaitReply(t, call); !errors.Is(err, want) || engine.OutcomeOf(err) != outcome {
		t.Fatalf("error %v, %v; want %v, %v", err, engine.OutcomeOf(err), want, outcome)
	}
}

func WantOverdrawn(t *testing.T, call *fleet.CallFuture[int]) {
	t.Helper()
	_, err := AwaitReply(t, call)
	if r, _ := errors.AsType[*fleet.RejectedError](err); r == nil || r.Code != "overdrawn" || r.Message != "too little" || !errors.Is(err, engine.ErrNotApplied) {
		t.Fatalf("error %v, want a rejection", err)
	}
}
