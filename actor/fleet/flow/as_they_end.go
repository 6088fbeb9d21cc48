package flow

import (
	"fmt"
	"iter"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// AsTheyEnd yields each future with its index once it has succeeded or failed, earliest first, by the same rule as
// [First]. Await on a yielded future returns at once. The order is stored under name, and takes one entry of the
// journal for each future. Each child takes another entry, so the default of [WithJournalLimit] allows 5,000
// children.
//
// A range loop over AsTheyEnd gets every index exactly once, even if a future is passed twice or the run is
// cancelled. After a cancellation, the remaining futures are yielded in argument order, and each fails with
// [ErrCancelled] unless it has another outcome. If you break out of the loop, the remaining futures keep running,
// like any future that is not awaited.
//
// For futures of different types, pass a slice of [Awaitable].
func AsTheyEnd[F Awaitable](r *Run, name string, futures ...F) iter.Seq2[int, F] {
	futures = slices.Clone(futures) // the loop's body may reuse the slice
	return func(yield func(int, F) bool) {
		if !r.enter() {
			return
		}
		operations := make([]*operation, len(futures))
		for i, f := range futures {
			operations[i] = f.operation()
			operations[i].noteAwaited()
		}
		for i := range r.orderOfEnds(name, operations) {
			// A future is still open here after a cancellation, or if an operator has retried its step. After a retry,
			// the journal may already hold later entries, and a strict replay must reach those before it waits.
			mayWait := !r.isStrict() || r.firstUnreached() == nil
			if o := operations[i]; o.Open() && mayWait && !r.scout.skips(o) {
				r.waitFor(o)
			}
			r.unmuteAfterWait(operations[i])
			if !yield(i, futures[i]) {
				return
			}
		}
	}
}

// orderOfEnds yields each index of operations once. It stores the same entries as a loop around First.
func (r *Run) orderOfEnds(name string, operations []*operation) iter.Seq[int] {
	return func(yield func(int) bool) {
		rest := newPendingSet(r, operations)
		for len(rest.indexes) > 0 {
			winner := r.nextToEnd(name, rest)
			if winner == nil {
				break
			}
			for _, i := range rest.remove(winner) {
				if !yield(i) {
					return
				}
			}
		}
		for i, o := range operations {
			if rest.has(o.Entry) && !yield(i) {
				return
			}
		}
	}
}

// nextToEnd waits until one of the operations in rest has ended, and returns its entry. It returns nil if no further
// winner will be recorded, because the run is cancelled or this is a scout's dry run.
func (r *Run) nextToEnd(name string, rest *pendingSet) *runlog.Entry {
	race, _ := r.declare(runlog.First, name)
	if r.scout.skips(race) {
		return nil
	}
	if race.Open() {
		rest.watch()
		race.pending = rest
	}
	if r.await(race) != nil {
		return nil
	}
	winnerName, err := read[string](r, race.Entry)
	r.requireFit(race.Kind, race.Name, err)
	winner := r.m.log.named[winnerName]
	if !rest.has(winner) {
		r.require("first", race.Name, fmt.Errorf("its winner %q is not among the futures", winnerName))
	}
	return winner
}
