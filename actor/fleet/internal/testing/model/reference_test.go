//go:build extra

package model

import "slices"

// What can happen next to an execution. The other files reference_*_test.go say what each move does.

const attempts = 2

func (w *world) rulesOf(x *execution) rules {
	r := w.rules
	if isChild(x.id) {
		r = w.ofChild()
	}
	r.reuse = r.reuse || r.shape == job || r.shape == debounce || r.shape == periodic
	return r
}

// live reports whether a worker takes the events of x.
func (w *world) live(x *execution) bool { return w.up && (isChild(x.id) || !w.stopped) }

// moves returns what can happen to an execution next.
func (w *world) moves(x *execution) (moves []move) {
	must := func(do func(w *world, x *execution)) { moves = append(moves, move{do: do}) }
	r := w.rulesOf(x)
	if x.id == "a" && w.up && w.stopped != w.paused {
		must((*world).noticePause)
	}
	if x.nextDue(w.epoch) != nil {
		must(func(w *world, x *execution) { x.join(x.nextDue(w.epoch)) })
	}
	isLeftAlone := x.cancelledIn == 0 || x.status != running || !w.live(x)
	for i, e := range x.events { // what was put off comes back by itself, at some step of the epoch before it is due
		if e.putOff && e.place == later && e.due.epoch == w.epoch+1 && isLeftAlone {
			moves = append(moves, move{func(_ *world, x *execution) { x.join(&x.events[i]) }, true})
		}
	}
	if r.shape == workflow && w.waitsForParkedChild(x) {
		for _, n := range x.unanswered() { // each hears of it after a while
			moves = append(moves, move{func(_ *world, x *execution) { x.callers[n].answer = "parked" }, true})
		}
	}
	for i, c := range x.callers {
		if c.run != "" && c.answer != "" {
			must(func(w *world, x *execution) { w.forward(x, i) })
		}
	}
	// A replay drops what was cancelled, if a worker has marked the execution as reusable by then.
	if i := slices.IndexFunc(x.events, func(e event) bool { return e.replayed && e.withdrawn && e.place == ready && !x.startsChild(e) }); i >= 0 {
		moves = append(moves, move{func(_ *world, x *execution) { x.take(x.events[i], "discarded") }, true})
	}
	// A pause does not hold a request to cancel a job.
	if i := slices.IndexFunc(x.events, func(e event) bool { return e.kind == cancelRequest }); i >= 0 && r.shape == job && w.up && !w.live(x) && x.handler == "" {
		moves = append(moves, move{func(w *world, x *execution) { w.cancel(x, &x.events[i]) }, true})
	}
	for _, e := range x.events { // A worker or the operator removes the parked start of a cancelled job or run.
		isCancelledStart := e.kind == sent && !e.note && e.covered && !w.claims(x, e)
		if (r.shape == job || r.shape == workflow) && e.place == parked && isCancelledStart {
			moves = append(moves, move{func(_ *world, x *execution) { x.take(e, "discarded") }, true})
		}
	}
	if !w.live(x) { // A pause lets a handler finish.
		return append(moves, w.movesOfHandler(x)...)
	}
	if i := slices.IndexFunc(x.events, func(e event) bool { return e.kind == retryStep && e.place == later }); i >= 0 && x.poked {
		moves = append(moves, move{func(_ *world, x *execution) { x.poked = false; x.join(&x.events[i]); x.events[i].turn = 0 }, true})
	}
	for i, e := range x.events { // the callers of a cancelled execution need not wait until their calls are due
		if x.status == cancelled && e.kind == sent && e.verb == call && e.place == later && (e.withdrawn || !r.reuse) {
			moves = append(moves, move{func(_ *world, x *execution) { x.join(&x.events[i]); x.events[i].turn = 0 }, true})
		}
	}
	for _, e := range x.events { // nor does a cancelled job stay until then
		if r.shape == job && x.finished() && e.place == later && e.withdrawn && e.verb != call {
			moves = append(moves, move{func(_ *world, x *execution) { x.take(e, "discarded") }, true})
		}
	}
	for i, e := range x.events { // nor need a parent wait for the replay of a child that was cancelled with the id
		if x.finished() && e.place == parked && e.withdrawn && w.claims(x, e) {
			moves = append(moves, move{func(w *world, x *execution) { w.claim(x, &x.events[i]) }, e.accepted > x.abortedUpTo})
		}
	}
	for _, e := range x.events {
		if r.retention && e.place == parked && e.isStray {
			moves = append(moves, move{func(_ *world, x *execution) { x.take(e, "") }, true})
		}
	}
	if w.hasExpired(x) && !slices.ContainsFunc(x.events, func(e event) bool {
		return e.place == ready || e.place == backoff || e.place == later && e.kind == sent && r.reuse
	}) {
		moves = append(moves, move{(*world).expire, !x.expired})
	}
	if x.handler != "" {
		return append(moves, w.movesOfHandler(x)...)
	}
	switch e := w.next(x); {
	case e != nil:
		isCounted := e.kind != cancelRequest && !(r.shape == debounce && e.kind == sent)
		held := r.limit && isCounted && slices.ContainsFunc(w.executions, func(o execution) bool {
			return !isChild(o.id) && o.handler != "" && o.handler != "cancel"
		})
		if !held {
			must((*world).deliver)
		} else if e.withdrawn || e.kind != sent && x.finished() {
			moves = append(moves, move{(*world).deliver, true})
		}
		if i := slices.IndexFunc(x.events, func(o event) bool { return o.kind == retryStep && o.place == ready && o.turn > 0 }); i >= 0 && e.kind == sent {
			must(func(_ *world, x *execution) { x.events[i].turn = 0 }) // any turn executes a step that is due
		}
		if rival := w.rivalOfChild(x, e); rival != nil {
			must(func(w *world, x *execution) { w.queue(x, *rival); w.deliver(x) })
		}
		if e.unheard { // it may take its place only now
			must(func(w *world, x *execution) { e := w.next(x); e.unheard = false; x.join(e) })
		}
		if r.limit && !held && x.questionBehindStarts() != nil { // it needs no permit of its own
			must(func(w *world, x *execution) { w.question(x, x.questionBehindStarts()) })
		}
		if e.note && e.do == fatal && x.awaits == listen && !e.yields { // later questions may be decided before it is parked
			must(func(w *world, x *execution) { e := w.next(x); e.yields = true; x.join(e) })
		}
		if r.shape == workflow && !r.reuse && x.finished() && e.verb == begin { // it joins if its transaction began before the end
			must(func(_ *world, x *execution) { x.take(*w.next(x), "") })
		}
	case r.shape == periodic && x.id == "a" && (x.status == "" || x.finished()):
		must((*world).schedule)
	case x.status == running && (!x.begun || r.shape == job) && x.parent == "" && !slices.ContainsFunc(x.events, func(e event) bool { return e.creates() }):
		must(func(w *world, x *execution) { x.unstore() })
		if r.reuse {
			must(func(w *world, x *execution) { w.end(x, cancelled, "discarded") })
		}
	}
	return moves
}

