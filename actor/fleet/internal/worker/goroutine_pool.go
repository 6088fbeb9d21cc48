package worker

import (
	"runtime"
	"sync"
)

// crew runs functions as the go statement would, but lets quick ones share a goroutine. That spares the switches between
// goroutines, and the stacks that the collector would have to scan.
//
// Any function may block. So while one waits in the queue, a goroutine that runs none is always on its way there.
type goroutinePool struct {
	// gate is a lock that all functions need. A goroutine passes it on its way to the queue. Otherwise, whenever the lock is held
	// for long, each function would get a goroutine only to wait there.
	entryLock sync.Locker

	mu        sync.Mutex
	queue     []func()
	isStopped bool

	// Each goroutine is counted in one of these.
	starting int // It is on its way to the queue.
	busy     int
	idle     []chan struct{} // It waits for its channel. The last one has the warmest stack.
}

// maxSpare is how many goroutines wait for work. A new one would have to grow its stack first.
const maxIdleGoroutines = 2048

// run has f called soon, also after stop. It does not block.
func (c *goroutinePool) run(f func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.queue = append(c.queue, f)
	c.addGoroutines()
}

// stop lets each goroutine end as soon as it finds no work.
func (c *goroutinePool) stop() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.isStopped = true
	for len(c.idle) > 0 {
		c.wakeOrSpawn()
	}
}

// callHelp sends goroutines to the queue. Their number doubles while functions block: in a process that is short of CPU,
// each may take long to arrive, and calling one after the other would add those times up.
func (c *goroutinePool) addGoroutines() {
	for c.starting < min(len(c.queue), c.busy+1) {
		c.wakeOrSpawn()
	}
}

func (c *goroutinePool) wakeOrSpawn() {
	c.starting++
	last := len(c.idle) - 1
	if last < 0 {
		go c.work()
		return
	}
	c.idle[last] <- struct{}{}
	c.idle = c.idle[:last]
}

func (c *goroutinePool) work() {
	// The collector halves a stack of which less than a quarter is in use, and the next task would grow it again.
	var ballast [1280]byte
	defer runtime.KeepAlive(&ballast)
	wake := make(chan struct{}, 1)
	for c.drain(wake) {
		<-wake
	}
}

// drain runs functions until the queue is empty, and reports whether the goroutine stays as a spare one.
func (c *goroutinePool) drain(wake chan struct{}) bool {
	c.entryLock.Lock()
	c.mu.Lock()
	c.entryLock.Unlock()
	defer c.mu.Unlock()
	c.starting--
	for len(c.queue) > 0 {
		c.runFirst()
	}
	if c.isStopped || len(c.idle) >= maxIdleGoroutines {
		return false
	}
	c.idle = append(c.idle, wake)
	return true
}

// runFirst releases the lock while it runs the first function, which may end the goroutine.
func (c *goroutinePool) runFirst() {
	f := c.queue[0]
	c.queue[0] = nil
	c.queue = c.queue[1:]
	c.busy++
	c.addGoroutines()
	c.mu.Unlock()
	defer func() {
		c.mu.Lock()
		c.busy--
	}()
	f()
}
