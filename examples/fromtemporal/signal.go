package fromtemporal

import (
	"context"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// Signal sends a message to another run, exactly once.
func Signal[M any](r *flow.Run, f *fleet.Fleet, workflow, id string, message flow.Message[M], value M) error {
	method := fleet.NewMethod[M, struct{}](f, workflow, string(message))
	_, err := flow.Do(r, "send "+string(message), func(ctx context.Context, _ string) (struct{}, error) {
		return struct{}{}, fleet.SendTo(ctx, method, id, value)
	})
	return err
}
