package sched

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

// A gate has one pool for all of its rates, whose starts are valid for each of them. Several pools can therefore depend
// on one rate, as those of all tenants depend on a total. A pool queues at the timetable of each of its rates before it
// asks, and the timetable divides the process's next block among the priorities and groups.

// timetable is what this process knows of one rate's ledger.
type timetable struct {
	permit.Key
	alarm
	shares
	// limit has the numbers of the rate, as a setting may have changed them.
	limit   permit.Limit
	pools   int     // that depend on it
	waiting int     // mailboxes at their gates, for operators
	queue   []*pool // in no particular order
	spareAt *pool   // that has last kept a spare start

	// opensAt is when the process may ask for more starts. If looks is set, it then only looks for a new setting.
	opensAt time.Time
	looks   bool
	// dueAt is when the last refusal has told it to come back.
	dueAt time.Time
	// isOpened tells that it is in Core.opened, and dealt that it then chose any pool.
	isOpened, dealt bool
	// refusals counts the exchanges since the last block in which this rate has refused, and misses the others.
	refusals, misses int
}

const (
	// settingPoll is how often a process that waits for a named rate looks whether that was raised; less often if there
	// are many pools.
	settingPoll        = 3 * time.Second
	settingPollPerPool = 2 * time.Millisecond
)

func (c *Core) timetableOf(key permit.Key) *timetable {
	t := c.timetables[key]
	if t == nil {
		c.made++
		t = &timetable{Key: key, limit: *key.Limit, alarm: alarm{number: c.made}}
		c.timetables[key] = t
	}
	return t
}

func (t *timetable) isShared() bool { return t.pools > 1 }

// queueForStarts puts a pool into the queue of the next timetable at which it has to wait. It reports false if there is
// none, so that the pool may ask.
func (c *Core) queueForStarts(p *pool) bool {
	for ; p.turns < len(p.rates); p.turns++ {
		t := p.rates[p.turns]
		isClosed := t.opensAt.After(c.now)
		if !isClosed && !t.isShared() {
			if t.looks { // the ask will probably be refused, so it must not use up turns at the later rates
				break
			}
			continue
		}
		p.queuedAt, p.queueIndex = t, len(t.queue)
		t.queue = append(t.queue, p)
		c.openings.set(t, t.opensAt)
		if isClosed {
			c.throttle(p)
		}
		return true
	}
	return false
}

func (p *pool) leaveQueue() {
	t := p.queuedAt
	if t == nil {
		return
	}
	last := len(t.queue) - 1
	t.queue[p.queueIndex] = t.queue[last]
	t.queue[p.queueIndex].queueIndex = p.queueIndex
	t.queue = slices.Delete(t.queue, last, last+1)
	p.queuedAt = nil
}

// throttle notes that a pool may have to wait long, and takes the workers from its heads.
func (c *Core) throttle(p *pool) {
	p.short = true
	c.freeWorkers(p)
}

// dealStarts prepares the next exchange, and reports whether it has changed anything.
func (c *Core) dealStarts() bool {
	switch {
	case c.inFlight != nil:
		return false
	case c.openings.due(c.now):
		c.openTimetables()
	case len(c.opened) > 0 && len(c.asks) == 0: // the chosen pools wait for other rates
		c.reopenTimetables()
	default:
		return false
	}
	return true
}

// openTimetables lets each timetable that is open choose the pools for the next exchange.
func (c *Core) openTimetables() {
	var due []*timetable
	for c.openings.due(c.now) {
		t := c.openings[0]
		c.openings.remove(t)
		if !t.isOpened {
			due = append(due, t)
		}
	}
	for _, t := range due {
		t.isOpened, c.opened = true, append(c.opened, t)
		c.deal(t)
	}
}

// claim is how many starts a gate can use.
type claim struct {
	*gate
	starts int
}

// claims returns those of the gates in the queue, by priority and rank.
func (c *Core) claims(t *timetable) (lanes [closingLevel + 1][]claim) {
	for _, p := range t.queue {
		c.sendBack(p)
		for m := range p.waiters.all {
			g := m.gate
			starts := min(c.demand(g), c.mostStarts(p))
			// A start for a definition that has no worker would be lost to the other pools.
			lacksWorker := m.state != asking && g.def.unusedStarts > 0 && t.isShared()
			if starts > 0 && !lacksWorker {
				lanes[g.level()] = append(lanes[g.level()], claim{g, starts})
			}
		}
	}
	for _, lane := range lanes {
		slices.SortFunc(lane, func(a, b claim) int { return cmp.Compare(a.rank, b.rank) })
	}
	return lanes
}

