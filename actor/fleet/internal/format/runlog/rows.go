package runlog

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/json/jsontext"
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

// pageRows is how many rows one request reads at most.
const pageRows = 2000

// Read returns the first n entries of a run, where n is at most [Header.Entries]. Some may be newer than x. If an entry
// is missing or broken, Read returns the entries before it and a [*store.InvalidDataError].
func Read(ctx context.Context, s *store.Store, x *store.Execution, n int) (entries []*Entry, err error) {
	buffer, err := appendBuffered(nil, x)
	if err != nil {
		return nil, err
	}
	texts := make(map[int64]string)
	for _, row := range buffer {
		texts[row.Place] = row.Data
	}
	for index := range n {
		broken := func(why any) error {
			return &store.InvalidDataError{ID: x.ID, Reason: fmt.Sprintf("entry %d of the journal: %v", index, why)}
		}
		if _, found := texts[int64(index)]; !found {
			page, err := hidden.Of(s).Journal(ctx, x.ID, int64(index), int64(min(n, index+pageRows)))
			if err != nil {
				return nil, fmt.Errorf("read the journal of %q: %w", x.ID, err)
			}
			for _, row := range page {
				if _, buffered := texts[row.Place]; !buffered {
					texts[row.Place] = row.Data
				}
			}
		}
		text, found := texts[int64(index)]
		if !found {
			return entries, broken("it is missing")
		}
		delete(texts, int64(index))
		e, err := Decode(index, text)
		if err != nil {
			return entries, broken(err)
		}
		e.Value = jsontext.AppendCompact(e.Value[:0], string(e.Value)) // anybody may have edited the row
		entries = append(entries, e)
	}
	return entries, nil
}
