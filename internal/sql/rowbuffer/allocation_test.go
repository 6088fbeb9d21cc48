// Under the race detector, a sync.Pool drops items at random.

//go:build !race

package rowbuffer

import (
	"testing"

	"github.com/quorate/quorate/store/engine"
)

func TestAResultIsOneAllocation(t *testing.T) {
	var b Buffer
	var result []engine.Value
	allocations := testing.AllocsPerRun(10, func() {
		for range 1000 {
			b.Add(engine.Int(1))
		}
		result = b.Take()
	})
	if allocations != 1 || len(result) != 1000 {
		t.Errorf("%v allocations for %d values", allocations, len(result))
	}
}
