package flow

import (
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// This file detects that a lenient run has left out a step, or has mixed up its children: see build.go. For example:
//
//	stored: Spawn("mail", alice); Spawn("mail", bob)
//	now:    Spawn("mail", bob); Spawn("mail", alice)
//
// Each child would get the other's result, so the run is parked.

// hasEffect reports whether an entry represents work that was done, or a message or call that was taken. An open step
// that an operator has retried does not count, because the fix may be to remove that step.
func hasEffect(e *runlog.Entry) bool {
	switch e.Kind {
	case runlog.Receive, runlog.Answer, runlog.Exec, runlog.Publish:
		return e.State == runlog.Done
	}
	retriedByOperator := e.Open() && e.AttemptsBeforeRetry > 0
	return isRequest(e) || e.Kind == runlog.Step && !retriedByOperator
}

// checkEnd stops a run that is about to succeed without a step of Finally, or without an entry that this same build has
// stored. It also warns if a deployment seems to have renamed a step.
func (r *Run) checkEnd() {
	if r.dry || r.failure != nil || r.m.header.Failure != nil {
		return
	}
	var dropped *runlog.Entry // the first entry that a deployment has removed from the code
	for _, e := range r.m.log.entries[:r.lastUnreached()+1] {
		isOpenFinally := e.Final && e.Open() && e.AttemptsBeforeRetry == 0
		if isOpenFinally && r.declared[e.Name] == nil {
			r.abort(errLacksFinally(e))
		}
		if !hasEffect(e) || r.declared[e.Name] != nil {
			continue
		} else if r.m.isFromThisBuild(e) {
			r.require(string(e.Kind), e.Name, fmt.Errorf("the build that stored it no longer comes to it: %s; fix the code, or terminate the run", outsideSteps))
		} else if dropped == nil {
			dropped = e
		}
	}
	for _, o := range r.trail {
		addedBehind := dropped != nil && o.LastUnreached > dropped.Index && o.Index > dropped.Index
		if addedBehind && hasEffect(o.Entry) {
			r.m.turn.Worker.Warn("a step may have been renamed without a marker", fmt.Errorf("the run has executed both %q, which the code lacks, and %q, which was added behind it", dropped.Name, o.Name))
			return
		}
	}
}

func errLacksFinally(e *runlog.Entry) error {
	return fmt.Errorf("%w: it has %q from Run.Finally, which this code does not come to; to drop that step, give it an empty function", record.ErrOtherCode, e.Name)
}

// checkInput parks the run if a child or call would be mistaken for another of the same name. An input that merely
// differs from the stored one is allowed: it may hold a time or a random number, and the child already has the first
// input.
func (r *Run) checkInput(o *operation, digest string) {
	collected := r.scout.collects() && r.enter()
	if !collected && (r.dry || o.isDetached) {
		return
	}
	o.digest = digest
	if collected {
		r.scout.inputs[o.digest] = true
		return
	} else if o.Digest == o.digest {
		return
	}
	const fix = "put what tells them apart into the names, make what is random in a step, or use Run.Changed"
	switch duplicate := r.m.log.digests[o.digest]; {
	case o.Digest == "" && o.State != runlog.Waiting: // release 0.3 started it, and stored no digest
	case duplicate != nil && !r.sharesInput(o, duplicate):
		r.require(string(o.Kind), o.Name, fmt.Errorf("it now has the input of %q; %s", duplicate.Name, fix))
	case o.Digest == "":
	case r.collectInputs().scout.inputs[o.Digest] && r.collectInputs().scout.inputs[o.digest]:
		r.require(string(o.Kind), o.Name, fmt.Errorf("its input now goes to another %s of that name; %s", o.Kind, fix))
	}
}

// sharesInput reports whether the code gives two children the same input, such as today's date.
func (r *Run) sharesInput(o *operation, duplicate *runlog.Entry) bool {
	if now := r.declared[duplicate.Name]; now != nil {
		return now.digest == o.digest
	}
	ahead := r.collectInputs().declared
	return ahead[o.Name] != nil && ahead[duplicate.Name] != nil && ahead[o.Name].digest == ahead[duplicate.Name].digest
}
