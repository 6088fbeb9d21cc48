package rowbuffer

import (
	"slices"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

func TestResultsStayTheCallersOwn(t *testing.T) {
	var b Buffer
	sizes := []int{3, 0, 2, maxKept, maxKept + 1, 1}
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
	if cap(b.values) > maxKept {
		t.Errorf("after a large result the buffer has kept room for %d values", cap(b.values))
	}
}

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
