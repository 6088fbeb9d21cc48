package flow

import (
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// The uses of a repeated name are matched by their numbers. If a change of code or the order of a map
// shifts those, each gets another's result. This file notices that from the steps between them.
//
// An entry notes the latest one that the code had not come to when it was added. That tells a step which was added at
// the top from one that has moved. Release 0.3 wrote no such notes, and entries without them are not judged.

// site identifies a place in the code, with the calls that lead to it.
type site uint64

// manyNames is the name of a site that has used several. Its names come from data, and so tell the steps apart.
const manyNames = "\x00"

func callSite(callers []uintptr) (s site) {
	for _, pc := range callers {
		s = (s ^ site(pc)) * 0x100000001b3
	}
	return s
}

// position is where an operation stands on its path.
type position struct {
	index     int // in the trail
	site      site
	reordered bool // it is in a loop whose steps have changed their order
}

// preceded reports whether the code that added b had come to a before. Places alone do not tell, since a
// step that a deployment has added at the top goes to the end of the journal. Either may be nil.
func (m *machine) preceded(a, b *runlog.Entry) bool {
	if a == nil || b == nil {
		return false
	}
	return m.knowsOrder(b) && b.Skips < a.Place && a.Place < b.Place
}

// isLandmark reports whether an operation shows where others stand. An Undo may stand on either side of its step.
func isLandmark(o *operation) bool { return isStep(o.Entry) && o.Kind != runlog.Undo }

// checkPosition returns the position of the next operation, or parks the run if its name has changed its place
// among the others. e is nil if the operation is new.
func (r *Run) checkPosition(u use, e *runlog.Entry, stack *callStack) position {
	p := position{index: len(r.trail)}
	if r.dry && !r.scout.foresees() || u.kind == runlog.Change {
		return p
	}
	if e != nil {
		r.disordered, r.furthest = r.disordered || e.Place < r.furthest, max(r.furthest, e.Place)
	}
	if u.kind == runlog.Sleep || u.kind == runlog.First || u.kind == runlog.Undo { // they can stand in for each other
		return p
	}
	p.site = callSite(stack.callers())
	if name, found := r.sites[p.site]; !found {
		r.sites[p.site] = u.name
	} else if name != u.name {
		r.sites[p.site] = manyNames
	}
	if r.disordered {
		p.reordered = r.checkGap(u, e, p.site)
		r.checkLastUse(u, e, p.site)
	}
	return p
}

// checkGap parks the run if a step now stands between this use of a name and the one before, and did not.
// It reports whether that is so, but only because the steps of a loop have changed their order.
func (r *Run) checkGap(u use, e *runlog.Entry, at site) (reordered bool) {
	m, before := r.m, r.declared[u.plus(-1).entryName()]
	if before == nil || u.nth == 1 || before.Kind != u.kind { // a scout declares only what the journal has
		return false
	}
	gap := r.trail[before.index+1:]
	i := slices.IndexFunc(gap, func(x *operation) bool {
		return isLandmark(x) && (m.preceded(x.Entry, before.Entry) || m.preceded(e, x.Entry))
	})
	if i < 0 {
		return false
	}
	crossed := gap[i].Entry
	// One build cannot have reordered its own loop.
	crossesLastUse := m.preceded(crossed, before.Entry) && m.isFromThisBuild(before.Entry)
	crossesThisUse := m.preceded(e, crossed) && m.isFromThisBuild(e)
	ownDisorder := m.isFromThisBuild(crossed) && (crossesLastUse || crossesThisUse)
	switch {
	case r.sites[at] == manyNames || r.sites[before.site] == manyNames:
		if e != nil || r.mayBeginIteration() {
			return false
		}
	case ownDisorder:
		r.require(string(u.kind), u.entryName(), fmt.Errorf("this repeated name has changed its place beside %q: %s", crossed.Name, outsideSteps))
	case at == before.site || before.reordered:
		return true
	case (u.kind == runlog.Receive || u.kind == runlog.Answer) && r.keepsGap(before, e): // each takes the next message, wherever it stands
		return false
	}
	r.refuseMove(u, crossed)
	return false
}

// keepsGap reports whether all that the journal has between two uses of a name still stands between them.
// Otherwise the uses may have moved together with their steps, as a question does with its answer. e may be nil.
func (r *Run) keepsGap(before *operation, e *runlog.Entry) bool {
	gap := r.m.log.entries[before.Place+1:]
	if e != nil {
		gap = r.m.log.entries[before.Place+1 : max(before.Place+1, e.Place)]
	}
	return !slices.ContainsFunc(gap, func(x *runlog.Entry) bool {
		now := r.declared[x.Name]
		leftGap := now == nil || now.index < before.index
		return isStep(x) && x.Kind != runlog.Undo && leftGap
	})
}

// mayBeginIteration reports whether a new use of a name may belong to a later round of a loop: the function is
// at the end of the journal, or another name has begun that round.
func (r *Run) mayBeginIteration() bool {
	if r.lastUnreached() < r.furthest {
		return true
	}
	for base, n := range r.uses {
		if r.m.log.named[fmt.Sprint(base, "#", n+1)] != nil {
			return true
		}
	}
	return false
}

// checkLastUse parks the run if a name now comes after a step that it preceded, and is used less often.
// Then its first use was removed, and this one would get that result.
func (r *Run) checkLastUse(u use, e *runlog.Entry, at site) {
	next := r.m.log.named[u.plus(1).entryName()]
	hasLaterUse := next != nil && next.Kind == u.kind
	if e == nil || e.Place == r.furthest || !hasLaterUse {
		return
	}
	if r.sites[at] == manyNames || r.reachable()[next.Name] != nil {
		return
	}
	for _, x := range r.trail {
		if isLandmark(x) && r.m.preceded(e, x.Entry) {
			r.refuseMove(u, x.Entry)
		}
	}
}

func (r *Run) refuseMove(u use, crossed *runlog.Entry) {
	r.requireFit(u.kind, u.entryName(), fmt.Errorf("this repeated name has changed its place beside %q, so its uses would get each other's results; use distinct names or Run.Changed", crossed.Name))
}
