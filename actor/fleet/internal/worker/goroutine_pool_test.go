package worker

import (
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
)

func TestPoolStartsOneGoroutineWhileItsEntryLockIsHeld(t *testing.T) {
	c := &goroutinePool{entryLock: new(sync.Mutex)}
	defer c.stop()
	var left sync.WaitGroup
	c.entryLock.Lock()
	for range 100 {
		left.Add(1)
		c.run(left.Done)
		runtime.Gosched()
	}
	c.mu.Lock()
	if c.starting != 1 || len(c.queue) != 100 {
		t.Errorf("%d goroutines are starting for %d functions, want 1 for 100", c.starting, len(c.queue))
	}
	c.mu.Unlock()
	c.entryLock.Unlock()
	left.Wait()
}

func TestPoolStartsMoreGoroutinesWhileFunctionsBlock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &goroutinePool{entryLock: new(sync.Mutex)}
		defer c.stop()
		release := make(chan struct{})
		defer close(release)
		for range 10 {
			c.run(func() { <-release })
		}
		synctest.Wait()
		c.entryLock.Lock()
		defer c.entryLock.Unlock()
		for range 100 {
			c.run(func() {})
		}
		if c.busy != 10 || c.starting != 11 {
			t.Errorf("%d goroutines are busy and %d starting, want 10 and 11", c.busy, c.starting)
		}
	})
}

// A task that was abandoned may end at any time. The bubble fails the test if a goroutine stays.
func TestPoolWorksAfterItsStop(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &goroutinePool{entryLock: new(sync.Mutex)}
		var ran atomic.Int32
		c.run(func() { ran.Add(1) })
		synctest.Wait()
		c.stop()
		c.run(runtime.Goexit)
		c.run(func() { ran.Add(1) })
		synctest.Wait()
		if ran.Load() != 2 || c.busy != 0 || c.starting != 0 {
			t.Errorf("%d functions have run, and %d goroutines are busy and %d starting", ran.Load(), c.busy, c.starting)
		}
	})
}
