//go:build extra

package model

import "slices"

// Timers: docs/handlers.md and docs/schedules.md.

func (x *execution) stopTimer() {
	x.events = slices.DeleteFunc(x.events, func(e event) bool {
		return (e.kind == timer || e.kind == retryStep || e.kind == tick) && !e.replayed
	})
}

func (w *world) setTimer(x *execution, e event) {
	x.stopTimer()
	e.name, e.place, e.due = "timer", later, due{w.epoch + 1, 1}
	if e.kind == retryStep {
		e.due.epoch = w.epoch + w.backoffEpochs()
	}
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
