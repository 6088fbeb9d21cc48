package sched

import "time"

// The default concurrency suits handlers that wait. If that many handlers compute, every goroutine waits seconds for a
// core, the lease is not renewed in time, and all handlers are cancelled. Nobody knows beforehand what a handler will
// do, so the scheduler has the driver measure Go's run queue, and starts nothing while a measurement is overdue.
//
// When the queue is slow, each definition that may have caused this gets a window. It has room for twice the handlers
// that are known to wait, and for a few others. Once most handlers wait, the window doubles with each measurement until
// it is not needed. The process has a window too, which bounds what all definitions add between two measurements.
// Dozens of definitions may compute with one handler each, so those also take turns.
//
// Handlers that wait first and then compute together defeat this rule, because the queue shows them too late. After such
// a flood, a definition's window grows with the handlers that end, instead of those that wait.
const (
	// HandlersPerCore is a fleet's Config.MinHandlers for each core.
	HandlersPerCore = 4
	// timeSlice is how long Go lets a goroutine compute before the next one gets the core.
	timeSlice = 20 * time.Millisecond
	// slowLag is the wait for a core from which the run queue is slow. From floodLag, the lease is in danger.
	slowLag, overloadLag = 250 * time.Millisecond, 2 * time.Second
	// floodMemory is how long a flood is remembered after the last shortage, so that the next burst does not repeat it.
	cautionPeriod = 10 * time.Minute
	// A bonus lasts for half of bonusInterval. A definition with too many suspects gets one only after bonusPause.
	probeInterval, probePause = 4 * time.Second, time.Minute
)

// These numbers of handlers are multiples of Config.MinHandlers.
const (
	harmlessLoadFactor   = 2  // So many may compute without any consequence.
	probeLoadFactor      = 4  // So many may start although they are likely to compute.
	heavyLoadFactor      = 12 // So many cause a lag of a second if they compute.
	unmeasuredLoadFactor = 16 // So many may start unmeasured. The lease is safe even if all of them compute.
)

// congestion is a definition's part in the CPU control.
type cpuUsage struct {
	window          int // bounds its workers and branches, unless it is 0
	handlers        int // its tasks and branches that run the application's code
	branches        int // that run or wait
	runningBranches int // among the handlers

	measuredHandlers  int // its handlers at the last measurement
	estimatedCPUBound int // how many of those may have been computing
	endedHandlers     int // handlers since then
	cpuBoundStreak    int // measurements at which it had suspects, halved whenever a handler ends
	probeAllowance    int // suspects that it may have after bonusAt
	lastProbeAt       time.Time
	cautiousUntil     time.Time // after a flood
}

func (d *definition) fillsWindow() bool {
	return d.window > 0 && d.busyWorkers()+d.branches >= d.window
}

// takesTurns reports whether the definition is held to a few handlers, and those last long. A brief handler is often
// blamed by mistake, and it would never be cleared if it always started together with those that compute.
func (cpu *cpuControl) isRationed(d *definition) bool {
	return d.window > 0 && d.window <= cpu.minHandlers && d.cpuBoundStreak > 0
}

// RunQueueMeasured takes the result of a Measure: how many goroutines want a core, and how long they wait for it. It reports
// whether a shortage of CPU has begun.
func (c *Core) RunQueueMeasured(runnable int, lag time.Duration) (shortageBegan bool) {
	cpu := &c.cpu
	cpu.measuring, cpu.measuredAt, cpu.lag = false, c.now, lag
	// The queue also holds goroutines that have just woken and will wait again at once. Those add nothing to the lag.
	cores := max(1, cpu.minHandlers/HandlersPerCore)
	cpuBound, busyDefinitions := c.estimateCPUBound(min(runnable, cores*int(lag.Round(timeSlice)/timeSlice)))
	isShortOfCPU := lag >= slowLag && cpuBound > harmlessLoadFactor*cpu.minHandlers
	isOverloaded := lag >= overloadLag && cpuBound > unmeasuredLoadFactor*cpu.minHandlers
	stillNeeded := min(cpu.window, c.busyWorkers) // All tasks may be loading at the moment.
	cpu.window = max(stillNeeded, cpu.peakHandlers+unmeasuredLoadFactor*cpu.minHandlers)
	if isShortOfCPU {
		cpu.window = cpu.handlers + max(cpu.minHandlers, unmeasuredLoadFactor/2*cpu.minHandlers-cpuBound)
		shortageBegan = c.now.Sub(cpu.lastShortageAt) > cautionPeriod
		cpu.lastShortageAt = c.now
	}
	cpu.peakHandlers = cpu.handlers
	cpu.waiters, cpu.deferredWaiters = append(cpu.deferredWaiters, cpu.waiters...), nil
	cpu.limitedDefinitions = cpu.limitedDefinitions[:0]
	rationInUse := 0
	for _, d := range c.sortedDefinitions {
		// Jobs that are queued behind a flood could repeat it as soon as the workers are free.
		isBehindOverload := isOverloaded && d.handlers == 0 && d.runnableCount() > 0
		isLikelyCause := isShortOfCPU && d.estimatedCPUBound > 0 || isBehindOverload
		if isLikelyCause && (isOverloaded || c.now.Before(d.cautiousUntil)) {
			d.cautiousUntil = c.now.Add(cautionPeriod)
		}
		d.window = c.nextWindow(d, isLikelyCause, busyDefinitions)
		d.measuredHandlers, d.endedHandlers = d.handlers, 0
		d.cpuBoundStreak += min(1, d.estimatedCPUBound)
		if d.window > 0 {
			cpu.limitedDefinitions = append(cpu.limitedDefinitions, d)
		}
		if cpu.isRationed(d) {
			rationInUse += d.handlers
		}
	}
	cpu.rationLeft = probeLoadFactor*cpu.minHandlers - min(rationInUse, cpu.computing)
	if cpuBound < heavyLoadFactor*cpu.minHandlers && c.now.Sub(cpu.lastProbeAt) >= probeInterval {
		c.grantProbe()
	}
	return shortageBegan
}

