package rowbuffer

import (
	"slices"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

func TestResultsStayTheCallersOwn(t *testing.T) {
	var b Buffer
	sizes := []int{3, 0, 2, maxKept, 1, 3 * maxKept}
	var results [][]engine.Value
	for _, size := range sizes {
		for range size {
			b.Add(engine.Int(int64(size)))
		}
		results = append(results, b.Take())
	}
	for i, size := range sizes {
		want := slices.Repeat([]engine.Value{engine.Int(int64(size))}, size)
		if !slices.Equal(results[i], want) {
			t.Errorf("the result of %d values has changed", size)
		}
	}
	if kept := pool.Get().(*[]engine.Value); cap(*kept) > 2*maxKept {
		t.Errorf("after a large result the pool has kept room for %d values", cap(*kept))
	}
}
