//go:build extra

package model

import (
	"cmp"
	"slices"
	"strings"
)

// Handlers: docs/failures.md and docs/calls.md.

// begin calls a handler.
func (w *world) begin(x *execution, e *event) {
	r := w.rulesOf(x)
	x.handler, x.slow, x.void, e.handled = e.name, e.blocks(), false, true
	e.began, x.traceless = w.lastTick(), r.unrecorded && !r.writes && e.do != tell && x.status == "" && !e.exhausted
	switch {
	case e.exhausted:
		x.handler = "f" + e.name
	case r.shape == debounce && e.kind == sent: // none of the application's code runs
		x.handler, x.slow = "", false
		w.succeed(x, *e)
		return
	case r.shape == debounce, e.kind == retryStep:
		x.handler = name(e.n)
	case r.shape == workflow:
		w.beginRun(x, e.step)
	}
	w.enter(x, x.current())
	if w.isUnique(e.step) && !e.merged {
		w.merge(x, e)
	}
}

// enter is the first that a handler does. What it emits stays, whatever becomes of the attempt: docs/streams.md.
func (w *world) enter(x *execution, e *event) {
	e.entered = true
	e.foundRun = x.status != "" && !x.finished()
	if !slices.Contains(x.ran, x.handler) {
		x.ran = append(x.ran, x.handler)
	}
	if entry := tried(x.handler, e.attempts) + "@" + w.chooser(x, *e); w.emits && e.n > 0 && !e.exhausted {
		if x.emitter = e.n; !slices.Contains(strings.Fields(x.stream), entry) {
			x.stream = extend(x.stream, entry)
		}
	}
}

// land stores what the code of an event has asked for through its context: docs/jobs.md.
func (w *world) land(x *execution, e *event) {
	if e.landed || e.n == 0 {
		return
	}
	e.landed = true
	if w.write(x, name(e.n)); e.do == tell {
		w.accept(w.of("b"), e.told())
	}
}

func (w *world) write(x *execution, name string) {
	if w.writes {
		x.written, x.label = extend(x.written, name), name
	}
}

// merge lets a unique job stand for its duplicates. The last one stays until it has succeeded.
func (w *world) merge(x *execution, e *event) {
	job := *e
	isDuplicate := func(o event) bool {
		hasOwnTime := o.place == later && (job.in == 0 || o.due.epoch != job.due.epoch)
		return w.isUnique(o.step) && !o.merged && o.place != parked && !o.replayed && !hasOwnTime
	}
	e.merged = true
	for _, o := range x.events {
		if isDuplicate(o) && !e.replayed {
			e.standsFor = o.name
		}
	}
	if last := e.standsFor; last != "" {
		x.events = slices.DeleteFunc(x.events, func(o event) bool { return isDuplicate(o) && o.name != last })
	}
}

func (x *execution) takeDuplicate(of event) {
	x.events = slices.DeleteFunc(x.events, func(o event) bool { return o.name == of.standsFor && o.attempts == 0 && !o.replayed })
}

// interrupt ends the handler that runs, which counts as no attempt.
func (x *execution) interrupt() {
	if e := x.current(); e != nil {
		e.handled = false
	}
	x.handler, x.slow, x.void, x.emptied, x.hurried, x.traceless = "", false, false, false, false, false
}

// complete lets a handler return.
func (w *world) complete(x *execution) {
	r, e, void := w.rulesOf(x), x.current(), x.void
	if x.hurried {
		defer x.hurry()
	}
	traceless := x.traceless
	if x.interrupt(); e == nil {
		return
	} else if traceless && (e.mended || e.do == "" || e.do == flaky && e.attempts > 0) { // even if it is void
		job := *e
		x.take(job, "ok")
		x.takeDuplicate(job)
		return
	} else if void {
		e.kept = r.shape == workflow && (e.do != broken && e.do != flaky || e.attempts > 0)
		if e.kept && e.do != broken && e.do != fatal {
			w.land(x, e)
		}
		return
	}
	do := e.do
	if e.mended {
		do = ""
	}
	if e.do == spawn && !x.finished() && strings.Contains(x.children, e.start().id+"/") { // the id of its own child is taken
		do = fatal
	}
	switch {
	case e.exhausted && r.onFailure == fails && !e.mended && e.fallbacks+1 < attempts:
		e.fallbacks++
		e.place, e.due = backoff, due{w.epoch + r.backoffEpochs(), 0}
	case e.exhausted && (r.onFailure == declines && !r.unparked || r.onFailure == fails && !e.mended):
		e.exhausted, e.fallbacks = r.onFailure == fails, 0
		w.giveUp(x, e)
	case e.exhausted:
		w.succeed(x, *e)
	case do == reject && e.verb == call:
		if x.haltedBy == e.name {
			x.status, x.haltedBy = running, ""
		}
		x.take(*e, "rejected")
	case do == broken, do == fatal, do == reject, do == flaky && e.attempts == 0:
		e.attempts++
		switch last := e.attempts == attempts || do == fatal || do == reject; {
		case r.shape == workflow:
			w.failStep(x, *e, last)
		case !last:
			e.place, e.due = backoff, due{w.epoch + r.backoffEpochs(), 0}
		case r.onFailure != "":
			e.exhausted = true
		case r.shape == job && (e.byRun || r.unparked || x.startsChild(*e) && !r.halt && (do == fatal || do == reject)):
			e.exhausted = true
			w.keepLabel(x)
			w.succeed(x, *e)
		default:
			w.giveUp(x, e)
		}
	default:
		w.land(x, e)
		w.succeed(x, *e)
	}
}

