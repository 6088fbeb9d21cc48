package worker

import (
	"runtime"
	"sync"
)

// crew runs functions as the go statement would, but lets quick ones share a goroutine. That spares the switches between
// goroutines, and the stacks that the collector would have to scan.
//
// Any function may block. So while one waits in the queue, a goroutine that runs none is always on its way there.
type crew struct {
	// gate is a lock that all functions need. A goroutine passes it on its way to the queue. Otherwise, whenever the lock is held
	// for long, each function would get a goroutine only to wait there.
	gate sync.Locker

	mu      sync.Mutex
	queue   []func()
	stopped bool

	// Each goroutine is counted in one of these.
	called int // It is on its way to the queue.
	busy   int
	spare  []chan struct{} // It waits for its channel. The last one has the warmest stack.
}

// maxSpare is how many goroutines wait for work. A new one would have to grow its stack first.
const maxSpare = 2048

// run has f called soon, also after stop. It does not block.
func (c *crew) run(f func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.queue = append(c.queue, f)
	c.callHelp()
}

// stop lets each goroutine end as soon as it finds no work.
func (c *crew) stop() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.stopped = true
	for len(c.spare) > 0 {
		c.call()
	}
}

// callHelp sends goroutines to the queue. Their number doubles while functions block: in a process that is short of CPU,
// each may take long to arrive, and calling one after the other would add those times up.
func (c *crew) callHelp() {
	for c.called < min(len(c.queue), c.busy+1) {
		c.call()
	}
}

func (c *crew) call() {
	c.called++
	last := len(c.spare) - 1
	if last < 0 {
		go c.work()
		return
	}
	c.spare[last] <- struct{}{}
	c.spare = c.spare[:last]
}

func (c *crew) work() {
	// The collector halves a stack of which less than a quarter is in use, and the next task would grow it again.
	var ballast [1280]byte
	defer runtime.KeepAlive(&ballast)
	wake := make(chan struct{}, 1)
	for c.drain(wake) {
		<-wake
	}
}

// drain runs functions until the queue is empty, and reports whether the goroutine stays as a spare one.
func (c *crew) drain(wake chan struct{}) bool {
	c.gate.Lock()
	c.mu.Lock()
	c.gate.Unlock()
	defer c.mu.Unlock()
	c.called--
	for len(c.queue) > 0 {
		c.runFirst()
	}
	if c.stopped || len(c.spare) >= maxSpare {
		return false
	}
	c.spare = append(c.spare, wake)
	return true
}

// runFirst releases the lock while it runs the first function, which may end the goroutine.
func (c *crew) runFirst() {
	f := c.queue[0]
	c.queue[0] = nil
	c.queue = c.queue[1:]
	c.busy++
	c.callHelp()
	c.mu.Unlock()
	defer func() {
		c.mu.Lock()
		c.busy--
	}()
	f()
}
