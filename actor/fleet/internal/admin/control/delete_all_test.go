//go:build extra

package control_test

import (
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
)

func TestDeletingAListSparesWhatHasNotFinished(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		_, add := harness.DefineTill(f.Fleet)
		harness.SendJob(t, add, "open", 1)
		harness.SendJob(t, add, "full", 100)
		f.Wait()
		var listed []store.Summary
		for _, id := range []string{"open", "full"} {
			x := f.Execution(id)
			listed = append(listed, store.Summary{DefinitionID: "till", ID: id, Version: x.Version, Status: x.Status})
		}

		deleted, err := f.DoAll(t.Context(), fleet.ActionDelete, listed)
		harness.Must(t, err)
		if spared := harness.Count(t, f.Fleet, "executions WHERE id='open'"); deleted != 1 || spared != 1 {
			t.Errorf("%d were deleted and %d spared, want one of each", deleted, spared)
		}
	})
}
