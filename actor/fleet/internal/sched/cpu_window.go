package sched

import "time"

// The default concurrency suits handlers that wait for I/O. If that many handlers compute instead, every goroutine
// waits seconds for a core, the lease is not renewed in time, and all handlers are cancelled. The scheduler cannot know
// in advance what a handler will do. So the driver measures the lag of Go's run queue, which is how long a goroutine
// waits for a core. While a measurement is overdue, a handler starts only if fewer than Config.MinHandlers are running.
//
// This file turns the measurements into windows, which limit the number of running handlers. cpu_admission.go enforces
// them.
//
//   - When the lag is high, each definition that may have caused it gets a window. The window has room for twice the
//     handlers that are known to wait, and for a few others. Once most handlers wait, it doubles with each measurement
//     until it is no longer needed.
//   - The process has a window too, which limits what all definitions together add between two measurements.
//   - Dozens of definitions may compute with one handler each, so definitions with small windows also share a ration of
//     starts.
//   - Handlers that first wait and then all compute defeat these rules, because the run queue shows them too late.
//     After such an overload the definition is treated with caution: its window grows with the handlers that end,
//     instead of those that wait.

const (
	// HandlersPerCore is a fleet's Config.MinHandlers for each core.
	HandlersPerCore = 4
	// timeSlice is how long Go lets a goroutine compute before the next one gets the core.
	timeSlice = 20 * time.Millisecond
	// slowLag is the lag from which the process may be short of CPU. From overloadLag, the lease is in danger.
	slowLag, overloadLag = 250 * time.Millisecond, 2 * time.Second
	// cautionPeriod is how long an overload is remembered after the last shortage, so that the next burst does not
	// repeat it.
	cautionPeriod = 10 * time.Minute
	// probeInterval is the time between two probes (see grantProbe), and a probe lasts for half of it. A definition
	// with more CPU-bound handlers than its window allows is probed only once per probePause.
	probeInterval, probePause = 4 * time.Second, time.Minute
)

// These factors are multiplied by Config.MinHandlers to give a number of handlers.
const (
	harmlessLoadFactor   = 2  // This many may compute without any consequence.
	probeLoadFactor      = 4  // This many may start although they are likely to compute.
	heavyLoadFactor      = 12 // This many cause a lag of a second if they compute.
	unmeasuredLoadFactor = 16 // This many may start unmeasured. The lease is safe even if all of them compute.
)

// noWindow is the window of a definition that the CPU control does not limit.
const noWindow = 0

// cpuUsage is a definition's state in the CPU control.
type cpuUsage struct {
	window          int // the maximum of its workers and branches, or noWindow
	handlers        int // the number of its tasks and branches that run application code
	branches        int // the number of its branches, running or waiting
	runningBranches int // the number of branches among the handlers

	measuredHandlers  int // the value of handlers at the last measurement
	estimatedCPUBound int // how many of those handlers were probably computing
	endedHandlers     int // the number of handlers that have ended since that measurement
	cpuBoundStreak    int // counts measurements with CPU-bound handlers; halved whenever a handler ends
	probeAllowance    int // how many CPU-bound handlers are allowed during a probe
	lastProbeAt       time.Time
	cautiousUntil     time.Time // until this time, the window grows slowly because of an earlier overload
}

// hasWindow reports whether the CPU control currently limits the definition.
func (d *definition) hasWindow() bool { return d.window > noWindow }

// fillsWindow reports whether the definition has a window and uses all of it.
func (d *definition) fillsWindow() bool {
	return d.hasWindow() && d.busyWorkers()+d.branches >= d.window
}

// isTreatedWithCaution reports whether the definition's window must grow slowly because of a recent overload.
func (d *definition) isTreatedWithCaution(now time.Time) bool { return now.Before(d.cautiousUntil) }

// isRationed reports whether d takes its starts from the ration, which all rationed definitions share. That applies if
// its window is small, and its handlers compute for a long time.
//
// Brief handlers are exempt, because estimateCPUBound often takes them for CPU-bound by mistake. Under the ration they
// would always start together with handlers that do compute, so no measurement could correct the mistake.
func (cpu *cpuControl) isRationed(d *definition) bool {
	hasSmallWindow := d.hasWindow() && d.window <= cpu.minHandlers
	computesForLong := d.cpuBoundStreak > 0
	return hasSmallWindow && computesForLong
}

