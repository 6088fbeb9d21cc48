package fleet

import (
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// describeAttemptsLeft returns a sentence on how many attempts are left to the step that a run is retrying, or "" if
// the run retries no step. x may be nil.
func describeAttemptsLeft(x *store.Execution) string {
	if x == nil {
		return ""
	}
	switch p := record.PositionIn(x); {
	case p.State != record.StepRetrying:
		return ""
	case p.Left == 0:
		return fmt.Sprintf(" Step %q has no limit on its attempts.", p.Step)
	case p.Left == 1:
		return fmt.Sprintf(" Step %q has 1 attempt left.", p.Step)
	default:
		return fmt.Sprintf(" Step %q has %d attempts left.", p.Step, p.Left)
	}
}
