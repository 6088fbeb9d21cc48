package client

import (
	"time"

	"github.com/cenkalti/backoff/v4"
)

// pauses returns an endless exponential backoff from first to longest. It is not safe for concurrent use.
func pauses(first, longest time.Duration) backoff.BackOff {
	return backoff.NewExponentialBackOff(
		backoff.WithInitialInterval(first),
		backoff.WithMaxInterval(longest),
		backoff.WithMultiplier(1.5),
		backoff.WithRandomizationFactor(0.2),
		backoff.WithMaxElapsedTime(0),
	)
}

// retryPauses are for the attempts of one call.
func retryPauses() backoff.BackOff { return pauses(50*time.Millisecond, 250*time.Millisecond) }

// searchPauses are for the search for a leader. They notice the end of an election within about 150 ms, at a few
// requests per second.
func searchPauses() backoff.BackOff { return pauses(25*time.Millisecond, 140*time.Millisecond) }

// watchPauses are for the lookups at other nodes while the leader hangs.
func watchPauses() backoff.BackOff { return pauses(200*time.Millisecond, time.Second) }

// contactPauses are for the probes of an unreachable node. They are long, because no call waits for them.
func contactPauses() backoff.BackOff { return pauses(time.Second, 10*time.Second) }

// downTime is how long an unreachable node is avoided. It doubles with each consecutive failure, from 100 ms to 5 s.
func downTime(failures int) time.Duration {
	return min(100*time.Millisecond<<min(failures-1, 10), 5*time.Second)
}
