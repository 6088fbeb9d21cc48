package trouble

import (
	"context"
	"errors"
	"math/rand/v2"
	"time"

	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/internal/base/retry"
)

// FailLeader kills, stops or pauses the node that leads a cluster, and brings it back after one to
// three seconds, or when ctx ends. It returns what it did.
func FailLeader(ctx context.Context, c *rqlited.Cluster, rng *rand.Rand) (what string, err error) {
	node, err := c.Leader(ctx)
	if err != nil {
		return "none: nobody led", err
	}
	back, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Minute)
	defer cancel()
	undo := func() error { return c.Restart(back, node) }
	switch rng.IntN(3) {
	case 0:
		what, err = "leader killed (SIGKILL)", c.Kill(node)
	case 1:
		what, err = "leader ended (SIGTERM)", c.Stop(node)
	default:
		what, err = "leader paused (SIGSTOP)", c.Pause(node)
		undo = func() error { return c.Resume(node) }
	}
	if err == nil {
		retry.Sleep(ctx, Between(rng, time.Second, 3*time.Second))
	}
	// A node that was failed only in part comes back as well: it would be missing later.
	return what, errors.Join(err, undo())
}

// Between returns a random duration.
func Between(rng *rand.Rand, lo, hi time.Duration) time.Duration {
	return lo + time.Duration(rng.Int64N(int64(hi-lo)))
}
