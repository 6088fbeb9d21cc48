package worker

import (
	"runtime"
	"sync"
)

// goroutinePool runs functions concurrently, as the go statement would, but lets short functions share a goroutine.
// That saves switches between goroutines, and stacks that the garbage collector would have to scan.
//
// Any function may block indefinitely, and must not hold up the others. Therefore, whenever the queue is not empty, at
// least one goroutine that is not running a function is on its way to the queue.
type goroutinePool struct {
	// entryLock is a lock that all functions need. A goroutine briefly takes it before it turns to the queue.
	// Otherwise, whenever the lock is held for long, each function would get its own goroutine, only to block on that
	// lock.
	entryLock sync.Locker

	mu        sync.Mutex
	queue     []func() // the functions that have not started yet
	isStopped bool

	// Each goroutine is counted in exactly one of these three fields.
	starting int             // goroutines that are on their way to the queue
	busy     int             // goroutines that are running a function
	idle     []chan struct{} // the channels on which idle goroutines wait; the last has the most recently used stack
}

// maxIdleGoroutines limits the goroutines that wait for work. Reusing one is cheaper than starting a new one, which
// must first grow its stack.
const maxIdleGoroutines = 2048

// run queues f to be called soon. It does not block, and it also works after stop.
func (p *goroutinePool) run(f func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.queue = append(p.queue, f)
	p.addGoroutines()
}

// stop makes each goroutine exit as soon as it finds the queue empty.
func (p *goroutinePool) stop() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.isStopped = true
	for len(p.idle) > 0 {
		p.wakeOrSpawn()
	}
}

// addGoroutines sends goroutines to the queue until one is on its way for each queued function, but at most p.busy+1.
// While functions block, the number of goroutines therefore doubles with each round. Adding them one at a time would be
// too slow in a process that is short of CPU, where each goroutine may wait long before it runs. The caller holds p.mu.
func (p *goroutinePool) addGoroutines() {
	wanted := min(len(p.queue), p.busy+1)
	for p.starting < wanted {
		p.wakeOrSpawn()
	}
}

// wakeOrSpawn sends one goroutine to the queue: the most recently idle one, or else a new one. The caller holds p.mu.
func (p *goroutinePool) wakeOrSpawn() {
	p.starting++
	if len(p.idle) == 0 {
		go p.work()
		return
	}
	last := len(p.idle) - 1
	p.idle[last] <- struct{}{}
	p.idle = p.idle[:last]
}

// work is the main function of each goroutine. It alternates between draining the queue and waiting to be woken, until
// drain tells it to exit.
func (p *goroutinePool) work() {
	// The garbage collector halves a stack of which less than a quarter is in use, and the next task would have to grow
	// it again. The ballast keeps enough of an idle goroutine's stack in use.
	var ballast [1280]byte
	defer runtime.KeepAlive(&ballast)
	wake := make(chan struct{}, 1)
	for {
		isIdle := p.drain(wake)
		if !isIdle {
			return
		}
		<-wake
	}
}

// drain runs functions until the queue is empty. It returns true if the goroutine has been registered as idle and must
// wait on wake, and false if it must exit.
func (p *goroutinePool) drain(wake chan struct{}) (isIdle bool) {
	// While entryLock is held elsewhere, the functions could only block on it. The goroutine waits here instead, where
	// it still counts as starting, so that the pool does not add more goroutines.
	p.entryLock.Lock()
	p.mu.Lock()
	p.entryLock.Unlock()
	defer p.mu.Unlock()
	p.starting--
	for len(p.queue) > 0 {
		p.runFirst()
	}
	if p.isStopped || len(p.idle) >= maxIdleGoroutines {
		return false
	}
	p.idle = append(p.idle, wake)
	return true
}

// runFirst removes the first function from the queue, and runs it. The caller holds p.mu, which is released while the
// function runs. It is locked again in a deferred call, because the function may end the goroutine with runtime.Goexit.
func (p *goroutinePool) runFirst() {
	f := p.queue[0]
	p.queue[0] = nil
	p.queue = p.queue[1:]
	p.busy++
	p.addGoroutines() // f may block, so other goroutines must take over the rest of the queue
	p.mu.Unlock()
	defer func() {
		p.mu.Lock()
		p.busy--
	}()
	f()
}
