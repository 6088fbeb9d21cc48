// Package rowbuffer gathers the values of a result whose length is not known beforehand. A new slice that grew with them
// would allocate about five times their size.
package rowbuffer

import "github.com/quorate/quorate/store/engine"

// Buffer serves the results of one connection, one after the other. The zero value is ready.
type Buffer struct{ values []engine.Value }

// maxKept is the number of values beyond which a connection does not keep the memory. It allows for a page of the inbox.
const maxKept = 20_000

// Add appends a value.
func (b *Buffer) Add(v engine.Value) { b.values = append(b.values, v) }

// Take empties the buffer. It returns the values, which are the caller's own, or nil if there are none.
func (b *Buffer) Take() []engine.Value {
	values := b.values
	if len(values) > maxKept {
		b.values = nil
		return values
	}
	own := append([]engine.Value(nil), values...)
	clear(values)
	b.values = values[:0]
	return own
}
