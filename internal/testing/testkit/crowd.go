package testkit

import (
	"runtime"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/quorate/quorate/internal/base/runqueue"
)

// CrowdCores keeps Go's run queue long until the test ends. The goroutines yield at once, so they hardly delay the test.
func CrowdCores(t testing.TB) {
	var isOver atomic.Bool
	var crowd sync.WaitGroup
	t.Cleanup(func() {
		isOver.Store(true)
		crowd.Wait()
	})
	for range 4 * runqueue.CrowdedCore * runtime.GOMAXPROCS(0) {
		crowd.Go(func() {
			for !isOver.Load() {
				runtime.Gosched()
			}
		})
	}
}
