package harness

import (
	"context"

	"github.com/quorate/quorate/actor/fleet"
)

// KeepParked makes a permanent error park a job even if it is a child.
func KeepParked[In, Out any](job *fleet.Method[In, Out]) {
	fleet.OnJobFailure(job, func(_ context.Context, _ In, failure fleet.Failure) error { return failure })
}
