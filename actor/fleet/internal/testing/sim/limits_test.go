//go:build extra

package sim

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// limits are those on orders, and named ones also on their children, with a model of their table.
type limits struct {
	chosen  []*permit.Limit
	ledgers map[permit.Key]permit.Row
	holders []*holder
	starts  map[permit.Key][]time.Duration
	// settings are those of named limits now, and loosest the most that each has ever allowed.
	settings, loosest map[permit.Key]permit.Setting
}

type holder struct {
	lease
	id permit.Holder
}

func (w *world) resetLimits() {
	w.ledgers, w.starts = make(map[permit.Key]permit.Row), make(map[permit.Key][]time.Duration)
	w.settings, w.loosest = make(map[permit.Key]permit.Setting), make(map[permit.Key]permit.Setting)
}

// isGrouped reports whether a limit counts by group.
func (w *world) isGrouped() bool {
	return slices.ContainsFunc(w.chosen, func(l *permit.Limit) bool { return l.Name == "by group" })
}

func (w *world) chooseLimits(mayBeNamed bool) {
	w.resetLimits()
	if !w.oneIn(4) {
		return
	}
	for _, l := range []permit.Limit{
		{Name: "by group", Running: 1},
		{Name: "all", Running: 1 + w.rand.IntN(3)},
		{Name: "by group", Interval: pick(&w.loop, 20*time.Millisecond, 700*time.Millisecond), Burst: 1},
		{Name: "all", Interval: pick(&w.loop, time.Millisecond, 300*time.Millisecond), Burst: 1 + w.rand.IntN(3)},
	} {
		if l.Definition = "order"; w.oneIn(2) {
			if mayBeNamed && w.oneIn(2) {
				l.Definition, l.Named = "named", true
				w.planSettings(&l)
			}
			w.log("limit %+v", l)
			w.chosen = append(w.chosen, &l)
		}
	}
}

// planSettings lets an operator raise, lower and reset a named limit during the storm.
func (w *world) planSettings(l *permit.Limit) {
	for range w.rand.IntN(4) {
		key := permit.Key{Limit: l}
		if l.Name == "by group" {
			key.Group = pick(&w.loop, "0", "1")
		}
		to := permit.Setting{Running: 1 + w.rand.IntN(3), Interval: pick(&w.loop, 10*time.Millisecond, time.Second), Burst: 1}
		if w.oneIn(4) {
			to = permit.Setting{}
		}
		w.after(w.upTo(stormTime), nil, func() {
			w.log("limit %s %s is set to %+v", l.Name, key.Group, to)
			w.settings[key] = to
			if to.Running > 0 {
				most := w.allowed(key)
				w.loosest[key] = permit.Setting{Running: max(most.Running, to.Running), Interval: min(most.Interval, to.Interval), Burst: most.Burst}
			}
		})
	}
}

// allowed returns the most that a limit has allowed so far.
func (w *world) allowed(key permit.Key) permit.Setting {
	return cmp.Or(w.loosest[key], permit.Setting{Running: key.Running, Interval: key.Interval, Burst: key.Burst})
}

// needs leaves timers out of the first limit, as if that were a handler's.
func (w *world) needs(e *store.InboxEntry) *sched.Needs {
	var keys []permit.Key
	for i, l := range w.chosen {
		switch {
		case e.DefinitionID != l.Definition && !l.Named, e.Event.Kind == inboxrow.CancelKind, i == 0 && e.Event.Kind == "timer":
		case l.Name == "all":
			keys = append(keys, permit.Key{Limit: l})
		default:
			keys = append(keys, permit.Key{Limit: l, Group: strconv.Itoa(slices.Index(everyone, e.ExecutionID) % 2)})
		}
	}
	if keys == nil {
		return nil
	}
	return &sched.Needs{Keys: keys}
}

func (p *process) checkHolder() {
	if p.holder != nil && !p.holder.valid() {
		p.holder = nil
		p.input(p.core.LosePermits)
	}
}

