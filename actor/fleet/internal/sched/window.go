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
	slowLag, floodLag = 250 * time.Millisecond, 2 * time.Second
	// floodMemory is how long a flood is remembered after the last shortage, so that the next burst does not repeat it.
	floodMemory = 10 * time.Minute
	// A bonus lasts for half of bonusInterval. A definition with too many suspects gets one only after bonusPause.
	bonusInterval, bonusPause = 4 * time.Second, time.Minute
)

// These numbers of handlers are multiples of Config.MinHandlers.
const (
	harmless = 2  // So many may compute without any consequence.
	modest   = 4  // So many may start although they are likely to compute.
	crowd    = 12 // So many cause a lag of a second if they compute.
	burst    = 16 // So many may start unmeasured. The lease is safe even if all of them compute.
)

// congestion is a definition's part in the CPU control.
type congestion struct {
	window          int // bounds its workers and branches, unless it is 0
	handlers        int // its tasks and branches that run the application's code
	branches        int // that run or wait
	runningBranches int // among the handlers

	measured      int // its handlers at the last measurement
	suspects      int // how many of those may have been computing
	ended         int // handlers since then
	passes        int // measurements at which it had suspects, halved whenever a handler ends
	bonus         int // suspects that it may have after bonusAt
	bonusAt       time.Time
	cautiousUntil time.Time // after a flood
}

func (d *definition) fillsWindow() bool { return d.window > 0 && d.workers()+d.branches >= d.window }

// takesTurns reports whether the definition is held to a few handlers, and those last long. A brief handler is often
// blamed by mistake, and it would never be cleared if it always started together with those that compute.
func (u *cpu) takesTurns(d *definition) bool {
	return d.window > 0 && d.window <= u.floor && d.passes > 0
}

// RunQueueMeasured takes the result of a Measure: how many goroutines want a core, and how long they wait for it. It reports
// whether a shortage of CPU has begun.
func (c *Core) RunQueueMeasured(runnable int, lag time.Duration) (began bool) {
	u := &c.cpu
	u.measuring, u.measuredAt, u.lag = false, c.now, lag
	// The queue also holds goroutines that have just woken and will wait again at once. Those add nothing to the lag.
	cores := max(1, u.floor/HandlersPerCore)
	suspects, busyDefinitions := c.blame(min(runnable, cores*int(lag.Round(timeSlice)/timeSlice)))
	isShort := lag >= slowLag && suspects > harmless*u.floor
	isFlooded := lag >= floodLag && suspects > burst*u.floor
	stillNeeded := min(u.window, c.workers) // All tasks may be loading at the moment.
	u.window = max(stillNeeded, u.peak+burst*u.floor)
	if isShort {
		u.window = u.handlers + max(u.floor, burst/2*u.floor-suspects)
		began = c.now.Sub(u.shortAt) > floodMemory
		u.shortAt = c.now
	}
	u.peak = u.handlers
	u.waiting, u.kept = append(u.kept, u.waiting...), nil
	u.held = u.held[:0]
	turnsInUse := 0
	for _, d := range c.ordered {
		// Jobs that are queued behind a flood could repeat it as soon as the workers are free.
		isBehindFlood := isFlooded && d.handlers == 0 && d.runnable() > 0
		isBlamed := isShort && d.suspects > 0 || isBehindFlood
		if isBlamed && (isFlooded || c.now.Before(d.cautiousUntil)) {
			d.cautiousUntil = c.now.Add(floodMemory)
		}
		d.window = c.nextWindow(d, isBlamed, busyDefinitions)
		d.measured, d.ended = d.handlers, 0
		d.passes += min(1, d.suspects)
		if d.window > 0 {
			u.held = append(u.held, d)
		}
		if u.takesTurns(d) {
			turnsInUse += d.handlers
		}
	}
	u.turns = modest*u.floor - min(turnsInUse, u.computing)
	if suspects < crowd*u.floor && c.now.Sub(u.bonusAt) >= bonusInterval {
		c.grantBonus()
	}
	return began
}

// blame updates the suspects. The run queue does not tell whose goroutines it holds, so each definition is charged with
// all of its growth that other definitions do not explain.
func (c *Core) blame(computing int) (suspects, busyDefinitions int) {
	unexplained := computing - c.cpu.computing
	c.cpu.computing = computing
	for _, d := range c.ordered {
		unexplained -= d.expectedGrowth()
	}
	for _, d := range c.ordered {
		charge := unexplained + d.expectedGrowth()
		if d.window > 0 && d.suspects >= d.measured-1 {
			charge = max(0, charge) // Noise must not clear a definition whose handlers all compute.
		}
		d.suspects = min(d.handlers, computing, max(0, d.suspects+charge))
		suspects += d.suspects
		busyDefinitions += min(1, d.workers())
	}
	return min(suspects, computing), max(1, busyDefinitions)
}

// expectedGrowth returns how much the definition has probably added to the run queue since the last measurement.
func (d *definition) expectedGrowth() int {
	added := d.handlers - d.measured
	if d.window > 0 && 2*d.suspects >= d.measured {
		return added
	}
	return max(min(added, 0), -d.suspects)
}

// doubled returns twice as many handlers, but adds at most half a burst.
func (u *cpu) doubled(handlers int) int { return handlers + min(handlers, burst/2*u.floor) }

// nextWindow returns a definition's window after a measurement.
func (c *Core) nextWindow(d *definition, isBlamed bool, busyDefinitions int) int {
	u := &c.cpu
	waiting := d.handlers - d.suspects
	fair := max(1, u.floor/busyDefinitions)
	if c.now.Sub(d.bonusAt) < bonusInterval/2 {
		fair = max(fair, d.bonus)
	}
	if d.suspects < crowd*u.floor { // Otherwise, handlers that compute must not even replace those that have waited.
		fair += u.doubled(waiting)
	}
	earned := min(d.window+d.ended, u.doubled(d.window))
	isCautious := c.now.Before(d.cautiousUntil)
	stillComputes := d.window > 0 && d.suspects > waiting
	isUntried := d.handlers+max(0, d.ended-d.measured) <= d.window/2
	switch {
	case isCautious && isBlamed:
		return max(1, modest*u.floor/busyDefinitions, min(earned, fair))
	case isCautious && d.fillsWindow():
		return earned
	case isBlamed, stillComputes && !isCautious:
		return fair
	case isCautious, isUntried && u.computing > u.floor:
		return d.window
	case d.fillsWindow():
		return 2 * d.window
	}
	return 0
}

// grantBonus lets the definitions with full windows take turns to start a few more handlers. Otherwise, one that is
// blamed by mistake could never show that its handlers wait.
func (c *Core) grantBonus() {
	u := &c.cpu
	var next *definition
	for _, d := range u.held {
		isDue := d.suspects <= d.window || c.now.Sub(d.bonusAt) >= bonusPause
		if isDue && d.fillsWindow() && (next == nil || d.bonusAt.Before(next.bonusAt)) {
			next = d
		}
	}
	if next != nil {
		spareCPU := max(0, u.floor-u.computing) // A window stays full beside idle cores only after a flood.
		next.window = max(next.window, next.handlers) + max(u.floor, modest*spareCPU)
		next.bonus = next.suspects + u.floor
		next.bonusAt, u.bonusAt = c.now, c.now
	}
}
