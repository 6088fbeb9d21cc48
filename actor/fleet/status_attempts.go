package fleet

import (
	"fmt"

	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/store"
)

// describeAttemptsLeft says how often the step that holds a run up is tried again, or is empty. x may be nil.
func describeAttemptsLeft(x *store.Execution) string {
	if x == nil {
		return ""
	}
	switch p := record.PositionIn(x); {
	case p.State != record.StepRetrying:
		return ""
	case p.Left == 1:
		return fmt.Sprintf(" Step %q has 1 attempt left.", p.Step)
	default:
		return fmt.Sprintf(" Step %q has %d attempts left.", p.Step, p.Left)
	}
}