func (p *process) exchange(asks []permit.Request) {
	w := p.w
	if p.holder == nil {
		p.holder = &holder{lease{holder: p, term: p.term}, permit.Holder{Lock: len(w.holders)}}
		w.holders = append(w.holders, p.holder)
	}
	h := p.holder
	w.spawn(p, func(th *thread) {
		grants, err := permit.Exchange(connection{p, th}, h.id, asks)
		if p.checkHolder(); p.holder != h {
			clear(grants)
		}
		for i, a := range asks {
			if w.trace != nil {
				w.log("%s asks %s %s %d for %d, keeps %d: %+v, %v", p.name, a.Name, a.Group, a.Running, a.Need, a.Keep, grants[i], err)
			}
		}
		p.input(func() { p.core.PermitsExchanged(grants) })
	})
}

func (c connection) Alive(h permit.Holder) bool { return c.p.w.holders[h.Lock].valid() }

func (c connection) Read(keys []permit.Key) (rows []permit.Row, now time.Time, err error) {
	err = c.request(nil, func(*database) error {
		for _, key := range keys {
			row := c.p.w.ledgers[key]
			row.Key, row.Setting, now = key, c.p.w.settings[key], c.p.clock()
			rows = append(rows, row)
		}
		return nil
	})
	return rows, now, err
}

func (c connection) Swap(rows []permit.Row) (won []bool, err error) {
	w := c.p.w
	err = c.request(nil, func(*database) error {
		twice := w.stormy && w.lossy && w.oneIn(20) // the copy that answers has lost
		for _, row := range rows {
			same := w.ledgers[row.Key].Version == row.Version
			if won = append(won, same && !twice); same {
				row.Version = strconv.Itoa(w.step)
				w.ledgers[row.Key] = row
			}
		}
		return nil
	})
	return won, err
}

// checkLimits holds when a handler starts.
func (w *world) checkLimits(t *task, e *store.InboxEntry) {
	needs := w.needs(e)
	if needs == nil || w.rolledBack {
		return
	}
	for _, key := range needs.Keys {
		if key.IsRate() {
			w.starts[key] = append(w.starts[key], t.started)
			continue
		}
		running := 0
		for _, other := range append(slices.Clip(w.running), t) {
			needs := needs
			if other != t {
				needs = w.needs(other.running)
			}
			if needs != nil && slices.Contains(needs.Keys, key) && other.entitled() && other.holder.valid() && !other.p.dead {
				running++
			}
		}
		switch most := w.allowed(key).Running; {
		case running > most:
			w.fail("%d handlers run under a limit of %d", running, most)
		case running > key.Running:
			w.seen["raised limit used"]++
		case running == key.Running:
			w.seen["limit reached"]++
		}
	}
}

// checkLeaks holds when all is done: no live process has a permit, and no rate was exceeded by more
// than a start may be late, and a spare start of each process.
func (w *world) checkLeaks() {
	if len(w.chosen) == 0 {
		return
	}
	w.runFor(20 * time.Second)
	for _, row := range w.ledgers {
		if slices.ContainsFunc(row.Accounts, func(a permit.Account) bool { return w.holders[a.Lock].valid() }) {
			w.fail("permits have leaked")
		}
	}
	if w.lossy { // a stalled process uses its block late
		return
	}
	late := 450*time.Millisecond + 45*w.delay + 2*w.skew
	for key, starts := range w.starts {
		slices.Sort(starts)
		w.seen["rate checked"]++
		for j := range starts {
			for i := range j {
				if j-i+1 > key.Burst+w.started+int((starts[j]-starts[i]+late)/w.allowed(key).Interval) {
					w.fail("a rate is exceeded")
				}
			}
		}
	}
}

// prefetch answers with the oldest state that the load could find.
func (p *process) prefetch(load *sched.Prefetch) {
	x := p.w.db.executions[load.Execution]
	load.Await = func() (*store.Execution, error) {
		p.w.seen["prefetch used"]++
		return &store.Execution{Version: x.version, Status: x.status, Outcome: string(make([]byte, x.heard))}, nil
	}
}