// RunQueueMeasured takes the result of MeasureRunQueue: runnable is the number of goroutines that want a core, and lag
// is how long they wait for one. It sets the windows and the ration until the next measurement, and grants a probe if
// one is due. It reports whether the process is short of CPU for the first time in cautionPeriod, so that the driver
// can warn once.
func (c *Core) RunQueueMeasured(runnable int, lag time.Duration) (shortageBegan bool) {
	cpu := &c.cpu
	cpu.measuring = false
	cpu.measuredAt = c.now
	cpu.lag = lag
	computing := min(runnable, cpu.maxComputing(lag))
	cpuBound, busyDefinitions := c.estimateCPUBound(computing)
	isShortOfCPU := lag >= slowLag && cpuBound > harmlessLoadFactor*cpu.minHandlers
	isOverloaded := lag >= overloadLag && cpuBound > unmeasuredLoadFactor*cpu.minHandlers
	cpu.window = c.nextProcessWindow(isShortOfCPU, cpuBound)
	if isShortOfCPU {
		shortageBegan = c.now.Sub(cpu.lastShortageAt) > cautionPeriod
		cpu.lastShortageAt = c.now
	}
	cpu.peakHandlers = cpu.handlers // nextProcessWindow has used the old peak.
	// The new windows may have room for the deferred waiters. They have waited longest, so they return to the front.
	cpu.waiters = append(cpu.deferredWaiters, cpu.waiters...)
	cpu.deferredWaiters = nil
	c.updateDefinitionWindows(isShortOfCPU, isOverloaded, busyDefinitions)
	// A probe starts handlers that will probably compute, which would add to a heavy load.
	isUnderHeavyLoad := cpuBound >= heavyLoadFactor*cpu.minHandlers
	if !isUnderHeavyLoad && c.now.Sub(cpu.lastProbeAt) >= probeInterval {
		c.grantProbe()
	}
	return shortageBegan
}

// maxComputing returns the highest number of computing goroutines that the given lag allows for: each of them adds one
// time slice to the lag on one core. The length of the run queue can be far higher, because it includes goroutines that
// have just woken and will wait again at once.
func (cpu *cpuControl) maxComputing(lag time.Duration) int {
	cores := max(1, cpu.minHandlers/HandlersPerCore)
	return cores * int(lag.Round(timeSlice)/timeSlice)
}

// nextProcessWindow returns how many handlers the process may run until the next measurement. cpuBound is the number of
// handlers that the last measurement has found computing.
func (c *Core) nextProcessWindow(isShortOfCPU bool, cpuBound int) int {
	cpu := &c.cpu
	unmeasuredStarts := unmeasuredLoadFactor * cpu.minHandlers
	if isShortOfCPU {
		// During a shortage, the window has room for half of the usual unmeasured starts, minus the handlers that
		// already compute. It always has room for minHandlers more.
		return cpu.handlers + max(cpu.minHandlers, unmeasuredStarts/2-cpuBound)
	}
	// Without a shortage, the window has room for the recent peak plus the unmeasured starts. A task that is still
	// loading has a worker but is not a handler yet, so the peak misses it. The window therefore does not shrink below
	// the busy workers.
	stillNeeded := min(cpu.window, c.busyWorkers)
	return max(stillNeeded, cpu.peakHandlers+unmeasuredStarts)
}

// updateDefinitionWindows sets each definition's window after a measurement, and rebuilds limitedDefinitions. It also
// renews the ration, minus one start for each rationed handler that may still be computing.
func (c *Core) updateDefinitionWindows(isShortOfCPU, isOverloaded bool, busyDefinitions int) {
	cpu := &c.cpu
	cpu.limitedDefinitions = cpu.limitedDefinitions[:0]
	rationInUse := 0
	for _, d := range c.sortedDefinitions {
		seemsToCompute := d.estimatedCPUBound > 0
		// A definition with no running handler during an overload has shown nothing about its handlers. Its backlog
		// could repeat the overload as soon as workers are free, so it is treated like a cause.
		isBehindOverload := isOverloaded && d.handlers == 0 && d.runnableCount() > 0
		isLikelyCause := (isShortOfCPU && seemsToCompute) || isBehindOverload
		// An overload begins a period of caution, and any shortage within that period extends it.
		if isLikelyCause && (isOverloaded || d.isTreatedWithCaution(c.now)) {
			d.cautiousUntil = c.now.Add(cautionPeriod)
		}
		d.window = c.nextWindow(d, isLikelyCause, busyDefinitions)
		d.recordMeasurement(seemsToCompute)
		if d.hasWindow() {
			cpu.limitedDefinitions = append(cpu.limitedDefinitions, d)
		}
		if cpu.isRationed(d) {
			rationInUse += d.handlers
		}
	}
	cpu.rationLeft = probeLoadFactor*cpu.minHandlers - min(rationInUse, cpu.computing)
}

