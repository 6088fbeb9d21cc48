//go:build extra

package oncall_test

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

var (
	deadEndpoints = flag.Int("endpoints", 1100, "how many endpoints are down")
	downtime      = flag.Duration("outage", 8*time.Minute, "for how long they are")
)

// More endpoints are down than the status looks at, and deliveries pile up behind the retrying one of each.
func TestDeadEndpointsPageNobody(t *testing.T) {
	testkit.LongOnly(t)
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		const rounds, looksInARound = 4, 3
		ctx, f, operator := t.Context(), open(t, eng), open(t, eng)
		var delivered, longestWait atomic.Int64
		deliver := fleet.Job(f, "deliver", func(ctx context.Context, sent time.Time) (struct{}, error) {
			if strings.HasPrefix(fleet.Current(ctx).ID, "dead/") {
				return struct{}{}, errors.New("connection refused")
			}
			delivered.Add(1)
			longestWait.Store(max(longestWait.Load(), int64(time.Since(sent))))
			return struct{}{}, nil
		}, fleet.WithBackoff(func(attempt int, _ error) time.Duration { return time.Duration(attempt*attempt) * 5 * time.Minute }))
		sendTo := func(kind string, n int) {
			var sends []*actor.DoneFuture
			for i := range n {
				sends = append(sends, deliver.Send(ctx, fmt.Sprint(kind, i), time.Now()))
			}
			_, err := actor.AwaitAll(ctx, sends...)
			must(t, err)
		}
		stop := run(t, f)
		time.Sleep(time.Second)
		for range rounds {
			sendTo("dead/", *deadEndpoints)
			for range looksInARound {
				sendTo("healthy/", 1)
				time.Sleep(*downtime / (rounds * looksInARound))
				if why, _ := harness.StatusOf(t, operator, "deliver").Stuck(10 * time.Second); why != "" {
					t.Fatalf("somebody is paged: %s", why)
				}
			}
		}
		if wait := time.Duration(longestWait.Load()); delivered.Load() != rounds*looksInARound || wait > time.Second {
			t.Errorf("%d deliveries to the healthy endpoint, after up to %v", delivered.Load(), wait)
		}
		if jobs := harness.StatusOf(t, operator, "deliver").Jobs; !jobs.Retrying.More || !jobs.Queued.More || jobs.Parked.N > 0 {
			t.Errorf("the counts are %+v", jobs)
		}

		// What is really late is found behind all those.
		stop()
		sendTo("healthy/", 1)
		time.Sleep(2 * time.Minute)
		if s := harness.StatusOf(t, operator, "deliver"); s.Late() < 2*time.Minute {
			t.Errorf("without a worker it is %v late", s.Late())
		}
	})
}
