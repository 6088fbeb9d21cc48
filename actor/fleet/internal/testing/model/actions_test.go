//go:build extra

package model

import (
	"cmp"
	"slices"
)

// An action is a step of a script, with what the real fleet has made of it.
type action struct {
	step
	// event is the name of the one that is discarded, or of the earlier job that runs again.
	event string
	// refused tells that a replay has reported events that it leaves parked.
	refused bool
}

// after returns the worlds in which the fleet can come to rest after an action.
func after(worlds []*world, a action) []*world {
	if a.verb == replay || a.verb == mend {
		worlds = slices.DeleteFunc(worlds, func(w *world) bool { return w.refusesReplay() != a.refused })
	}
	for _, w := range worlds {
		w.step++
		for i := range w.executions {
			w.executions[i].ran = nil
		}
		w.act(a)
	}
	if a.verb.takesTime() {
		worlds = settle(worlds)
		for _, w := range worlds {
			w.frozen = false
		}
	}
	return settle(worlds)
}

// act does what senders and operators do, by "Operations around the first event" in rules/lifecycle/table.md.
func (w *world) act(a action) {
	if a.verb.takesTime() {
		w.epoch, w.frozen = w.epoch+1, true
	}
	switch a.verb {
	case pause, unpause:
		w.paused = a.verb == pause
	case up, down, restart, stall:
		w.up, w.stopped = a.verb != down, w.paused
	}
	for i := range w.executions {
		switch x := &w.executions[i]; a.verb {
		case down, stall:
			x.interrupt()
		case restart:
			x.interrupt()
			x.expired = w.live(x) && w.hasExpired(x) && x.endedIn < w.epoch && len(x.events) == 0
		case release:
			x.slow = false
		case replay, mend:
			x.replay(a.verb == mend, w.rulesOf(x).reuse)
		case purge:
			if w.isOver(x) {
				w.delete(x)
			}
		default:
			if x.id == a.id {
				w.actOn(x, a)
			}
		}
	}
}

// isOver reports whether an execution has finished, and no event waits that begins its next run.
func (w *world) isOver(x *execution) bool {
	return x.finished() && !(w.rulesOf(x).reuse && slices.ContainsFunc(x.events, func(e event) bool {
		return e.kind == sent && !e.covered && !e.joined && !w.isSpent(x, e) && !(e.place == parked && e.isStray)
	}))
}

func (w *world) actOn(x *execution, a action) {
	switch a.verb {
	case send, call, begin:
		w.accept(x, a.step)
	case cancel:
		w.add(x, event{kind: cancelRequest, name: "cancel"})
	case terminate:
		if w.reaches(x) {
			x.interrupt()
			w.abort(x, "terminated", w.step)
		}
	case suspend:
		if w.reaches(x) {
			x.status, x.haltedBy, x.void = suspended, "", true
			x.hurry()
		}
	case resume:
		if x.status != "" && !x.finished() {
			x.begun = x.begun || x.haltedBy != "" // it goes on without that event, even its first
			x.status, x.haltedBy, x.void = running, "", true
		}
		x.hurry()
		if w.shape == workflow && !isChild(x.id) && !x.finished() {
			x.poked = slices.ContainsFunc(x.events, func(e event) bool { return e.place == ready })
			for i := range x.events {
				if e := &x.events[i]; e.kind == retryStep && e.place == later {
					x.join(e)
					e.unheard = !w.live(x)
				}
			}
		}
	case remove:
		if x.status != "" {
			w.delete(x)
		}
	case rerun:
		if a.event != "" {
			w.rerunEarlier(x, a.event, a.do == "")
		} else {
			w.rerun(x, a.do == "")
		}
	case erase:
		w.erase(x)
	case discard:
		if i := slices.IndexFunc(x.events, func(e event) bool { return e.name == a.event }); i >= 0 {
			w.discard(x, x.events[i])
		}
	}
}