// recordMeasurement restarts the counts that the next measurement compares with, and extends the streak of measurements
// with CPU-bound handlers. It must follow nextWindow, which needs the old counts.
func (u *cpuUsage) recordMeasurement(seemsToCompute bool) {
	u.measuredHandlers = u.handlers
	u.endedHandlers = 0
	if seemsToCompute {
		u.cpuBoundStreak++
	}
}

// estimateCPUBound updates each definition's estimatedCPUBound from computing, the number of goroutines that compute
// now, and stores that number for the next measurement. It returns the estimate for all handlers, and the number of
// definitions with busy workers. The latter is at least 1, because callers divide by it.
//
// The run queue does not show whose goroutines it holds. So each definition is charged with all of the queue's growth
// that the other definitions do not explain.
func (c *Core) estimateCPUBound(computing int) (cpuBound, busyDefinitions int) {
	// unexplained is the change in the number of computing goroutines since the last measurement, minus the change that
	// all definitions together were expected to cause. It may be negative.
	unexplained := computing - c.cpu.computing
	c.cpu.computing = computing
	for _, d := range c.sortedDefinitions {
		unexplained -= d.expectedRunQueueGrowth()
	}
	for _, d := range c.sortedDefinitions {
		// The charge is the definition's own expected change, plus all of the change that no definition explains.
		charge := unexplained + d.expectedRunQueueGrowth()
		// If all handlers of a limited definition were computing, except at most one, a dip in the run queue is taken
		// for noise, and does not lower the estimate.
		nearlyAllComputed := d.estimatedCPUBound >= d.measuredHandlers-1
		if d.hasWindow() && nearlyAllComputed {
			charge = max(0, charge)
		}
		// The estimate can exceed neither the definition's handlers nor the goroutines that compute.
		d.estimatedCPUBound = min(d.handlers, computing, max(0, d.estimatedCPUBound+charge))
		cpuBound += d.estimatedCPUBound
		if d.busyWorkers() > 0 {
			busyDefinitions++
		}
	}
	// Several definitions may have been charged for the same goroutines, so the sum is capped too.
	return min(cpuBound, computing), max(1, busyDefinitions)
}

// expectedRunQueueGrowth estimates how many computing goroutines the definition has added to the run queue since the
// last measurement. The result is negative if it has removed some.
func (d *definition) expectedRunQueueGrowth() int {
	added := d.handlers - d.measuredHandlers
	// If at least half of a limited definition's handlers were computing, every handler that it has gained or lost is
	// assumed to compute.
	mostlyComputed := 2*d.estimatedCPUBound >= d.measuredHandlers
	if d.hasWindow() && mostlyComputed {
		return added
	}
	// Otherwise additional handlers are assumed to wait, and add nothing. If there are fewer handlers than before, the
	// missing ones are assumed to have computed, up to the number that were computing.
	missing := max(0, -added)
	return -min(missing, d.estimatedCPUBound)
}

// cappedDouble returns twice the given number of handlers, except that the increase is at most half of the number that
// may start unmeasured. The cap keeps the lease safe even if all additional handlers compute.
func (cpu *cpuControl) cappedDouble(handlers int) int {
	return handlers + min(handlers, unmeasuredLoadFactor/2*cpu.minHandlers)
}

