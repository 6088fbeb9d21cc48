//go:build extra

package model

import "slices"

// What a job tells of itself, and how one that has failed runs again: docs/jobs.md.

// A jobView is what Method.Info tells.
type jobView struct {
	state string
	// input is the number of the event that the job has as its input, or 0.
	input, attempts int
}

// keptJob is what a job leaves behind that has ended by its own code.
type keptJob struct {
	start           event
	input, attempts int
}

// keep is called when the code of a job has ended it.
func (w *world) keep(x *execution, start event) {
	x.job = keptJob{start, start.n, start.attempts}
	if !start.exhausted {
		x.job.attempts++
		if w.rulesOf(x).unrecorded {
			x.job.input = 0
		}
	}
	for i := range x.events {
		e := &x.events[i]
		e.superseded = e.place == parked
	}
}

// nextJob returns the job whose turn it is, or nil if none waits.
func (x *execution) nextJob() *event {
	open := slices.DeleteFunc(x.inOrder(), func(e *event) bool {
		isHistory := e.superseded && x.finished()
		return e.kind != sent || e.withdrawn || isHistory
	})
	if i := slices.IndexFunc(open, func(e *event) bool { return e.name == x.haltedBy }); i >= 0 {
		return open[i]
	}
	if len(open) == 0 {
		return nil
	}
	return open[0]
}

// allowsJob reports whether Info may tell this of an id. The zero view stands for no job at all.
func (x *execution) allowsJob(v jobView) bool {
	if v.state == "running" {
		// The mark of an attempt outlasts a worker that has stalled, so the attempt need not go on.
		return slices.ContainsFunc(x.events, func(e event) bool { return e.n == v.input && e.entered && e.place == ready })
	}
	// If a later job has ended an execution that was stored already, exact times decide whether a parked job is history.
	if slices.ContainsFunc(x.events, func(e event) bool { return e.superseded && x.job.start.foundRun && v == e.jobView() }) {
		return true
	}
	// A child that its parent has cancelled is a later job too, so the parked jobs before it may count as history.
	isParkedBeforeChild := func(e event) bool { return e.place == parked && e.n < x.mark }
	if x.status == cancelled && slices.ContainsFunc(x.events, isParkedBeforeChild) {
		rest := *x
		rest.events = slices.DeleteFunc(slices.Clone(x.events), isParkedBeforeChild)
		if rest.allowsJob(v) {
			return true
		}
	}
	if e := x.nextJob(); e != nil {
		return v == e.jobView()
	}
	switch x.status {
	case "":
		return v == jobView{}
	case done:
		return v == jobView{"done", x.job.input, x.job.attempts}
	case failed:
		return v == jobView{"failed", x.job.input, x.job.attempts}
	case cancelled:
		return v.state == "cancelled" // only a worker keeps its input
	}
	return v == jobView{state: "queued"} || v == jobView{state: "parked"} && x.haltedBy != ""
}

func (e event) jobView() jobView { return jobView{e.jobState(), e.n, e.attempts} }

func (e event) jobState() string {
	switch {
	case e.place == parked:
		return "parked"
	case e.attempts > 0:
		return "retrying"
	case e.place == later:
		return "scheduled"
	}
	return "queued"
}

// rerun lets a job that has failed begin anew, with its input and its key. One that a run has called is refused.
func (w *world) rerun(x *execution, corrected bool) {
	before := x.job.start
	if x.status != failed || before.byRun {
		return
	}
	x.takeEnded(name(x.job.input))
	w.queue(x, before)
	w.startAgain(x, before, corrected)
}

func (w *world) startAgain(x *execution, before event, corrected bool) {
	start := event{step: before.step, name: before.name, mended: before.mended || corrected, end: before.end}
	start.in = 0
	if x.startsChild(start) {
		x.told = start.n
	}
	if x.key.n == start.n {
		x.key.answer = ""
	}
	w.add(x, start)
}

// backoffEpochs is how many waits pass before the second attempt.
func (r rules) backoffEpochs() int {
	if r.ownBackoff {
		return 2
	}
	return 1
}
