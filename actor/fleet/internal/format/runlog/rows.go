package runlog

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// Write adds a header and the changed entries to a commit. If needs is not nil, the database refuses the commit when
// that event has left the inbox.
func Write(s *store.Store, c *store.Commit, h Header, changed []*Entry, needs *store.InboxEntry) error {
	if err := record.SetRunHeader(c.Execution, h); err != nil {
		return err
	}
	if len(changed) > 0 && changed[0].Kind == Input { // only a new journal can have another version
		record.SetRunVersion(c.Execution, h.Version, h.IsLenient)
	}
	record.SetPosition(c.Execution, h.Position)
	rows, err := addToBuffer(c.Execution, changed, bufferLimit(s))
	hidden.Of(c).Set(rows, needs)
	return err
}
