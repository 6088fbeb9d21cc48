package worker

import "github.com/quorate/quorate/actor/fleet/internal/sched"

// localReceiver lets the process's store deliver events to this worker: see package local.
type localReceiver struct{ w *worker }

// Owns reports whether this process owns the execution under a valid lease.
func (r localReceiver) Owns(definition, id string) bool {
	d := r.w.definitions[definition]
	if d == nil {
		return false
	}
	lease := d.leaseOf(id)
	return lease != nil && lease.Valid()
}

// Poll makes the scheduler read the inbox soon, as a notification would. It does not wait for the read.
func (r localReceiver) Poll() { r.w.withCore((*sched.Core).MayHaveSent) }
