// Package rowbuffer gathers the values of a result whose length is not known beforehand. A new slice that grew with them
// would allocate about five times their size.
package rowbuffer

import (
	"sync"

	"github.com/quorate/quorate/store/engine"
)

// Buffer serves the results of one connection, one after the other. The zero value is ready.
type Buffer struct {
	values *[]engine.Value // nil between results
}

// maxKept is the number of values beyond which memory is not used again. It allows for a page of the inbox.
const maxKept = 20_000

// pool lets the connections share their memory. Each would otherwise keep room for its largest result.
var pool = sync.Pool{New: func() any { return new([]engine.Value) }}

// Add appends a value.
func (b *Buffer) Add(v engine.Value) {
	if b.values == nil {
		b.values = pool.Get().(*[]engine.Value)
	}
	*b.values = append(*b.values, v)
}

// Take empties the buffer. It returns the values, which are the caller's own, or nil if there are none.
func (b *Buffer) Take() []engine.Value {
	memory := b.values
	if memory == nil {
		return nil
	}
	b.values = nil
	values := *memory
	if len(values) > maxKept {
		return values
	}
	own := append([]engine.Value(nil), values...)
	clear(values)
	*memory = values[:0]
	pool.Put(memory)
	return own
}
