package runlog

import "slices"

// Releases 0.7 to 0.12 wrote two rows after the input of a run with a version. They are called the fence. They look
// like a marker and a compensation, but have no effect.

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

// isStoredFence reports whether an entry was decoded from one of the fence's rows.
func (e *Entry) isStoredFence() bool {
	return e.Kind == Change && e.Name == fenceMarker || e.Kind == Undo && e.Name == fenceUndo
}

// WithoutFence removes the fence from a journal, for display. It renumbers the entries, so they must not be written
// back.
func WithoutFence(entries []*Entry) []*Entry {
	entries = slices.DeleteFunc(entries, func(e *Entry) bool { return e.Kind == Fence })
	for index, e := range entries {
		e.Index = index
	}
	return entries
}
