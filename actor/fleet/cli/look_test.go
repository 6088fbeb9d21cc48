//go:build extra

package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

func TestStatusListsParkedWorkBeforeStepsThatRetry(t *testing.T) {
	all := []fleet.Status{
		{Backlog: store.Backlog{DefinitionID: "checkout"}, FailingSteps: &fleet.FailingSteps{{Step: "charge", Runs: store.Count{N: 9}, Error: "declined"}}},
		{Backlog: store.Backlog{DefinitionID: "mail", Parked: store.Count{N: 1}}},
	}
	var out strings.Builder
	printStatus(&out, "quorate", all, counted{}, store.Count{}, time.Minute)
	if _, below, _ := strings.Cut(out.String(), "1 event parked"); !strings.Contains(below, "declined") {
		t.Errorf("the parked event does not come first:\n%s", out.String())
	}
}
