package process

import (
	"time"

	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// completeUnique checks a unique event, and gives it a due time: only such events have an index by execution.
func (p *Process) completeUnique(s *store.Send) error {
	switch rules := p.Rules(s.DefinitionID); {
	case s.Event.Kind != record.StartKind, rules != nil && !rules.Job:
		return &store.InvalidError{Field: "Unique", Reason: "is only for jobs"}
	case record.IsCall(&s.Event):
		return &store.InvalidError{Field: "Unique", Reason: "does not go with a call, whose duplicate would get no reply; use Once"}
	case s.At.IsZero():
		s.At = s.Event.CreatedTime.Truncate(time.Millisecond) // the store rounds up
	}
	return nil
}
