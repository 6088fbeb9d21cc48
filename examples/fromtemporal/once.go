package fromtemporal

import (
	"context"
	"errors"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// ErrAlreadyStarted means that an earlier start of a step may or may not have taken effect.
var ErrAlreadyStarted = errors.New("the step was already started, and its outcome is unknown")

// AtMostOnce runs a step that must not start again after a crash or a deployment.
func AtMostOnce[T any](r *flow.Run, name string, do func(context.Context) (T, error)) (T, error) {
	return flow.Do(r, name, func(ctx context.Context, _ string) (result T, err error) {
		_, started, err := fleet.Recall[bool](ctx, "started")
		if err != nil {
			return result, err
		}
		if started {
			return result, ErrAlreadyStarted
		}
		if err := fleet.Progress(ctx, "started", true); err != nil {
			return result, err
		}
		return do(ctx)
	}, fleet.WithMaxAttempts(1))
}
