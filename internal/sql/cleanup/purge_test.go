package cleanup_test

import (
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/sql/cleanup"
)

// What a removal waits for others' transactions is not its own work, and where these are long it
// may be longer too.
func TestRemovalsRestFromWorkOnly(t *testing.T) {
	var r cleanup.Purger
	many := slices.Repeat([]*cleanup.Victim{{Version: 1}}, 512)
	const each = 100 * time.Microsecond
	if work := r.Observe(r.Size(many), time.Duration(r.Size(many))*each, false); work != cleanup.MinRemovals*each || r.Size(many) != cleanup.MinRemovals {
		t.Errorf("alone: %v of work, then %d at once", work, r.Size(many))
	}
	for range 10 {
		size := r.Size(many)
		if work := r.Observe(size, 100*time.Millisecond+time.Duration(size)*each, false); work > time.Duration(size)*each*5/4 {
			t.Errorf("beside others: %v of work for %d", work, size)
		}
	}
	if r.Size(many) < 4*cleanup.MinRemovals {
		t.Errorf("beside long transactions, %d at once", r.Size(many))
	}
	for range 10 {
		r.Observe(r.Size(many), time.Duration(r.Size(many))*each, false)
	}
	if r.Size(many) != cleanup.MinRemovals {
		t.Errorf("alone again, %d at once", r.Size(many))
	}
}
