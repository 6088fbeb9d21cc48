//go:build extra

package datatest

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

func TestDebounceCountsOnlyRunsTowardsItsLimit(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var mu sync.Mutex
		var starts []time.Duration
		f, began := open(t, eng), time.Now()
		edited := fleet.Debounce(f, "draft", 5*time.Second, func(_ context.Context, last int) error {
			mu.Lock()
			defer mu.Unlock()
			if last != 19 {
				t.Errorf("a run has got the edit %d", last)
			}
			starts = append(starts, time.Since(began))
			return nil
		}, fleet.WithLimit(fleet.Limit{Rate: 1, Per: 10 * time.Second}))
		for n := range 40 {
			harness.Send(t, t.Context(), edited, fmt.Sprint("draft/", n/20), n%20)
		}
		began = time.Now()
		stop := run(t, f)
		harness.AwaitEmptyInbox(t, f)
		stop()
		if len(starts) != 2 || starts[0] > 15*time.Second || starts[1]-starts[0] < 9*time.Second {
			t.Errorf("the runs began after %v, want one soon and the other 10 s later", starts)
		}
	})
}
