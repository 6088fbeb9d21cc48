package store

import (
	"sync/atomic"

	"github.com/quorate/quorate/internal/base/hidden"
)

// contention reports whether to expect that some commit of a batch loses: as long as
// others commit to the same executions. Its methods may be called from several
// goroutines.
type contention struct {
	left atomic.Int32 // batches until one is expected to win as a whole again
}

// calmBatches is the number of batches without a conflict after which the next one is
// sent as if there were none. So at most one request in so many is undone.
const calmBatches = 32

// met notes that a commit lost.
func (c *contention) met() { c.left.Store(calmBatches) }

// expected reports whether to expect a conflict, and counts the batch if so.
func (c *contention) expected() bool {
	for {
		n := c.left.Load()
		if n == 0 {
			return false
		}
		if c.left.CompareAndSwap(n, n-1) {
			return true
		}
	}
}

// noteConflict records that the commit w has failed with a conflict, and found the given version. Repeated losses to
// newer versions lead to a request for a turn: see package rivals.
func (w *Write) noteConflict(found int64) {
	if found > w.rows.Base {
		(*hidden.Of(w)).Lost(w.rows.ID, w.rows.Base)
	}
}

// noteSuccess records that the commit w was applied, so its writer needs no turn.
func (w *Write) noteSuccess() { (*hidden.Of(w)).Won(w.rows.ID) }