// movesOfHandler returns what can happen to the handler that runs, if one does.
func (w *world) movesOfHandler(x *execution) (moves []move) {
	if x.handler == "" {
		return nil
	}
	must := func(do func(w *world, x *execution)) { moves = append(moves, move{do: do}) }
	r := w.rulesOf(x)
	if !x.slow && !w.frozen {
		must((*world).complete)
		if x.status == "" && x.emitter > 0 && len(x.events) > 1 && x.current() != nil && x.current().do == reject { // the next may emit before it is removed
			must(func(w *world, x *execution) { x.emitter = 0; w.complete(x) })
		}
		if e := x.current(); x.void && e != nil && e.do == reject && e.verb == call && !e.exhausted { // that needs no commit
			must(func(w *world, x *execution) { x.void = false; w.complete(x) })
		}
	}
	if x.emptied { // once its owner looks
		moves = append(moves, move{func(_ *world, x *execution) { x.interrupt() }, true})
	}
	onFailure := x.handler[0] == 'f'
	if (r.shape == job || r.shape == workflow) && !onFailure && slices.ContainsFunc(x.events, func(e event) bool {
		return e.kind == cancelRequest && e.withdraws == 0 && (e.mark == 0 || x.current() != nil && e.mark == x.current().n)
	}) {
		must(func(w *world, x *execution) {
			if e := x.current(); e != nil && r.shape == workflow && !x.void { // the request stays for the next run
				x.take(*e, "")
				w.end(x, cancelled, "cancelled")
			}
			x.interrupt()
		})
	}
	return moves
}

func (w *world) noticePause(*execution) { w.stopped = w.paused }

func (w *world) hasExpired(x *execution) bool {
	return w.rulesOf(x).retention && x.finished() && (x.endedIn < w.epoch || x.endedEarly)
}

func (w *world) expire(x *execution) {
	x.unstore()
	x.expired, x.withdrew = false, false
	for _, e := range x.events {
		x.answer(e.n, "no reply")
	}
	x.events = slices.DeleteFunc(x.events, func(e event) bool { return e.place != parked || e.kind == timer && !e.replayed })
}

// unstore removes an execution with what goes with it.
func (x *execution) unstore() { x.run, x.stream, x.label, x.emitter = run{}, "", "", 0 }
