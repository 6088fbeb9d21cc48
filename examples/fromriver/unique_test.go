//go:build extra

package fromriver_test

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/examples/fromriver"
)

func TestReleaseIsUniqueOnlyWhileUnfinished(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var recorded atomic.Int64
		record := fleet.Job(f.Fleet, "record", func(_ context.Context, release fromriver.Release) (struct{}, error) {
			time.Sleep(10 * time.Second)
			recorded.Store(int64(release.Version))
			return struct{}{}, nil
		})
		for _, version := range []int{1, 2, 1} {
			for _, isDuplicate := range []bool{false, true} {
				receipt, err := fromriver.RecordRelease(t.Context(), record, fromriver.Release{App: "shop", Version: version})
				must(t, err)
				if receipt.Duplicate != isDuplicate {
					t.Errorf("version %d: Duplicate is %t, want %t", version, receipt.Duplicate, isDuplicate)
				}
			}
			f.Wait()
			if recorded.Load() != int64(version) {
				t.Errorf("recorded version %d, want %d", recorded.Load(), version)
			}
		}
	})
}

func TestDailyJobNeedsThePeriodInItsKey(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		digest, digests := counting(f, "digest")
		constant, constants := counting(f, "constant")
		const days = 5
		for range 3 * days {
			_, err := fromriver.SendDigest(t.Context(), digest, "ann")
			must(t, err)
			enqueue(t, constant, "ann", fleet.Once("ann"))
			f.Advance(day / 3)
		}
		if digests.Load() != days || constants.Load() != 1 {
			t.Errorf("%d jobs ran with the period and %d without, want %d and 1", digests.Load(), constants.Load(), days)
		}
	})
}