// keepLabel stores the label of the last attempt of a job that ends as failed. That replaces the label of the
// last event that was written, which is the only one that is looked for.
func (w *world) keepLabel(x *execution) {
	if w.writes {
		x.label = ""
	}
}

// giveUp parks an event whose handler has failed.
func (w *world) giveUp(x *execution, e *event) {
	x.park(e)
	r := w.rulesOf(x)
	isOutOfAttempts := e.attempts >= attempts && (e.do == broken || e.do == flaky)
	mustNotBeOvertaken := r.halt || r.shape == handlers && isOutOfAttempts
	if mustNotBeOvertaken && x.status != suspended {
		if x.finished() {
			x.run = run{}
		}
		x.status, x.haltedBy = suspended, e.name
		if !x.begun {
			defer x.stopTimer() // of an earlier run
		}
	}
	if x.startsChild(*e) && !x.finished() {
		x.status = cmp.Or(x.status, running)
		x.adopt(*e)
	}
	if e.kind == tick {
		w.nextTick(x, *e, e.set)
	}
}

// succeed stores a step.
func (w *world) succeed(x *execution, e event) {
	r := w.rulesOf(x)
	if r.shape == workflow {
		w.passStep(x, e)
		return
	}
	if x.finished() {
		x.run = run{}
	}
	if !x.begun {
		x.stopTimer()
	}
	if x.begun = true; x.status == "" || x.haltedBy == e.name {
		x.status, x.haltedBy = running, ""
	}
	if w.chosen && r.shape == job { // a job that overtakes a child's start is not that child
		x.parent, x.mark = "", 0
	}
	if x.startsChild(e) {
		x.adopt(e)
	}
	if e.exhausted {
		x.take(e, "failed")
	} else {
		x.take(e, "ok")
	}
	note := func(text string) { x.state = extend(x.state, text) }
	switch {
	case e.kind == tick:
		w.nextTick(x, e, e.began)
	case r.shape == debounce && e.kind == sent:
		x.state = e.name
		w.setTimer(x, event{step: e.step, kind: timer, yields: true})
	case r.shape == debounce:
		w.end(x, done, "done")
	case r.shape == job && e.exhausted:
		w.keep(x, e)
		w.remember(x, failed)
		w.end(x, failed, "failed")
	case r.shape == job:
		w.keep(x, e)
		w.remember(x, done)
		x.takeDuplicate(e)
		note(e.name)
		w.end(x, done, "done")
	case e.exhausted:
		note("f" + e.name)
	case e.kind == cancelRequest:
		note(e.name)
		w.abort(x, "undone", e.accepted)
	case e.kind == childEnd:
		note(e.end.outcome)
		x.children = strings.Replace(x.children, nameOfChild(e.end.id, e.mark), "", 1)
	default:
		note(e.name)
		w.perform(x, e.step)
	}
}

func (w *world) perform(x *execution, st step) {
	switch st.do {
	case finish:
		w.end(x, done, "deleted")
	case giveUp:
		w.end(x, failed, "failed")
	case abandon:
		w.cancelChildren(x)
		w.end(x, cancelled, "out of stock")
	case sleep, listen:
		w.setTimer(x, event{kind: timer})
	case ask:
		w.call(x, st.start())
	case again:
		x.stopTimer()
		w.add(x, event{step: st.next(), kind: retryStep, name: "timer"})
	case spawn:
		e := event{step: st.start(), name: name(st.n)}
		e.end.id = x.id
		w.add(w.of(e.id), e)
		x.children, x.spawned = x.children+nameOfChild(e.id, e.n), extend(x.spawned, e.id)
		if w.races {
			w.setTimer(x, event{kind: timer})
		}
	}
}