// accept stores an event, unless its key was used.
func (w *world) accept(x *execution, st step) {
	c := caller{n: st.n, event: st.n, isCall: st.verb == call}
	if first := x.key; st.once && first.n != 0 {
		if c.event, c.answer = first.n, first.answer; !first.isCall {
			c.answer = "no reply"
		} else if slices.ContainsFunc(x.events, func(e event) bool { return e.name == name(first.n) && e.place == parked }) {
			c.answer = "parked"
		}
	} else {
		if st.once {
			x.key = c
		}
		e := event{step: st, name: name(st.n)}
		if st.in > 0 {
			e.place, e.due = later, due{w.epoch + st.in, 100 + st.n}
		}
		w.add(x, e)
	}
	if c.isCall {
		x.callers = append(x.callers, c)
	}
}

// reaches reports whether there is a run for an operator to act on: one that is stored, or one that an
// event would begin. It begins that one.
func (w *world) reaches(x *execution) bool {
	if x.status != "" && !x.finished() {
		return true
	}
	first := w.first(x, func(e event) bool {
		isStray := e.note && x.status == ""
		return e.kind == sent && !e.withdrawn && !e.joined && !isStray
	})
	if first != nil {
		w.queue(x, *first)
	}
	return first != nil
}

// isTooLate reports whether a replay leaves an event parked, because its execution has finished and no handler would get it.
func (x *execution) isTooLate(e event, reuse bool) bool {
	if e.place != parked || e.kind != sent || !x.finished() {
		return false
	}
	isAwaitedStart := x.startsChild(e) || e.verb == call && !e.note
	isForNextRunOrCancelled := reuse && (!e.joined || e.withdrawn)
	return !isAwaitedStart && !isForNextRunOrCancelled
}

func (w *world) refusesReplay() bool {
	return slices.ContainsFunc(w.executions, func(x execution) bool {
		return slices.ContainsFunc(x.events, func(e event) bool { return x.isTooLate(e, w.rulesOf(&x).reuse) })
	})
}

func (x *execution) replay(mend, reuse bool) {
	var again []event
	for i, e := range x.events {
		if x.isTooLate(e, reuse) {
			x.events[i].mended = e.mended || mend
		} else if e.place == parked && e.withdrawn && x.status != "" && !x.startsChild(e) && (x.begun || x.outcome != "terminated") {
			x.answer(e.n, "discarded")
		} else if e.place == parked && !(reuse && x.finished() && e.kind == timer && !e.replayed) {
			if e.replayed, e.mended, e.joined = true, e.mended || mend, false; !e.exhausted {
				e.attempts = 0
			}
			e.superseded = false
			x.join(&e)
			again = append(again, e)
		}
	}
	x.events = append(slices.DeleteFunc(x.events, func(e event) bool { return e.place == parked && !x.isTooLate(e, reuse) }), again...)
}

func (w *world) discard(x *execution, e event) {
	stored := x.status != ""
	if x.startsChild(e) && !x.finished() && !(w.chosen && x.begun) {
		x.status = cmp.Or(x.status, running) // it is stored with its end, so its stream stays
		x.adopt(e)
	}
	x.take(e, "discarded")
	x.void = x.void || e.handled
	switch {
	case w.claims(x, e):
		w.decline(x, e, cancelled, "discarded")
	case x.startsChild(e) && !x.finished():
		if x.interrupt(); stored {
			x.hurry()
		}
		w.end(x, cancelled, "discarded")
	case e.kind == tick:
		w.nextTick(x, e, e.set)
	}
}

// delete removes an execution with all that waits for it.
func (w *world) delete(x *execution) {
	if !x.finished() {
		w.findParent(x)
		x.status, x.outcome = cancelled, "deleted"
		w.tellParent(x)
	} else {
		w.tellUnknownParent(x)
	}
	for _, e := range x.events {
		if w.claims(x, e) {
			w.decline(x, e, cancelled, "deleted")
		}
	}
	x.forget()
}

// forget leaves nothing of an id. Its callers get no reply.
func (x *execution) forget() {
	for i := range x.callers {
		if c := &x.callers[i]; c.answer == "" {
			c.answer = "no reply"
		}
	}
	x.unstore()
	x.ended = nil
	x.key, x.events, x.void, x.withdrew = caller{}, nil, true, false
}