// budget returns how many starts the timetable can deal.
func (t *timetable) budget(now time.Time) int {
	idle := max(0, now.Sub(t.opensAt)-t.limit.Interval)
	// While the chosen pools get nothing for other reasons, ever more of them try in one exchange.
	const maxDoublings = 8
	extra := 1<<min(t.misses, maxDoublings) - 1
	return t.limit.BlockSize(idle) + extra
}

// deal divides a block of starts among the pools in the queue. Those that get some go on to their next rate.
func (c *Core) deal(t *timetable) {
	lanes, turns := c.claims(t), t.shares
	var chosen []*pool
	for range t.budget(c.now) {
		level := turns.next(func(level int) bool { return len(lanes[level]) > 0 })
		if level < 0 {
			break
		}
		turns.promise(level)
		first := lanes[level][0]
		lanes[level] = lanes[level][1:]
		if first.starts > 1 {
			lanes[level] = append(lanes[level], claim{first.gate, first.starts - 1})
		}
		p := first.pools[first.lacks]
		c.rank(first.gate, t)
		if p.queuedAt != nil {
			p.leaveQueue()
			clear(p.waiters.dealt[:])
			chosen = append(chosen, p)
		}
		p.waiters.dealt[level]++
	}
	for _, p := range chosen {
		if t.isShared() {
			p.allowance = min(cmp.Or(p.allowance, math.MaxInt), p.waiters.dealtStarts())
		} else {
			clear(p.waiters.dealt[:]) // its only pool chooses when a start is due
		}
		p.turns++
		if t.looks {
			p.turns = len(p.rates)
		}
		c.tend(p)
	}
	for _, p := range t.queue {
		c.throttle(p)
	}
	t.dealt = len(chosen) > 0
}

// rank notes that a timetable has dealt a start to a gate.
func (c *Core) rank(g *gate, t *timetable) {
	hasHadSharedTurn := g.dealtRank >= g.rank
	switch {
	case t.isShared():
		g.dealtRank = c.nextTicket()
	case hasHadSharedTurn && !t.looks:
		// The wait for a rate of its own gives the gate no claim to go first at a shared one.
		g.rank = c.nextTicket()
	}
}

// reopenTimetables lets the timetables that have dealt a block deal the next.
func (c *Core) reopenTimetables() {
	for _, t := range c.opened {
		t.isOpened = false
		switch {
		case len(t.queue) == 0:
		case t.dealt || t.opensAt.After(c.now):
			c.openings.set(t, t.opensAt)
		default:
			c.openings.set(t, c.now.Add(permitPoll))
		}
	}
	c.opened = nil
}

// rateNews sums up the answers of one rate in an exchange.
type rateNews struct {
	permit.RateGrant      // the last one
	gaveStarts, wasNeeded bool
}

// updateTimetables takes what the grants of an exchange say about their rates.
func (c *Core) updateTimetables(grants []permit.Grant) {
	var answered []*timetable
	news := make(map[*timetable]rateNews)
	for i, p := range c.inFlight {
		g := grants[i]
		for j, t := range p.rates {
			switch g.Status {
			case permit.Failed:
				t.misses++
			case permit.Granted:
				n, isKnown := news[t]
				if !isKnown {
					answered = append(answered, t)
				}
				news[t] = rateNews{g.Rates[j], n.gaveStarts || g.Permits > 0, n.wasNeeded || p.need > 0}
			}
		}
	}
	for _, t := range answered {
		c.updateTimetable(t, news[t])
	}
}

func (c *Core) updateTimetable(t *timetable, n rateNews) {
	poll := max(settingPoll, time.Duration(len(c.pools))*settingPollPerPool)
	if !n.gaveStarts && !n.Refused { // the process has not used its turn
		n.Wait = min(n.Wait, max(0, t.opensAt.Sub(c.now)))
	}
	t.limit, t.looks = n.Limit, t.Named && n.Wait > poll
	switch {
	case n.gaveStarts:
		t.refusals, t.misses = 0, 0
	case n.Refused:
		// Each refusal lets the next ask reserve further ahead, which a mere look at the setting has not earned.
		if t.refusals == 0 || !t.dueAt.After(c.now) {
			t.refusals++
		}
		t.dueAt = c.now.Add(n.Wait)
	case n.wasNeeded:
		t.misses++
	}
	t.opensAt = c.now.Add(n.Wait)
	if t.looks {
		t.opensAt = c.now.Add(poll)
	}
	if len(t.queue) > 0 {
		c.openings.set(t, t.opensAt)
	}
	if n.Wait > 0 {
		for _, p := range t.queue {
			c.throttle(p)
		}
	}
}
