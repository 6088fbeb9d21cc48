package actor

import "slices"

// Updates that share an execution run in the order of their admission, and all others run concurrently. The only
// exception is in transact_losing.go.
//
// An owner holds the executions of its updates until its queue is empty. An update that needs a held execution goes to a
// successor, which waits for the holder to retire. The successor is open at first: it takes all further updates that need
// any of its executions, and merges with other open owners to do so. That is how transfers from many accounts to one come
// to share a commit. It closes as soon as an owner for which it waits has retired, because it could otherwise keep finding
// new ones to wait for.
//
// A closed owner takes only updates that need exactly its executions, and only until it has a successor. So a busy
// execution keeps its owner and its state from one commit to the next, and nobody waits for an owner that never retires.

// place is an owner's position among the owners that need its executions.
type place struct {
	ids                  []string // fixed once the owner is closed
	isOpen               bool
	waitsFor, successors map[*owner]struct{}
}

// enqueue gives u to its owner. It is called with updater.mu held, as are all functions in this file.
func (up *updater) enqueue(u *transaction) {
	o := up.ownerFor(u.ids)
	up.enqueued++
	u.queued, u.sequence = true, up.enqueued
	o.push(u)
	o.running().shortenPauseFor(u)
}

func (o *owner) push(u *transaction) {
	o.admitted++
	u.owner, u.number = o, o.admitted
	o.queue = append(o.queue, u)
}

// ownerFor returns the owner for an update with these executions, and makes it their latest owner.
func (up *updater) ownerFor(ids []string) *owner {
	var o *owner
	if len(ids) > 0 {
		o = up.byID[ids[0]]
	}
	if o != nil && len(o.ids) == len(ids) && !slices.ContainsFunc(ids, func(id string) bool { return up.byID[id] != o }) {
		return o
	}
	o = up.largestOpenOwner(ids)
	if o == nil {
		o = newOwner(up)
		up.all[o] = struct{}{}
	}
	for _, id := range ids {
		switch other := up.byID[id]; {
		case other == o:
		case other != nil && other.isOpen:
			o.absorb(other)
		default:
			o.waitFor(other)
			o.hold(id)
		}
	}
	o.isOpen = len(o.waitsFor) > 0
	if !o.isOpen {
		o.start()
	}
	return o
}

// largestOpenOwner returns the one that the other open owners of these executions should merge into, or nil.
func (up *updater) largestOpenOwner(ids []string) (largest *owner) {
	for _, id := range ids {
		if o := up.byID[id]; o != nil && o.isOpen && (largest == nil || len(o.queue) > len(largest.queue)) {
			largest = o
		}
	}
	return largest
}

func (o *owner) hold(id string) {
	o.ids = append(o.ids, id)
	o.updater.byID[id] = o
}

// waitFor makes o a successor of earlier, which may be nil.
func (o *owner) waitFor(earlier *owner) {
	if earlier == nil {
		return
	}
	if o.waitsFor == nil {
		o.waitsFor = make(map[*owner]struct{})
	}
	if earlier.successors == nil {
		earlier.successors = make(map[*owner]struct{})
	}
	o.waitsFor[earlier], earlier.successors[o] = struct{}{}, struct{}{}
}

// absorb takes over another open owner. Neither has a successor, so no cycle of waiting owners can arise.
func (o *owner) absorb(other *owner) {
	for _, id := range other.ids {
		o.hold(id)
	}
	for _, u := range other.queue {
		o.push(u)
	}
	for earlier := range other.waitsFor {
		delete(earlier.successors, other)
		o.waitFor(earlier)
	}
	delete(o.updater.all, other)
}

// reachable returns o, and each owner to which links lead from it.
func reachable(o *owner, links func(*owner) map[*owner]struct{}) []*owner {
	found, isFound := []*owner{o}, map[*owner]bool{o: true}
	for i := 0; i < len(found); i++ {
		for next := range links(found[i]) {
			if !isFound[next] {
				found, isFound[next] = append(found, next), true
			}
		}
	}
	return found
}

// retire releases the owner's executions, and starts the successors that have waited only for it.
func (o *owner) retire() {
	up := o.updater
	delete(up.all, o)
	for _, id := range o.ids {
		if up.byID[id] == o {
			delete(up.byID, id)
		}
	}
	for later := range o.successors {
		later.isOpen = false
		delete(later.waitsFor, o)
		if len(later.waitsFor) == 0 {
			later.clock.advanceTo(o.clock.read())
			later.start()
		}
	}
}
