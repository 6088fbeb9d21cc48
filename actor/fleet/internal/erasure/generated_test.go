//go:build extra

package erasure_test

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestErasePrefixSaysOnceThatItFindsNoEnqueuedJob(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), harness.Open(t, eng)
		mail := fleet.Job(f, "mail", func(context.Context, string) (int, error) { return 0, nil })
		wantWarnings := func(beside string, want int) {
			t.Helper()
			var log strings.Builder
			operator := harness.Open(t, eng, fleet.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
			for n := range 2 {
				_, err := operator.ErasePrefix(ctx, fmt.Sprintf("customer/%d/", n))
				must(t, err)
			}
			if n := strings.Count(log.String(), "from Enqueue"); n != want {
				t.Errorf("%d warnings beside %s, want %d", n, beside, want)
			}
		}
		_, err := mail.Send(ctx, "customer/7/"+fleet.NewID(), "ann").Await(ctx)
		must(t, err)
		child := store.NewExecution("part")
		child.ID, child.ParentID = fleet.NewID(), "customer/7/order"
		_, err = f.Store().Save(ctx, child).Await(ctx)
		must(t, err)
		wantWarnings("work that a prefix finds", 0)

		receipt, err := mail.Enqueue(ctx, "ann").Await(ctx)
		must(t, err)
		wantWarnings("a job that waits", 1)
		harness.Run(t, f)
		time.Sleep(3 * time.Second)
		wantWarnings("a job that is done", 1)
		_, err = f.Erase(ctx, receipt.ID)
		must(t, err)
		wantWarnings("a job that was erased", 0)
	})
}
