//go:build extra

package model

import (
	"slices"
	"strings"
)

// What an event does in each phase: rules/lifecycle/table.md.

func (e event) creates() bool { return e.kind == sent && !e.note && !e.withdrawn && !e.joined }

func (e event) isBeingUndone() bool { return e.exhausted && e.place != parked && !e.withdrawn }

// deliver decides about the next event.
func (w *world) deliver(x *execution) {
	r, e := w.rulesOf(x), w.next(x)
	active := x.begun && !x.finished()
	switch {
	case e.withdraws > 0:
		x.dropCall(*e)
	case e.kind == cancelRequest && e.mark > 0:
		w.cancelChosen(x, e)
	case e.kind == cancelRequest:
		w.cancel(x, e)
	case w.claims(x, *e):
		w.claim(x, e)
	case w.isSpent(x, *e):
		w.tellUnknownParent(x)
		x.take(*e, "")
	case e.withdrawn:
		x.take(*e, "discarded")
	case e.kind == childEnd && !strings.Contains(x.children, nameOfChild(e.end.id, e.mark)), e.kind != sent && !active:
		x.take(*e, "")
	case r.reuse && x.isForNextRun(*e):
		w.putOff(x, e)
	case r.shape == workflow && e.note:
		w.question(x, e)
	case r.shape == workflow && (active || x.finished() && (e.joined || !r.reuse && e.verb == call)):
		w.deliverToRun(x, e)
	case active, e.creates() && (!x.finished() || r.reuse):
		w.begin(x, e)
	case (!x.finished() || r.reuse) && slices.ContainsFunc(x.events, func(o event) bool {
		return o.creates() && (o.place == parked || o.replayed)
	}):
		x.park(e)
	case !r.straysDropped && e.note && e.verb != call:
		x.park(e)
		e.isStray = true
	default:
		if w.dropped++; e.covered && (x.withdrew || !x.begun && x.outcome == "terminated") {
			x.answer(e.n, "discarded")
		}
		x.take(*e, "stray")
	}
}

func (x *execution) park(e *event) {
	if e.place, e.isStray = parked, false; e.kind == sent {
		x.answer(e.n, "parked")
	}
}

// cancel handles a request to cancel. It covers what was accepted before it.
func (w *world) cancel(x *execution, e *event) {
	r := w.rulesOf(x)
	if !r.reuse && !x.finished() {
		x.withdrew = !x.begun && slices.ContainsFunc(x.events, func(o event) bool { return o.creates() && o.place == parked })
	}
	switch stored := x.status != "" && !x.finished(); {
	case !stored && w.creator(x, e) == nil:
		x.take(*e, "")
	case r.shape == job && x.status != suspended && slices.ContainsFunc(x.events, event.isBeingUndone):
		for i := range x.events {
			if o := &x.events[i]; o.kind == sent && o.accepted <= e.accepted && !o.isBeingUndone() {
				o.covered, o.withdrawn = true, true
			}
		}
		x.run = run{status: running}
		x.take(*e, "")
	case r.onCancel:
		w.begin(x, e)
	case r.shape == workflow && stored && slices.ContainsFunc(x.events, func(o event) bool { return o.kept && o.landed }):
		w.cancelAfterStep(x, *e)
	case r.shape == workflow && stored && (x.children != "" || x.awaits == ask):
		accepted := e.accepted
		x.take(*e, "")
		if w.cover(x, accepted); x.cancelledIn == 0 {
			x.cancelledIn, x.status = accepted, running
			w.cancelChildren(x)
			w.withdrawCall(x)
		}
	default:
		request := *e
		x.take(request, "")
		if !stored {
			w.queue(x, *w.creator(x, &request))
		}
		if !x.begun {
			x.stopTimer() // of an earlier run
		}
		w.abort(x, "cancelled", request.accepted)
	}
}

// creator returns the event that would begin the next run, among those that a request to cancel covers.
func (w *world) creator(x *execution, request *event) *event {
	return w.first(x, func(e event) bool { return e.creates() && e.accepted <= request.accepted })
}

// first returns an event that would begin the next run. Those that were simply sent go before the others.
func (w *world) first(x *execution, match func(event) bool) (first *event) {
	for i := range x.events {
		e := &x.events[i]
		if match(*e) && !w.isSpent(x, *e) && (!x.finished() || w.rulesOf(x).reuse) && (first == nil || e.isPlain() && !first.isPlain()) {
			first = e
		}
	}
	return first
}

func (e event) isPlain() bool { return e.place != parked && !e.replayed && e.in == 0 }

// queue stores the run that an event would begin.
func (w *world) queue(x *execution, first event) {
	if x.run = (run{status: running}); x.startsChild(first) {
		x.adopt(first)
	}
}

// abort ends an execution as cancelled, with the events that were accepted up to a step.
func (w *world) abort(x *execution, outcome string, upTo int) {
	w.cover(x, upTo)
	w.cancelChildren(x)
	w.findParent(x)
	w.end(x, cancelled, outcome)
	x.abortedUpTo = upTo
}

func (w *world) cover(x *execution, upTo int) {
	for i := range x.events {
		if e := &x.events[i]; e.kind == sent && e.accepted <= upTo {
			e.covered, e.withdrawn = true, w.rulesOf(x).reuse
		}
	}
	x.hurry()
}

func (w *world) end(x *execution, status, outcome string) {
	x.status, x.outcome, x.endedIn, x.endedEarly, x.haltedBy = status, outcome, w.epoch, w.frozen, ""
	w.tellParent(x)
	if w.rulesOf(x).shape == workflow {
		if status != cancelled {
			x.joinRun()
		}
		w.answerForRun(x)
	}
}
