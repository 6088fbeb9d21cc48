package worker

import "github.com/quorate/quorate/actor/fleet/internal/sched"

// receiver is the worker as the store of its process sees it: see package local.
type localReceiver struct{ w *worker }

func (r localReceiver) Owns(definition, id string) bool {
	d := r.w.definitions[definition]
	if d == nil {
		return false
	}
	lease := d.leaseOf(id)
	return lease != nil && lease.Valid()
}

func (r localReceiver) Poll() { r.w.withCore((*sched.Core).MayHaveSent) }
