//go:build extra

package model

import (
	"cmp"
	"slices"
	"strings"
)

// Workflows: docs/workflows.md. A run has one step, and then does what its input says. It shows how far it has come.

// late is what a run shows whose deadline has come before the end of its child. Its result then begins with that too.
const late = "late"

func (w *world) beginRun(x *execution, input step) {
	if x.finished() {
		x.run = run{}
	}
	x.stopTimer()
	x.status, x.begun, x.payload, x.state = cmp.Or(x.status, running), true, input, "begun"
	w.write(x, "r"+name(input.n))
}

func (w *world) deliverToRun(x *execution, e *event) {
	switch end := e.end; {
	case x.finished():
		n := e.n
		x.take(*e, "")
		x.answer(n, runAnswer(x))
	case e.kept:
		e.kept, e.handled, x.void = false, true, false
		w.complete(x)
	case e.kind == retryStep, e.kind == sent && e.n == x.payload.n:
		x.handler, x.slow, x.void, e.handled = name(e.n), e.blocks(), false, true
		x.state, x.awaits = "begun", ""
		w.enter(x, e)
	case e.kind == sent: // it joins the run
		x.take(*e, "")
	case e.kind == reply:
		ours := x.awaits == ask && e.n == x.payload.n
		if x.take(*e, ""); !ours {
			return
		}
		if x.cancelledIn > 0 && end.outcome == "discarded" {
			w.abort(x, "cancelled", x.cancelledIn)
		} else {
			w.finishRun(x, "got "+end.outcome)
		}
		x.releaseNextRun()
	case e.kind == timer && x.awaits == listen:
		x.take(*e, "")
		x.state = "timeout"
	case e.kind == timer && x.awaits == spawn: // the deadline of a race
		x.take(*e, "")
		if x.cancelledIn == 0 {
			x.state = late
		}
	case e.kind == timer:
		x.take(*e, "")
		w.finishRun(x, "slept")
	default:
		x.take(*e, "")
		if x.children = ""; end.outcome == "taken" {
			w.finishRun(x, end.outcome)
		} else if end.status != cancelled {
			w.finishRun(x, end.status)
		} else if x.cancelledIn > 0 {
			w.abort(x, "cancelled", x.cancelledIn)
		} else {
			w.end(x, failed, "failed")
		}
		x.releaseNextRun()
	}
}

// isForNextRun reports whether an event has to wait for the end of a cancelled run.
func (x *execution) isForNextRun(e event) bool {
	isClosing := x.cancelledIn > 0 && !x.finished()
	return isClosing && e.kind == sent && (!e.note || x.nextWaits)
}

// putOff lets such an event wait for a minute, which ends within the third epoch from now.
func (w *world) putOff(x *execution, e *event) {
	x.nextWaits = true
	e.putOff, e.place, e.due = true, later, due{w.epoch + 4, 0}
	e.replayed, e.attempts = false, 0
}

// releaseNextRun gives those events their places back.
func (x *execution) releaseNextRun() {
	for i := range x.events {
		if e := &x.events[i]; e.putOff && e.place == later {
			e.putOff, e.joined = false, false
			e.place, e.due = ready, due{}
		}
	}
}

func (w *world) failStep(x *execution, e event, last bool) {
	x.recallQuestions()
	if x.take(e, ""); last {
		w.end(x, failed, "failed")
		return
	}
	w.setTimer(x, event{step: e.step, kind: retryStep, attempts: e.attempts})
}

func (w *world) passStep(x *execution, e event) {
	x.recallQuestions()
	x.take(e, "")
	if x.state, x.awaits = "waits", e.do; e.do.goesOn() {
		w.perform(x, e.step)
		return
	}
	w.finishRun(x, "worked")
}

// goesOn reports whether a run has more to do after its step.
func (d deed) goesOn() bool { return slices.Contains([]deed{sleep, spawn, ask, listen, again}, d) }

// cancelAfterStep cancels a run that has yet to see the success of its step. One that needs no more is done.
func (w *world) cancelAfterStep(x *execution, request event) {
	e := x.events[slices.IndexFunc(x.events, func(e event) bool { return e.kept })]
	x.take(request, "")
	x.take(e, "")
	if x.state = "waits"; e.do.goesOn() {
		w.abort(x, "cancelled", request.accepted)
		return
	}
	w.cover(x, request.accepted)
	w.finishRun(x, "worked")
}

// joinRun marks the starts and questions that have come before a run's end.
func (x *execution) joinRun() {
	for i := range x.events {
		e := &x.events[i]
		e.joined = e.joined || e.creates() && e.place == ready || e.note && e.place != later
	}
}

