//go:build extra

package sim

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/store"
)

// send stores one event. With concurrent transactions it follows store/local_delivery.go: a due event for an own slot
// notifies nobody, unless the response cannot deliver it.
func (c connection) send(r row) error {
	p, w := c.p, c.p.w
	isLocal := w.config.Feed.Concurrent && dueOf(&r.InboxEntry) == 0 && p.ownsSlotOf(r)
	err := c.requestWith(isLocal, []row{r}, always)
	switch {
	case !isLocal:
	case !p.ownsSlotOf(r):
		w.seen["local send to a slot that has moved"]++
		w.notify()
	case err != nil:
		w.seen["local send without a response"]++
		p.input(p.core.MayHaveSent)
	default:
		w.seen["local send"]++
	}
	return err
}

func (p *process) ownsSlotOf(r row) bool {
	id := store.Slot(r.DefinitionID, r.ExecutionID)
	hasLease := slices.ContainsFunc(p.tenures, func(t *tenure) bool { return slots[t.index].id == id && t.valid() })
	return hasLease && slices.Contains(slices.Collect(p.core.Slots()), id)
}

// glance tells the core the highest number at the intervals that it asks for. The number is out of date on arrival.
func (p *process) glance() {
	w := p.w
	last := w.db.last
	w.after(w.latency(), p, func() {
		p.input(func() {
			pause := p.core.Glanced(last)
			if pause < feed.GlanceInterval {
				w.seen["active glance"]++
			}
			w.after(pause, p, p.glance)
		})
	})
}
