package flow

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// path is the way that a call of the function has taken through the journal.
type path struct {
	trail         []*operation // in the order of their declaration
	reachedBefore int          // it has come to all entries before this place
	unreached     int          // it has come to all entries beyond this place
	furthest      int          // the highest place that it has come to
	disordered    bool         // it has come to an entry after a later one
	sites         map[site]string
	ahead         map[string]*operation // see reachable
	aheadFilled   map[string]*operation // see mayReach
	collector     *Run                  // see collectInputs
}

func newPath(l *journal) path {
	return path{unreached: len(l.entries) - 1, sites: make(map[site]string)}
}

// use is the nth use of a name.
type use struct {
	kind runlog.Kind
	name string
	nth  int
}

func (u use) entryName() string { return runlog.Name(u.kind, u.name, u.nth) }

func (u use) plus(n int) use { return use{u.kind, u.name, u.nth + n} }

// isStep reports whether an entry is a step of any kind: one that code comes to, other than a marker.
func isStep(e *runlog.Entry) bool {
	switch e.Kind {
	case runlog.Input, runlog.Fence, runlog.Message, runlog.Change:
		return false
	}
	return true
}

// lastUnreached returns the place of the latest step that the function has not come to, or 0.
func (r *Run) lastUnreached() int {
	for ; r.unreached > 0; r.unreached-- {
		if e := r.m.log.entries[r.unreached]; isStep(e) && r.declared[e.Name] == nil {
			break
		}
	}
	return r.unreached
}

func (m *machine) knowsOrder(e *runlog.Entry) bool { return e.Place >= m.header.OrderFrom }

// firstUnreached returns the first entry that the function has yet to come to, or nil.
func (r *Run) firstUnreached() *runlog.Entry {
	for entries := r.m.log.entries; r.reachedBefore < len(entries); r.reachedBefore++ {
		e := entries[r.reachedBefore]
		isOnPath := isStep(e) || e.Kind == runlog.Change && isTrue(e)
		if isOnPath && r.declared[e.Name] == nil {
			return e
		}
	}
	return nil
}
