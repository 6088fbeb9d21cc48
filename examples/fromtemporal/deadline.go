package fromtemporal

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// Within retries a step for d, and then fails with the step's last error. It pauses for a tenth of d between attempts.
// The last attempt may start at the deadline, and is bounded only by the step's timeout.
func Within[T any](r *flow.Run, name string, d time.Duration, do func(context.Context, string) (T, error)) (T, error) {
	deadline := r.Now().Add(d)
	pause := func(int, error) time.Duration { return max(0, min(d/10, time.Until(deadline))) }
	return flow.Do(r, name, func(ctx context.Context, key string) (T, error) {
		result, err := do(ctx, key)
		if err != nil && !time.Now().Before(deadline) {
			err = fleet.Permanent(err)
		}
		return result, err
	}, fleet.WithBackoff(pause), fleet.WithMaxAttempts(100), fleet.WithTimeout(d))
}
