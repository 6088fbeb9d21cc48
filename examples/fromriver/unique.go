package fromriver

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// Release is one version of an application.
type Release struct {
	App     string
	Version int
}

// RecordRelease enqueues a job unless an unfinished job has the same application and version.
func RecordRelease(ctx context.Context, record *fleet.Method[Release, struct{}], release Release) (fleet.Receipt, error) {
	subject := fmt.Sprintf("%s@%d", release.App, release.Version)
	return record.Enqueue(ctx, release, fleet.For(subject)).Await(ctx)
}

// SendDigest enqueues at most one job per account and UTC day.
func SendDigest(ctx context.Context, digest *fleet.Method[string, struct{}], account string) (fleet.Receipt, error) {
	period := time.Now().Truncate(24 * time.Hour)
	key := fmt.Sprintf("%s@%d", account, period.Unix())
	return digest.Enqueue(ctx, account, fleet.Once(key)).Await(ctx)
}
