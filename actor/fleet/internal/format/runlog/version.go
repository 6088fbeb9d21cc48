package runlog

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
)

// Release 0.6 shares the database and knows no versions, so it would take any run through whatever code it has. But it
// leaves a run to others if the journal has a marker and then a step, and its code comes to neither. So the journal of
// a run with a version has two such rows behind its input: the fence.
//
// That release still stores a cancellation before it meets the fence. The second row is a compensation, since it then
// withdraws all calls of the run, as a version demands.

// The names of the fence. No application can use them, since its # would be doubled.
const (
	fenceMarker = record.FenceMarker
	fenceUndo   = "#fence"
)

// NewFence returns the entries that follow the input of a run with a version.
func NewFence() [2]*Entry {
	return [2]*Entry{{Kind: Fence, Name: fenceMarker}, {Kind: Fence, Name: fenceUndo}}
}

// encodeFence returns a row as short as it can be, since each commit of a short run writes it again.
func (e *Entry) encodeFence() string {
	if e.Name == fenceMarker {
		return `{"name":"` + fenceMarker + `","kind":"change","state":"done","value":true}`
	}
	return `{"name":"` + fenceUndo + `","kind":"undo","state":"done"}`
}

// isStoredFence reports whether an entry was decoded from such a row.
func (e *Entry) isStoredFence() bool {
	return e.Kind == Change && e.Name == fenceMarker || e.Kind == Undo && e.Name == fenceUndo
}

// WithoutFence turns a journal into what people see of it. It renumbers the entries, so they must not be written back.
func WithoutFence(entries []*Entry) []*Entry {
	entries = slices.DeleteFunc(entries, func(e *Entry) bool { return e.Kind == Fence })
	for place, e := range entries {
		e.Place = place
	}
	return entries
}
