package flow

import (
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// A replay ends where the run waits. This file lets [Check] continue beyond that point, to find stored entries that the
// code will fail on later.

// foresee returns why a paused run will later be parked or left to other code, or nil. stored is a machine with the
// same journal, which no replay has changed.
func foresee(paused *Run, stored *machine) error {
	ahead := stored.dryRun(nil, &scout{inputs: make(map[string]bool), received: make(map[string]int)})
	if ahead.scout.misfit != nil {
		return ahead.scout.misfit
	}
	for _, e := range stored.log.entries {
		isOpenUndo := e.Kind == runlog.Undo && e.Open()
		if !isOpenUndo || paused.declared[e.Name] != nil || ahead.mayReach(e) {
			continue
		}
		if e.Final {
			return errLacksFinally(e)
		}
		return fmt.Errorf("the run has registered %q, which this code does not come to, so it is parked if it fails or is cancelled", e.Name)
	}
	isFull := len(stored.log.named) >= stored.MaxSteps || stored.log.bytes >= stored.MaxBytes
	if isFull && ahead.unknown > 0 && !stored.isClosing() {
		return stored.log.errFull()
	}
	return nil
}

// foresees reports whether the scout belongs to [foresee]. s may be nil.
func (s *scout) foresees() bool { return s != nil && s.received != nil }

// receive sets s.misfit if the message that the open receive o would take does not decode.
func (s *scout) receive(o *operation) {
	unread, taken := o.run.m.log.unread[o.message], s.received[o.message]
	if taken == len(unread) {
		return
	}
	s.received[o.message]++
	if err := o.accepts(unread[taken].Value); err != nil && s.misfit == nil {
		s.misfit = fmt.Errorf("its message %q would be parked: %w", o.message, err)
	}
}

// movedWaits returns the names of the open waits that have moved above a step which used to precede them, and whose
// name is used again later. Such a wait would take the message or call that was meant for the later use.
func movedWaits(paused *Run, stored *machine) (names []string) {
	passed := stored.log.entries[:min(paused.lastUnreached()+1, len(stored.log.entries))]
	for _, wait := range paused.awaited.choices() {
		if !wait.Open() || wait.Kind != runlog.Receive && wait.Kind != runlog.Answer {
			continue
		}
		crossed := slices.DeleteFunc(slices.Clone(passed), func(e *runlog.Entry) bool {
			return !hasEffect(e) || paused.declared[e.Name] != nil || !stored.preceded(e, wait.Entry)
		})
		name := runlog.BaseName(wait.Name)
		showsMove := func(predicted *Run) bool {
			waitsAgain := predicted.uses[name] > paused.uses[name]
			return waitsAgain && slices.ContainsFunc(crossed, func(e *runlog.Entry) bool { return predicted.declared[e.Name] != nil })
		}
		if len(crossed) > 0 && slices.ContainsFunc(stored.predictPaths(""), showsMove) {
			names = append(names, wait.Name)
		}
	}
	return names
}
