package failure

import (
	"context"
	"errors"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

func TestAReasonIsNotTakenForTheOutcome(t *testing.T) {
	err := Why(&engine.Error{Op: "exec", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable, Err: &engine.StatementError{Index: 3}})
	var refused *engine.StatementError
	if errors.Is(err, engine.ErrNotApplied) || !errors.Is(err, engine.ErrUnavailable) || !errors.As(err, &refused) {
		t.Errorf("%v", err)
	}
}

func TestTheEndOfTheContextIsInTheChain(t *testing.T) {
	own := errors.New("own")
	ctx, cancel := context.WithCancelCause(t.Context())
	if err := WithEnd(ctx, own); !errors.Is(err, own) || errors.Is(err, context.Canceled) {
		t.Errorf("before its end: %v", err)
	}
	cause := errors.New("cause")
	cancel(cause)
	if err := WithEnd(ctx, own); !errors.Is(err, own) || !errors.Is(err, context.Canceled) || !errors.Is(err, cause) {
		t.Errorf("after its end: %v", err)
	}
}

func TestRefusalsAreSplittable(t *testing.T) {
	refusal := &engine.Error{Outcome: engine.NotApplied, Err: &engine.StatementError{}}
	if !Refused(refusal) || !Splittable(refusal) || !Splittable(engine.ErrTooLarge) || Splittable(engine.ErrUnavailable) {
		t.Error("a refusal or a limit is one write's fault, an outage is not")
	}
}