func (w *world) finishRun(x *execution, result string) {
	if x.state == late {
		result = extend(late, result)
	}
	x.state = result
	w.end(x, done, "done")
}

func runAnswer(x *execution) string {
	if x.status == done {
		return "ok"
	}
	return "failed"
}

// answerForRun tells the callers that have begun or joined a run.
func (w *world) answerForRun(x *execution) {
	for _, c := range x.callers {
		if c.answer == "" && (x.begun && c.event == x.payload.n || !slices.ContainsFunc(x.events, func(e event) bool { return e.name == name(c.event) })) {
			x.answer(c.event, runAnswer(x))
		}
	}
}

// unanswered returns the places of the callers that have no answer yet.
func (x *execution) unanswered() (places []int) {
	for i, c := range x.callers {
		if c.answer == "" {
			places = append(places, i)
		}
	}
	return places
}

func (w *world) waitsForParkedChild(x *execution) bool {
	if x.status != running || x.children == "" || x.cancelledIn > 0 {
		return false
	}
	id, _, _ := strings.Cut(x.children, "/")
	child := w.of(id)
	return slices.ContainsFunc(child.events, func(e event) bool {
		if child.finished() {
			return e.place == parked && w.claims(child, e) && !e.withdrawn
		}
		return e.place == parked && !child.begun && child.startsChild(e)
	})
}

// holdQuestion lets a question wait behind the next attempt of the run's step.
func (x *execution) holdQuestion(e event, until due) {
	x.events = slices.DeleteFunc(x.events, func(o event) bool { return o.name == e.name })
	e.place, e.due, e.replayed, e.attempts = later, until, false, 0
	x.events = append(x.events, e)
}

// recallQuestions gives those that wait for an attempt their places back, once that has ended.
func (x *execution) recallQuestions() {
	for i := range x.events {
		if e := &x.events[i]; e.note && e.place == later && e.turn > 0 {
			e.place, e.due = ready, due{}
		}
	}
}

// question decides about a call of the run's question, unless the run is busy with its step.
func (w *world) question(x *execution, e *event) {
	attempt := slices.IndexFunc(x.events, func(o event) bool { return o.kind == retryStep })
	switch {
	case x.finished(), x.cancelledIn > 0, x.state == "timeout":
		x.take(*e, "too_late")
	case attempt >= 0 && x.events[attempt].place == ready:
		w.deliverToRun(x, &x.events[attempt])
	case attempt >= 0:
		x.holdQuestion(*e, x.events[attempt].due)
	case x.awaits != listen:
		x.take(*e, "too_early")
	case e.do == reject && !e.mended:
		x.take(*e, "refused")
	case e.do == fatal && !e.mended:
		x.park(e)
	default:
		result := "accepted " + e.name
		x.take(*e, "ok")
		w.finishRun(x, result)
	}
}

// questionBehindStarts returns a question that a run's last turn may have seen, if only starts are before it.
func (x *execution) questionBehindStarts() *event {
	order := x.inOrder()
	i := slices.IndexFunc(order, func(e *event) bool { return e.kind != sent || e.note })
	if i > 0 && x.awaits == listen && order[i].note && order[i].place == ready && (x.status == running || x.status == done && order[i].joined) {
		return order[i]
	}
	return nil
}

// Calls from a workflow: docs/calls.md.

func (w *world) call(run *execution, st step) {
	st.verb = call
	callee := w.of(st.id)
	w.add(callee, event{step: st, name: name(st.n), byRun: true})
	callee.callers = append(callee.callers, caller{event: st.n, run: run.id})
}

// withdrawCall lets a cancelled run take back its call, if it waits for one.
func (w *world) withdrawCall(run *execution) {
	if run.awaits == ask {
		w.add(w.of(run.payload.start().id), event{kind: cancelRequest, name: "cancel", withdraws: run.payload.n})
	}
}

// dropCall handles such a request. OnFailure still answers a call that has failed for good.
func (x *execution) dropCall(request event) {
	x.take(request, "")
	i := slices.IndexFunc(x.events, func(e event) bool { return e.byRun && e.n == request.withdraws })
	if i < 0 || x.events[i].isBeingUndone() {
		return
	}
	if x.haltedBy == x.events[i].name {
		x.status, x.haltedBy = running, ""
	}
	x.take(x.events[i], "discarded")
}

// forward brings a run the answer to its call.
func (w *world) forward(callee *execution, i int) {
	c := callee.callers[i]
	callee.callers = slices.Delete(callee.callers, i, i+1)
	e := event{kind: reply, name: "reply"}
	e.n, e.end.outcome = c.event, c.answer
	w.add(w.of(c.run), e)
}
