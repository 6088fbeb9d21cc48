package flow

import (
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// The uses of a repeated name are matched by their numbers. If a change of code or the order of a map shifts the
// numbers, the uses get each other's results. This file detects that from the steps between the uses. For example:
//
//	stored: Do("mail"); Do("charge"); Do("mail")
//	now:    Do("charge"); Do("mail")
//
// The remaining "mail" would get the result of the removed one, so the run is parked.
//
// Each entry records the latest entry that the code had not reached when it was added ([runlog.Entry.LastUnreached]).
// That distinguishes a step which was added at the top from a step that has moved. Release 0.3 did not record it, so
// its entries are not checked.

// site identifies a point in the code, by a hash of the call stack.
type site uint64

// manyNames replaces the name in path.sites for a site that has used several names. Such names come from data, and so
// distinguish the steps.
const manyNames = "\x00"

func callSite(callers []uintptr) (s site) {
	for _, pc := range callers {
		s = (s ^ site(pc)) * 0x100000001b3
	}
	return s
}

// position describes where an operation occurs on a lenient run's path.
type position struct {
	index     int // the operation's index in path.trail
	site      site
	reordered bool // the operation is in a loop whose steps have changed their order
}

// preceded reports whether the code that added b had already reached a. Journal indexes alone do not show that, because
// a step that a deployment has added at the top is appended to the journal. a and b may be nil.
func (m *machine) preceded(a, b *runlog.Entry) bool {
	if a == nil || b == nil {
		return false
	}
	return m.knowsOrder(b) && b.LastUnreached < a.Index && a.Index < b.Index
}

// isLandmark reports whether the positions of other operations can be compared with o. An Undo is no landmark, because
// it may come before or after its step.
func isLandmark(o *operation) bool { return isStep(o.Entry) && o.Kind != runlog.Undo }

// checkPosition returns the position of the next operation. It parks the run if the operation has a repeated name that
// has moved relative to the other steps. e is nil if the operation is new.
func (r *Run) checkPosition(u use, e *runlog.Entry, stack *callStack) position {
	p := position{index: len(r.trail)}
	if r.dry && !r.scout.foresees() || u.kind == runlog.Change {
		return p
	}
	if e != nil {
		r.disordered, r.furthest = r.disordered || e.Index < r.furthest, max(r.furthest, e.Index)
	}
	if u.kind == runlog.Sleep || u.kind == runlog.First || u.kind == runlog.Undo { // these uses are interchangeable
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

// checkGap parks the run if a step has moved in between this use of a name and the previous use. If the only cause is
// that the steps of a loop have changed their order, it returns true instead.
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
	case (u.kind == runlog.Receive || u.kind == runlog.Answer) && r.keepsGap(before, e): // each use takes the next message, wherever it is
		return false
	}
	r.refuseMove(u, crossed)
	return false
}

// keepsGap reports whether all steps that the journal has between two uses of a name are still between them. Otherwise
// the uses may have moved together with their steps, as a question does with its answer. e may be nil.
func (r *Run) keepsGap(before *operation, e *runlog.Entry) bool {
	gap := r.m.log.entries[before.Index+1:]
	if e != nil {
		gap = r.m.log.entries[before.Index+1 : max(before.Index+1, e.Index)]
	}
	return !slices.ContainsFunc(gap, func(x *runlog.Entry) bool {
		now := r.declared[x.Name]
		leftGap := now == nil || now.index < before.index
		return isStep(x) && x.Kind != runlog.Undo && leftGap
	})
}

// mayBeginIteration reports whether a new use of a name may belong to a later iteration of a loop. It may if the
// function is at the end of the journal, or if another name has begun that iteration.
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

// checkLastUse parks the run if a name now comes after a step that it used to precede, and is used less often. That
// means that its first use was removed, and this use would get the removed one's result.
func (r *Run) checkLastUse(u use, e *runlog.Entry, at site) {
	next := r.m.log.named[u.plus(1).entryName()]
	hasLaterUse := next != nil && next.Kind == u.kind
	if e == nil || e.Index == r.furthest || !hasLaterUse {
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
