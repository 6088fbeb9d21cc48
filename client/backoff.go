package client

import (
	"time"

	"github.com/cenkalti/backoff/v4"
)

// pauses returns pauses that grow from first to longest and never come to an end. Each
// user has its own.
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

// searchPauses are for the questions that find a leader: short enough to see the end of an
// election within about 150 ms, long enough for a few requests per second in all.
func searchPauses() backoff.BackOff { return pauses(25*time.Millisecond, 140*time.Millisecond) }

// watchPauses are for the questions to the other nodes while one does not answer.
func watchPauses() backoff.BackOff { return pauses(200*time.Millisecond, time.Second) }

// contactPauses are for the questions to an address that the client does without meanwhile.
func contactPauses() backoff.BackOff { return pauses(time.Second, 10*time.Second) }

// downTime is how long a node that could not be reached is left alone. It doubles with each
// failure in a row, from 100 ms to 5 s.
func downTime(failures int) time.Duration {
	return min(100*time.Millisecond<<min(failures-1, 10), 5*time.Second)
}
