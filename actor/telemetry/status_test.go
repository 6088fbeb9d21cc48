package telemetry_test

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

func TestMetricsOfCleanup(t *testing.T) {
	w := watch()
	of := func(c fleet.Cleanup) map[string]float64 {
		w.Status([]fleet.Status{{Backlog: store.Backlog{DefinitionID: "a"}, Cleanup: c}, {Backlog: store.Backlog{DefinitionID: "b"}, Cleanup: c}})
		return w.metrics(t)
	}
	names := []string{"quorate.retention.late b", "quorate.executions.kept b", "quorate.database.unswept", "quorate.database.pinned"}
	for c, want := range map[fleet.Cleanup][]float64{
		{RetentionLate: time.Hour, Unswept: "replies"}:     {3600, 0, 1, 0},
		{Kept: store.Count{N: 7}, Pinned: "a long reader"}: {0, 7, 0, 1},
	} {
		got := of(c)
		for i, name := range names {
			if v, ok := got[name]; !ok || v != want[i] {
				t.Errorf("%+v: %s is not %v in %v", c, name, want[i], got)
			}
		}
	}
	unknown := of(fleet.Cleanup{Error: "no right"})
	for _, name := range names {
		if v, ok := unknown[name]; ok {
			t.Errorf("%s is unknown, and has the value %v", name, v)
		}
	}
}
