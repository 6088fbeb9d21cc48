package actor

import (
	"slices"
	"sync/atomic"
	"time"
)

// A replicated database needs a round of consensus to prove that a read is current. A commit proves that too, for all that
// its group has read. So an owner's first load is tentative: the node that believes it leads answers alone. A result that
// no commit confirms does not count, and its function runs again after a load with a proof.

// mayLoadTentatively reports whether the next load should be tentative.
func (o *owner) mayLoadTentatively() bool {
	// A caller that updates one record in a loop would always have a commit in flight, which no rival could overtake.
	isInStreak := slices.ContainsFunc(o.turns.streaks, func(s streakOf) bool { return s.commits > 0 })
	return o.updater.core.tentative != nil && !o.hasLoadedBefore && !isInStreak && o.updater.habit.favoursTentative()
}

// habit tracks whether a store's updates mostly commit. For those that only read, a tentative load is a wasted request.
// The zero value expects commits.
type habit struct {
	unchanged     atomic.Int32
	lastSlowWaste atomic.Pointer[time.Time]
}

const (
	// habitMemory is by how many the groups without changes must outnumber the others before loads stop being tentative.
	habitMemory = 4
	// A wasted load that takes slowWaste, as it does far from the leader, suspends tentative loads for slowWastePause.
	slowWaste      = 10 * time.Millisecond
	slowWastePause = time.Minute
)

func (h *habit) favoursTentative() bool {
	last := h.lastSlowWaste.Load()
	return h.unchanged.Load() < habitMemory && (last == nil || time.Since(*last) >= slowWastePause)
}

// noteWaste records a tentative load that no commit has followed.
func (h *habit) noteWaste(took time.Duration) {
	if took >= slowWaste {
		h.lastSlowWaste.Store(new(time.Now()))
	}
}

// note records how a group has ended. A concurrent call may be lost.
func (h *habit) note(hasCommitted bool) {
	if n := h.unchanged.Load(); hasCommitted && n > 0 {
		h.unchanged.Store(n - 1)
	} else if !hasCommitted && n < 2*habitMemory {
		h.unchanged.Store(n + 1)
	}
}
