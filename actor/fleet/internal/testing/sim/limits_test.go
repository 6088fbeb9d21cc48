package sim

import (
	"slices"
	"strconv"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// limits are those on orders, with a model of their table.
type limits struct {
	chosen  []*permit.Limit
	ledgers map[permit.Key]permit.Row
	holders []*holder
	starts  map[permit.Key][]time.Duration
}

type holder struct {
	lease
	id permit.Holder
}

func (w *world) chooseLimits() {
	w.ledgers, w.starts = make(map[permit.Key]permit.Row), make(map[permit.Key][]time.Duration)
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
			w.log("limit %+v", l)
			w.chosen = append(w.chosen, &l)
		}
	}
}

// needs leaves timers out of the first limit, as if that were a handler's.
func (w *world) needs(e *store.InboxEntry) *sched.Needs {
	var keys []permit.Key
	for i, l := range w.chosen {
		switch {
		case e.DefinitionID != l.Definition, e.Event.Kind == inboxrow.CancelKind, i == 0 && e.Event.Kind == "timer":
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

func (p *process) exchange(asks []permit.Ask) {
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
		p.input(func() { p.core.Exchanged(grants) })
	})
}

func (c connection) Alive(h permit.Holder) bool { return c.p.w.holders[h.Lock].valid() }

func (c connection) Read(keys []permit.Key) (rows []permit.Row, now time.Time, err error) {
	err = c.request(nil, func(*database) error {
		for _, key := range keys {
			row := c.p.w.ledgers[key]
			row.Key, now = key, c.p.clock()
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
		if key.Running == 0 {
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
		if running == key.Running {
			w.seen["limit reached"]++
		} else if running > key.Running {
			w.fail("%d handlers run under a limit of %d", running, key.Running)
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
				if j-i+1 > key.Burst+w.started+int((starts[j]-starts[i]+late)/key.Interval) {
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
