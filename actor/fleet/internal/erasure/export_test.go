package erasure

import "testing"

// ShrinkPasses lets a test meet the limits of a pass with few rows. The test must not be parallel.
func ShrinkPasses(t *testing.T, limit int) {
	roots, children := minRoots, maxChildren
	minRoots, maxChildren = limit, limit
	t.Cleanup(func() { minRoots, maxChildren = roots, children })
}
