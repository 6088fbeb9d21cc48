package record

import "strings"

// CausePrefixes begin the errors of executions that an event has halted or a step holds up, in order.
var CausePrefixes = []string{haltPrefix, HeldUp}

// Causes returns what such an error quotes: that of the event, and that of the step. It is nil for other errors.
func Causes(text string) (causes []string) {
	if reason, halted := strings.CutPrefix(text, haltPrefix); halted {
		if causes = append(causes, reason); !strings.HasPrefix(reason, `step "`) {
			return causes
		}
	} else if !IsHoldUp(text) {
		return nil
	}
	_, cause, _ := strings.Cut(text, `": `) // a long name may leave nothing of it in a list
	return append(causes, cause)
}
