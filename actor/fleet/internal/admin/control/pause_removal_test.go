//go:build extra

package control_test

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestARemovalInterruptsTheJobsOfAPausedDefinition(t *testing.T) {
	for name, remove := range map[string]func(t *testing.T, f *fleet.Fleet) error{
		"erase": func(t *testing.T, f *fleet.Fleet) error {
			_, err := f.Erase(t.Context(), "a")
			return err
		},
		"delete": func(t *testing.T, f *fleet.Fleet) error {
			return f.Do(t.Context(), fleet.ActionDelete, store.Summary{ID: "a", DefinitionID: "job", Status: fleet.StatusQueued})
		},
	} {
		t.Run(name, func(t *testing.T) {
			harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
				var log notes
				pauseALongJob(t, eng, &log)
				must(t, remove(t, harness.Open(t, eng)))
				time.Sleep(15 * time.Second)
				log.want(t, "first is interrupted")
			})
		})
	}
}
