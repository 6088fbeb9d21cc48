//go:build extra

package workertest_test

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestMoreProcessesThanSlots(t *testing.T) {
	testkit.Slow(t)
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		const events = 1000
		var calls [store.Slots + 4]atomic.Int64
		var f *fleet.Fleet
		for i := range calls {
			f = open(t, eng)
			fleet.On(fleet.Define[none](f, "job"), "go", func(context.Context, *step, none) error { calls[i].Add(1); return nil })
			run(t, f)
		}
		time.Sleep(6 * time.Second)
		harness.Flood(t, f, "job", "job/%d", "go", events, nil)
		until(t, "all is handled", func() bool { return count(t, f, "quorate_inbox") == 0 })
		var total int64
		for i := range calls {
			if total += calls[i].Load(); calls[i].Load() == 0 {
				t.Errorf("process %d had no work", i)
			}
		}
		status, err := f.Status(t.Context())
		if err != nil || total != events || status[0].Slots != store.Slots {
			t.Errorf("%d calls for %d events; %+v, %v", total, events, status, err)
		}
	})
}
