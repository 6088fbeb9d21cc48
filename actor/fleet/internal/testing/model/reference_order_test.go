//go:build extra

package model

import (
	"cmp"
	"slices"
)

// The order of events: docs/scheduling.md.

func (w *world) add(x *execution, e event) {
	if e.accepted = w.step; e.place == ready {
		x.join(&e)
	}
	x.events = append(x.events, e)
}

// join lets an event take its place.
func (x *execution) join(e *event) {
	if e.place != backoff {
		x.turns++
		e.turn = x.turns
	}
	e.place, e.due = ready, due{}
}

// hurry ends each backoff.
func (x *execution) hurry() {
	x.hurried = x.handler != ""
	for i := range x.events {
		if e := &x.events[i]; e.place == backoff {
			x.join(e)
		}
	}
}

func (d due) compare(o due) int { return cmp.Or(d.epoch-o.epoch, d.rank-o.rank) }

func (x *execution) nextDue(epoch int) (next *event) {
	for i := range x.events {
		e := &x.events[i]
		if (e.place == later || e.place == backoff) && e.due.epoch <= epoch && (next == nil || e.due.compare(next.due) < 0) {
			next = e
		}
	}
	return next
}

// class is lower for events that go first.
func (e event) class() int {
	switch tried := e.attempts > 0 && e.kind != retryStep; {
	case e.place == parked:
		return 6
	case e.place == later:
		return 5
	case e.kind == cancelRequest:
		return 0
	case e.replayed:
		return 1
	case tried && e.yields:
		return 4
	case tried:
		return 2
	}
	return 3
}

func (x *execution) inOrder() (order []*event) {
	for i := range x.events {
		order = append(order, &x.events[i])
	}
	slices.SortStableFunc(order, func(a, b *event) int {
		switch {
		case a.class() != b.class() || a.place == parked:
			return a.class() - b.class()
		case a.place == later:
			return a.due.compare(b.due)
		}
		return a.turn - b.turn
	})
	return order
}

// next returns the event whose turn it is.
func (w *world) next(x *execution) *event {
	if len(x.events) == 0 {
		return nil
	}
	e := x.inOrder()[0]
	if e.place != ready || x.status == suspended && e.kind != cancelRequest && !e.replayed && !w.claims(x, *e) {
		return nil
	}
	return e
}

// current returns the event whose handler runs, unless it is gone.
func (x *execution) current() *event {
	if i := slices.IndexFunc(x.events, func(e event) bool { return e.handled }); i >= 0 {
		return &x.events[i]
	}
	return nil
}

// take removes an event, and answers its callers.
func (x *execution) take(e event, answer string) {
	i := slices.IndexFunc(x.events, func(o event) bool { return o.name == e.name && o.turn == e.turn })
	x.events = slices.Delete(x.events, i, i+1)
	if e.kind == sent {
		x.answer(e.n, answer)
	}
	if e.kind == sent && x.status == "" && x.emitter == e.n {
		x.unstore()
	}
}

func (x *execution) answer(event int, answer string) {
	for i := range x.callers {
		if c := &x.callers[i]; c.event == event && c.answer == "" && (c.run == "" || answer != "parked") {
			c.answer = answer
		}
	}
	if x.key.n == event && answer != "parked" {
		x.key.answer = answer
	}
}
