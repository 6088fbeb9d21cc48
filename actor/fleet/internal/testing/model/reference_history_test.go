//go:build extra

package model

import "slices"

// The finished jobs that an id keeps: docs/mending.md and docs/cleanup.md. No script has more than WithHistory keeps.
// Cancelled jobs are left out on both sides.

// An endedJob is one that its own code has ended, and that outlasts the next job of its id.
type endedJob struct {
	keptJob
	status, parent string
	// From the epoch expiresIn on, retention may remove it.
	expiresIn int
}

// remember follows keep.
func (w *world) remember(x *execution, status string) {
	if status != failed && !w.rulesOf(x).history {
		return
	}
	job := endedJob{x.job, status, x.parent, w.epoch + 1}
	if w.frozen {
		job.expiresIn = w.epoch
	}
	x.ended = append(x.ended, job)
}

// allowsHistory reports whether History may tell this of an id, the newest first.
func (w *world) allowsHistory(x *execution, seen []jobView) bool {
	if x.status == done && !w.rulesOf(x).history {
		if len(seen) == 0 || seen[0] != (jobView{"done", x.job.input, x.job.attempts}) {
			return false
		}
		seen = seen[1:]
	}
	if !w.rulesOf(x).history { // A cancellation may have moved a success to the history.
		seen = slices.DeleteFunc(slices.Clone(seen), func(v jobView) bool { return v.state == "done" })
	}
	for _, job := range slices.Backward(x.ended) {
		v := jobView{"done", job.input, job.attempts}
		if job.status == failed {
			v.state = "failed"
		}
		switch mayHaveExpired := w.rulesOf(x).retention && w.epoch >= job.expiresIn; {
		case len(seen) > 0 && seen[0] == v:
			seen = seen[1:]
		case !mayHaveExpired:
			return false
		}
	}
	return len(seen) == 0
}

// takeEnded removes the failed job with an input from the history, and returns it.
func (x *execution) takeEnded(input string) (job endedJob) {
	if i := slices.IndexFunc(x.ended, func(job endedJob) bool { return job.status == failed && name(job.input) == input }); i >= 0 {
		job = x.ended[i]
		x.ended = slices.Delete(x.ended, i, i+1)
	}
	return job
}

// rerunEarlier sends the start of an earlier job again. It leaves alone what is stored at the id.
func (w *world) rerunEarlier(x *execution, input string, corrected bool) {
	w.startAgain(x, x.takeEnded(input).start, corrected)
}
