package permit

import (
	"testing"
	"time"
)

// Two processes run long handlers with the only two permits, while a third process waits.
func TestHoldersDoNotPassTurnsToEachOther(t *testing.T) {
	var ledger Ledger
	now := time.Unix(2e9, 0)
	key := Key{Limit: &Limit{Running: 2}}
	held := make([]int, 3)
	poll := func(need int, processes ...int) (writes int) {
		now = now.Add(timeSlice)
		for _, p := range processes {
			ask := Request{Key: key, Need: need, Keep: held[p]}
			grant, changed := ledger.grantConcurrency(ask, Holder{Lock: p}, now, func(Holder) bool { return true })
			held[p] = grant.Permits
			if changed {
				writes++
			}
		}
		return writes
	}
	poll(1, 0, 1, 2)
	poll(5, 0, 1, 2) // Both holders pass their turns to the third process.

	writes := 0
	for range 10 {
		writes += poll(5, 0, 1, 2)
	}
	if writes != 0 {
		t.Errorf("%d writes while no handler started or returned", writes)
	}

	held[0], held[1] = 0, 0 // The handlers return.
	poll(5, 0, 1, 2)
	if held[2] != 1 || held[0]+held[1] != 1 {
		t.Errorf("the processes hold %v permits, want one for the third and one for another", held)
	}
}
