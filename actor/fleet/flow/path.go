package flow

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// path records which journal entries one call of the function has reached.
type path struct {
	trail         []*operation          // the reached operations, in the order of their declaration
	reachedBefore int                   // all entries before this index were reached: see firstUnreached
	unreached     int                   // all steps after this index were reached: see lastUnreached
	furthest      int                   // the highest index reached
	disordered    bool                  // an entry was reached after a later one
	sites         map[site]string       // the name used at each site, or manyNames
	ahead         map[string]*operation // the cache of reachable
	aheadFilled   map[string]*operation // the cache of mayReach
	collector     *Run                  // the cache of collectInputs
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

// isStep reports whether an entry is a step in the widest sense: anything that the function declares, except a marker.
func isStep(e *runlog.Entry) bool {
	switch e.Kind {
	case runlog.Input, runlog.Fence, runlog.Message, runlog.Change:
		return false
	}
	return true
}

// lastUnreached returns the index of the latest step that the function has not reached, or 0.
func (r *Run) lastUnreached() int {
	for ; r.unreached > 0; r.unreached-- {
		if e := r.m.log.entries[r.unreached]; isStep(e) && r.declared[e.Name] == nil {
			break
		}
	}
	return r.unreached
}

// knowsOrder reports whether e has a reliable [runlog.Entry.LastUnreached]. Entries from release 0.3 do not.
func (m *machine) knowsOrder(e *runlog.Entry) bool { return e.Index >= m.header.OrderFrom }

// firstUnreached returns the first step or true marker that the function has not reached, or nil.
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
