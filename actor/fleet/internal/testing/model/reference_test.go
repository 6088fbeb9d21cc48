package model

import (
	"cmp"
	"slices"
	"strings"
)

const attempts = 2

func (w *world) rulesOf(x *execution) rules {
	r := w.rules
	if isChild(x.id) {
		r = rules{shape: w.child}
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
	if !w.live(x) {
		return moves
	}
	if i := slices.IndexFunc(x.events, func(e event) bool { return e.kind == retryStep && e.place == later }); i >= 0 && x.poked {
		moves = append(moves, move{func(_ *world, x *execution) { x.poked = false; x.join(&x.events[i]); x.events[i].turn = 0 }, true})
	}
	for i, e := range x.events { // the callers of a cancelled execution need not wait until their calls are due
		if x.status == cancelled && e.kind == sent && e.verb == call && e.place == later && (e.withdrawn || !r.reuse) {
			moves = append(moves, move{func(_ *world, x *execution) { x.join(&x.events[i]); x.events[i].turn = 0 }, true})
		}
	}
	for i, e := range x.events { // nor need a parent wait for the replay of a child that was cancelled with the id
		if x.finished() && e.place == parked && e.withdrawn && w.claims(x, e) {
			moves = append(moves, move{func(w *world, x *execution) { w.claim(x, &x.events[i]) }, e.accepted > x.abortedUpTo})
		}
	}
	if w.hasExpired(x) && !slices.ContainsFunc(x.events, func(e event) bool {
		return e.place == ready || e.place == backoff || e.place == later && e.kind == sent && r.reuse
	}) {
		moves = append(moves, move{(*world).expire, !x.expired})
	}
	if x.handler != "" {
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
			return e.kind == cancelRequest && (e.mark == 0 || x.current() != nil && e.mark == x.current().n)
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
	case x.status == running && !x.begun && x.parent == "" && !slices.ContainsFunc(x.events, func(e event) bool { return e.creates() }):
		must(func(w *world, x *execution) { x.unstore() })
		if r.reuse {
			must(func(w *world, x *execution) { w.end(x, cancelled, "discarded") })
		}
	}
	return moves
}

func (w *world) noticePause(*execution) {
	w.stopped = w.paused
	for i := range w.executions {
		if x := &w.executions[i]; !w.live(x) {
			x.interrupt()
		}
	}
}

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

// What an event does in each phase: docs/lifecycle.md.

func (e event) creates() bool { return e.kind == sent && !e.note && !e.withdrawn && !e.joined }

func (e event) isBeingUndone() bool { return e.exhausted && e.place != parked && !e.withdrawn }

// deliver decides about the next event.
func (w *world) deliver(x *execution) {
	r, e := w.rulesOf(x), w.next(x)
	active := x.begun && !x.finished()
	switch {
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
	case r.straysParked, (!x.finished() || r.reuse) && slices.ContainsFunc(x.events, func(o event) bool {
		return o.creates() && (o.place == parked || o.replayed)
	}):
		x.park(e)
	default:
		if w.dropped++; e.covered && (x.withdrew || !x.begun && x.outcome == "terminated") {
			x.answer(e.n, "discarded")
		}
		x.take(*e, "stray")
	}
}

func (x *execution) park(e *event) {
	if e.place = parked; e.kind == sent {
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
	case r.shape == workflow && stored && x.children != "":
		accepted := e.accepted
		x.take(*e, "")
		if w.cover(x, accepted); x.cancelledIn == 0 {
			x.cancelledIn, x.status = accepted, running
			w.cancelChildren(x)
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
	if !slices.Contains(x.ran, x.handler) {
		x.ran = append(x.ran, x.handler)
	}
	if entry := tried(x.handler, e.attempts) + "@" + w.chooser(x, *e); w.emits && e.n > 0 && !e.exhausted {
		if x.emitter = e.n; !slices.Contains(strings.Fields(x.stream), entry) {
			x.stream = extend(x.stream, entry)
		}
	}
}

// land stores what the code of an event has asked for through its context: docs/context.md.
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
	case e.exhausted && (r.onFailure == declines || r.onFailure == fails && !e.mended):
		e.exhausted = r.onFailure == fails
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
			e.place, e.due = backoff, due{w.epoch + 1, 0}
		case r.onFailure != "":
			e.exhausted = true
		case r.shape == job && e.byRun:
			e.exhausted = true
			w.succeed(x, *e)
		default:
			w.giveUp(x, e)
		}
	default:
		w.land(x, e)
		w.succeed(x, *e)
	}
}

// giveUp parks an event whose handler has failed.
func (w *world) giveUp(x *execution, e *event) {
	x.park(e)
	if w.rulesOf(x).halt && x.status != suspended {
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
		w.end(x, failed, "failed")
	case r.shape == job:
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
	}
}

// Timers: docs/timers.md and docs/schedules.md.

func (x *execution) stopTimer() {
	x.events = slices.DeleteFunc(x.events, func(e event) bool {
		return (e.kind == timer || e.kind == retryStep || e.kind == tick) && !e.replayed
	})
}

func (w *world) setTimer(x *execution, e event) {
	x.stopTimer()
	e.name, e.place, e.due = "timer", later, due{w.epoch + 1, 1}
	w.add(x, e)
}

func (w *world) schedule(x *execution) {
	x.stopTimer()
	x.run = run{status: running, begun: true}
	w.nextTick(x, event{}, w.lastTick())
}

// lastTick returns the epoch of the last tick that has passed. Each falls at the end of a wait.
func (w *world) lastTick() int {
	if w.frozen {
		return w.epoch - 1
	}
	return w.epoch
}

// nextTick sets the first tick after an epoch, unless e is an old tick that was replayed.
func (w *world) nextTick(x *execution, e event, epoch int) {
	if x.finished() || slices.ContainsFunc(x.events, func(o event) bool { return o.kind == tick && o.n > e.n && !o.replayed }) {
		return
	}
	n := max(epoch, e.n) + 1
	st := w.ticks[n]
	st.n = n
	w.add(x, event{step: st, kind: tick, name: "tick" + name(n), set: w.lastTick(), place: later, due: due{n, 200}})
}
