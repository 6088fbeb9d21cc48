package runlog

import "slices"

// Releases 0.7 to 0.12 wrote two rows behind the input of a run with a version: the fence. They look like a marker and
// a compensation, and mean nothing.

// The names of the fence. No application can use them, since its # would be doubled.
const (
	fenceMarker = "#version"
	fenceUndo   = "#fence"
)

// encodeFence returns the row from which an entry of the fence was decoded.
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
