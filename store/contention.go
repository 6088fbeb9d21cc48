package store

import (
	"sync/atomic"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/plan"
)

// contention predicts whether a commit of the next batch will lose, from how recently one has lost. It is safe for
// concurrent use.
type contention struct {
	left atomic.Int32 // how many more batches are expected to have a conflict
}

// calmBatches is how many batches use the conditional form after a conflict. So at most one batch in calmBatches is
// aborted and resent.
const calmBatches = 32

// met records that a commit has lost.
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

// noteConflict records that the commit w has failed with a conflict, and found the given version for one of its parts.
// Repeated losses to newer versions lead to a request for a turn: see package rivals.
func (w *Write) noteConflict(part *plan.Write, found int64) {
	if found > part.Base {
		(*hidden.Of(w)).Lost(part.ID, part.Base)
	}
}

// noteSuccess records that the commit w was applied, so its writer needs no turn.
func (w *Write) noteSuccess(part *plan.Write) { (*hidden.Of(w)).Won(part.ID) }