// blame updates the suspects. The run queue does not tell whose goroutines it holds, so each definition is charged with
// all of its growth that other definitions do not explain.
func (c *Core) estimateCPUBound(computing int) (cpuBound, busyDefinitions int) {
	unexplained := computing - c.cpu.computing
	c.cpu.computing = computing
	for _, d := range c.sortedDefinitions {
		unexplained -= d.expectedRunQueueGrowth()
	}
	for _, d := range c.sortedDefinitions {
		charge := unexplained + d.expectedRunQueueGrowth()
		if d.window > 0 && d.estimatedCPUBound >= d.measuredHandlers-1 {
			charge = max(0, charge) // Noise must not clear a definition whose handlers all compute.
		}
		d.estimatedCPUBound = min(d.handlers, computing, max(0, d.estimatedCPUBound+charge))
		cpuBound += d.estimatedCPUBound
		busyDefinitions += min(1, d.busyWorkers())
	}
	return min(cpuBound, computing), max(1, busyDefinitions)
}

// expectedGrowth returns how much the definition has probably added to the run queue since the last measurement.
func (d *definition) expectedRunQueueGrowth() int {
	added := d.handlers - d.measuredHandlers
	if d.window > 0 && 2*d.estimatedCPUBound >= d.measuredHandlers {
		return added
	}
	return max(min(added, 0), -d.estimatedCPUBound)
}

// doubled returns twice as many handlers, but adds at most half a burst.
func (cpu *cpuControl) cappedDouble(handlers int) int {
	return handlers + min(handlers, unmeasuredLoadFactor/2*cpu.minHandlers)
}

// nextWindow returns a definition's window after a measurement.
func (c *Core) nextWindow(d *definition, isLikelyCause bool, busyDefinitions int) int {
	cpu := &c.cpu
	waiting := d.handlers - d.estimatedCPUBound
	fairWindow := max(1, cpu.minHandlers/busyDefinitions)
	if c.now.Sub(d.lastProbeAt) < probeInterval/2 {
		fairWindow = max(fairWindow, d.probeAllowance)
	}
	if d.estimatedCPUBound < heavyLoadFactor*cpu.minHandlers { // Otherwise, handlers that compute must not even replace those that have waited.
		fairWindow += cpu.cappedDouble(waiting)
	}
	earnedWindow := min(d.window+d.endedHandlers, cpu.cappedDouble(d.window))
	isCautious := c.now.Before(d.cautiousUntil)
	stillComputes := d.window > 0 && d.estimatedCPUBound > waiting
	isUntried := d.handlers+max(0, d.endedHandlers-d.measuredHandlers) <= d.window/2
	switch {
	case isCautious && isLikelyCause:
		return max(1, probeLoadFactor*cpu.minHandlers/busyDefinitions, min(earnedWindow, fairWindow))
	case isCautious && d.fillsWindow():
		return earnedWindow
	case isLikelyCause, stillComputes && !isCautious:
		return fairWindow
	case isCautious, isUntried && cpu.computing > cpu.minHandlers:
		return d.window
	case d.fillsWindow():
		return 2 * d.window
	}
	return 0
}

// grantBonus lets the definitions with full windows take turns to start a few more handlers. Otherwise, one that is
// blamed by mistake could never show that its handlers wait.
func (c *Core) grantProbe() {
	cpu := &c.cpu
	var next *definition
	for _, d := range cpu.limitedDefinitions {
		isDue := d.estimatedCPUBound <= d.window || c.now.Sub(d.lastProbeAt) >= probePause
		if isDue && d.fillsWindow() && (next == nil || d.lastProbeAt.Before(next.lastProbeAt)) {
			next = d
		}
	}
	if next != nil {
		spareCPU := max(0, cpu.minHandlers-cpu.computing) // A window stays full beside idle cores only after a flood.
		next.window = max(next.window, next.handlers) + max(cpu.minHandlers, probeLoadFactor*spareCPU)
		next.probeAllowance = next.estimatedCPUBound + cpu.minHandlers
		next.lastProbeAt, cpu.lastProbeAt = c.now, c.now
	}
}
