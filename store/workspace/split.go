package workspace

import (
	"fmt"
	"slices"

	"github.com/quorate/quorate/internal/base/heldup"
)

// part is a subset of a split batch, as indexes into applier.all, and the stage at which to resend it.
type part struct {
	index []int
	stage heldup.Stage
}

// applyAll applies the appends with the given indexes. If they are held up, it splits them, and hands off the parts
// or sends them itself.
func (a *applier) applyAll(index []int) {
	var later []part
	for {
		a.run(index)
		for _, p := range a.splitDeferred() {
			if a.handoff == nil {
				later = append(later, p)
			} else if !a.handoff(p.index, p.stage) {
				a.failDeferred(p.index)
			}
		}
		if len(later) == 0 {
			return
		}
		index, a.stage, a.deferred, later = later[0].index, later[0].stage, nil, later[1:]
	}
}

// splitDeferred splits the deferred appends into parts. The appends to one workspace stay together, in order.
func (a *applier) splitDeferred() (parts []part) {
	if len(a.deferred) == 0 {
		return nil
	}
	slices.Sort(a.deferred)
	var refs []Ref
	of := make(map[Ref][]int)
	for _, at := range a.deferred {
		ref := a.all[at].ref
		if of[ref] == nil {
			refs = append(refs, ref)
		}
		of[ref] = append(of[ref], at)
	}
	if len(refs) == 1 {
		return []part{{a.deferred, a.stage.AfterIsolation(a.deferReason)}}
	}
	for _, refs := range heldup.Split(refs) {
		p := part{stage: a.stage.AfterSplit(a.deferReason)}
		for _, ref := range refs {
			p.index = append(p.index, of[ref]...)
		}
		parts = append(parts, p)
	}
	return parts
}

// failDeferred fails appends that may not wait any longer. The outcome is unknown if an earlier response was lost.
func (a *applier) failDeferred(index []int) {
	for _, at := range index {
		if a.all[at].uncertain {
			a.unknown([]int{at}, a.deferReason)
		} else {
			a.report(at, fmt.Errorf("append to workspace %v: %w", a.all[at].ref, a.deferReason))
		}
	}
}
