package fromriver

import (
	"context"
	"errors"
	"math"
	"math/rand/v2"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// RiverDefaults returns options for fleet.Open that resemble River's default retries, timeout and retention.
func RiverDefaults() []fleet.Option {
	return []fleet.Option{
		fleet.WithBackoff(func(attempt int, _ error) time.Duration {
			seconds := math.Pow(float64(min(attempt, 25)), 4)
			jitter := 0.9 + 0.2*rand.Float64()
			return time.Duration(seconds * jitter * float64(time.Second))
		}),
		fleet.WithTimeout(time.Minute),
		fleet.WithoutParking(),
		fleet.WithRetention(24*time.Hour, 7*24*time.Hour),
	}
}

// DefineUpload registers a job whose four attempts outlast an outage of a minute.
func DefineUpload(f *fleet.Fleet, upload func(context.Context, string) (struct{}, error)) *fleet.Method[string, struct{}] {
	return fleet.Job(f, "upload", upload, fleet.WithMaxAttempts(4), fleet.WithRetryPause(20*time.Second))
}

// Alert is a message that is useless after its deadline.
type Alert struct {
	Text     string
	Deadline time.Time
}

// DefineAlert registers a job whose deadline covers all of its attempts.
func DefineAlert(f *fleet.Fleet, send func(ctx context.Context, text string) error) *fleet.Method[Alert, struct{}] {
	return fleet.Job(f, "alert", func(ctx context.Context, alert Alert) (struct{}, error) {
		if !time.Now().Before(alert.Deadline) {
			return struct{}{}, fleet.Permanent(errors.New("the deadline has passed"))
		}
		ctx, cancel := context.WithDeadline(ctx, alert.Deadline)
		defer cancel()
		return struct{}{}, send(ctx, alert.Text)
	})
}
