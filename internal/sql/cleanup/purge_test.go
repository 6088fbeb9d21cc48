package cleanup

import (
	"slices"
	"testing"
	"time"
)

// What a removal waits for others' transactions is not its own work, and where these are long it
// may be longer too.
func TestRemovalsRestFromWorkOnly(t *testing.T) {
	var r Purger
	many := slices.Repeat([]*Victim{{Version: 1}}, pageSize)
	const each = 100 * time.Microsecond
	if work := r.observe(r.size(many), time.Duration(r.size(many))*each, false); work != minRemovals*each || r.size(many) != minRemovals {
		t.Errorf("alone: %v of work, then %d at once", work, r.size(many))
	}
	for range 10 {
		size := r.size(many)
		if work := r.observe(size, 100*time.Millisecond+time.Duration(size)*each, false); work > time.Duration(size)*each*5/4 {
			t.Errorf("beside others: %v of work for %d", work, size)
		}
	}
	if r.size(many) < 4*minRemovals {
		t.Errorf("beside long transactions, %d at once", r.size(many))
	}
	for range 10 {
		r.observe(r.size(many), time.Duration(r.size(many))*each, false)
	}
	if r.size(many) != minRemovals {
		t.Errorf("alone again, %d at once", r.size(many))
	}
}