// nextWindow returns the window of d after a measurement, or noWindow if d needs none. isLikelyCause is true if the
// process is short of CPU and d may be responsible. busyDefinitions is the number of definitions that share the cores.
func (c *Core) nextWindow(d *definition, isLikelyCause bool, busyDefinitions int) int {
	if d.isTreatedWithCaution(c.now) {
		return c.cautiousWindow(d, isLikelyCause, busyDefinitions)
	}
	stillComputes := d.hasWindow() && d.estimatedCPUBound > d.estimatedWaiting()
	// If d has used at most half of its window, the measurement says nothing about what a wider one would do. Besides
	// the running handlers, those that both began and ended since the last measurement have used the window.
	cameAndWent := max(0, d.endedHandlers-d.measuredHandlers)
	isUntried := d.handlers+cameAndWent <= d.window/2
	areCoresBusy := c.cpu.computing > c.cpu.minHandlers
	switch {
	case isLikelyCause || stillComputes:
		return c.fairWindow(d, busyDefinitions)
	// Nothing shows yet that a wider window is safe.
	case isUntried && areCoresBusy:
		return d.window
	// Most of the handlers wait, and more want to start.
	case d.fillsWindow():
		return 2 * d.window
	}
	// d has no window, or no longer fills it.
	return noWindow
}

// cautiousWindow is nextWindow for a definition that is treated with caution after an overload. Handlers that wait now
// may all compute later, so only those that have ended earn a wider window: one place each, up to cappedDouble. A
// window is never removed during the caution.
func (c *Core) cautiousWindow(d *definition, isLikelyCause bool, busyDefinitions int) int {
	earnedWindow := min(d.window+d.endedHandlers, c.cpu.cappedDouble(d.window))
	switch {
	// d may be causing a shortage, so its window is also limited to fairWindow. It always keeps its share of the few
	// handlers that may start although they are likely to compute.
	case isLikelyCause:
		minWindow := max(1, probeLoadFactor*c.cpu.minHandlers/busyDefinitions)
		return max(minWindow, min(earnedWindow, c.fairWindow(d, busyDefinitions)))
	// d is not causing a shortage, and more handlers want to start.
	case d.fillsWindow():
		return earnedWindow
	}
	return d.window
}

// fairWindow returns the window for a definition whose handlers compute. It has two parts. The part for computing
// handlers is an equal share of minHandlers among the busy definitions, or the probe's allowance while a probe lasts
// and allows more. The other part is room for the handlers that wait to double, so that they are not slowed down by
// those that compute.
func (c *Core) fairWindow(d *definition, busyDefinitions int) int {
	cpu := &c.cpu
	window := max(1, cpu.minHandlers/busyDefinitions)
	isBeingProbed := c.now.Sub(d.lastProbeAt) < probeInterval/2
	if isBeingProbed {
		window = max(window, d.probeAllowance)
	}
	// Under heavy load the second part is left out, because computing handlers might take the places of waiting ones.
	isUnderHeavyLoad := d.estimatedCPUBound >= heavyLoadFactor*cpu.minHandlers
	if !isUnderHeavyLoad {
		window += cpu.cappedDouble(d.estimatedWaiting())
	}
	return window
}

// estimatedWaiting returns how many of the definition's handlers are probably waiting rather than computing.
func (d *definition) estimatedWaiting() int { return d.handlers - d.estimatedCPUBound }

// grantProbe lets one definition start a few more handlers than its window allows, which is called a probe. Otherwise a
// definition that was taken for CPU-bound by mistake could never show that its handlers wait. Among the definitions
// that fill their windows, it chooses the one that has gone longest without a probe.
func (c *Core) grantProbe() {
	cpu := &c.cpu
	var probed *definition
	for _, d := range cpu.limitedDefinitions {
		// Each probe adds to the handlers that compute, so a definition that already has too many is probed only
		// rarely.
		computesBeyondWindow := d.estimatedCPUBound > d.window
		isPaused := computesBeyondWindow && c.now.Sub(d.lastProbeAt) < probePause
		if isPaused || !d.fillsWindow() {
			continue
		}
		if probed == nil || d.lastProbeAt.Before(probed.lastProbeAt) {
			probed = d
		}
	}
	if probed == nil {
		return
	}
	// The probe is larger if cores are idle. A full window and idle cores occur together only during the caution after
	// an overload, when the window would otherwise grow slowly.
	spareCPU := max(0, cpu.minHandlers-cpu.computing)
	extraStarts := max(cpu.minHandlers, probeLoadFactor*spareCPU)
	probed.window = max(probed.window, probed.handlers) + extraStarts
	// The next measurement sets the window anew. This allowance makes fairWindow keep it wide while the probe lasts.
	probed.probeAllowance = probed.estimatedCPUBound + cpu.minHandlers
	probed.lastProbeAt, cpu.lastProbeAt = c.now, c.now
}
