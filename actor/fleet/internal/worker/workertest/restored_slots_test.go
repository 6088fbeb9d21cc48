//go:build extra

package workertest_test

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// After the restore, the anchor has as many tied slots as it expects, under the same names. But half of them have the
// tokens and fences of an earlier period of ownership.
func TestRestoredSlotsAreGivenUpAtTheNextRenewal(t *testing.T) {
	testkit.Slow(t)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		first := startSlotOwner(t, eng)
		time.Sleep(6 * time.Second)
		backup, err := eng.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: "SELECT token,released,fence,version,name FROM quorate_locks"}})
		must(t, err)
		second := startSlotOwner(t, eng)
		time.Sleep(6 * time.Second)
		wantSlots(t, first, second, 32)
		second.stop()
		time.Sleep(12 * time.Second)

		var restore []engine.Statement
		for i := range backup[0].Len() {
			restore = append(restore, engine.Statement{SQL: "UPDATE quorate_locks SET token=?,released=?,fence=?,version=? WHERE name=?", Args: backup[0].Row(i)})
		}
		_, err = eng.Exec(t.Context(), restore)
		must(t, err)
		first.taken.Store(0)
		time.Sleep(7 * time.Second)
		if held, taken := first.held.Load(), first.taken.Load(); held != 64 || taken != 32 {
			t.Errorf("%d slots are held, of which %d were taken again, want 64 and 32", held, taken)
		}
	})
}
