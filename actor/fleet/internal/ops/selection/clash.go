package selection

import (
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// Clashes reports whether an event cannot be handled because its id is stored under another definition. x may be nil.
func Clashes(e *store.InboxEntry, x *store.Execution) bool {
	return x != nil && e.DefinitionID != x.DefinitionID && !strings.HasPrefix(e.DefinitionID, record.PublisherPrefix)
}

// ParkedClash returns the first such event that is parked, or nil. Trying it again would only park it again.
func ParkedClash(in *fleet.Inspection) *store.InboxEntry {
	for i := range in.Waiting {
		if e := &in.Waiting[i]; e.Parked && Clashes(e, in.Execution) {
			return e
		}
	}
	return nil
}
