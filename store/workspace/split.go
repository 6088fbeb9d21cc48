package workspace

import (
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
				for _, at := range p.index { // too many appends are waiting
					a.fail(at, a.deferReason)
				}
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
		next := a.stage.AfterIsolation(a.deferReason)
		next.MustWait = a.deferReason == errHeld // unlike a lock, a hold soon ends
		return []part{{a.deferred, next}}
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
