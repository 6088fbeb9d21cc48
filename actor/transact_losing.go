package actor

import (
	"cmp"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/sql/rivals"
)

// A transaction of several records can keep losing although none of them is busy, because another process always changes
// one or another. Two rules apply after maxLosses conflicts:
//
//   - Transactions with fewer records go first. They would otherwise wait for as long as it loses.
//   - It asks for a joint turn on all its records. Other stores then leave those alone for the first turnPause of each period.
//
// If such transactions of several stores ask for the same records, they neither pause nor let others pass during the turn.
// They then compete only with each other, and one of them wins.

// maxLosses is how many conflicts in a row a transaction of several records may make others wait for.
const maxLosses = 3

func (u *transaction) keepsLosing() bool { return len(u.ids) > 1 && u.losses >= maxLosses }

// countLoss follows a conflict. It returns the largest of the group's transactions that keep losing, or nil.
func (g *group) countLoss() (largest *transaction) {
	for _, r := range g.results {
		r.u.losses++
		if r.u.keepsLosing() && (largest == nil || len(r.u.ids) > len(largest.ids)) {
			largest = r.u
		}
	}
	return largest
}

// askForJointTurn must be called while u is not queued. Finishing u withdraws the request.
func (u *transaction) askForJointTurn() {
	if time.Since(u.firstConflict) >= rivals.StarvingAfter {
		u.updater.requester.AskForJoint(u, u.ids)
	}
}

// letSmallerPass reorders the transactions that are queued at o, or at the owners that wait for o. Those with at least size
// records move behind the smaller ones. The large ones keep their order among themselves, and so do the small ones.
func (o *owner) letSmallerPass(size int) {
	o.updater.mu.Lock()
	defer o.updater.mu.Unlock()
	owners := reachable(o, func(o *owner) map[*owner]struct{} { return o.successors })
	isLarge := func(u *transaction) bool { return u.queued && len(u.ids) >= size }
	var large []*transaction
	hasSmaller := false
	for _, waiting := range owners {
		for _, u := range waiting.queue {
			if isLarge(u) {
				large = append(large, u)
			} else if u.queued {
				hasSmaller = true
			}
		}
	}
	if !hasSmaller {
		return
	}
	for _, waiting := range owners {
		waiting.queue = slices.DeleteFunc(waiting.queue, isLarge)
	}
	slices.SortFunc(large, func(a, b *transaction) int { return cmp.Compare(a.sequence, b.sequence) })
	for _, u := range large {
		u.admitted = u.limitBegan() // Its time limit continues under the new owner.
		o.updater.enqueue(u)
	}
}

// wouldEndanger reports whether u keeps losing, and would make the smaller transaction at the head of the group lose too.
func (u *transaction) wouldEndanger(g *group) bool {
	return u.keepsLosing() && len(g.results) > 0 && len(g.results[0].u.ids) < len(u.ids)
}

// jointTurnLeft returns how long it is still the turn of another store's transaction on any of the ids, or 0.
func (up *updater) jointTurnLeft(ids []string) time.Duration {
	now := time.Now()
	left := now.Truncate(turnPeriod).Add(turnPause).Sub(now)
	if left <= 0 || !up.turnRequests.hasJoint(ids, now) {
		return 0
	}
	return left
}

// pauseForJointTurn precedes a group. A pause after its commit, as on a busy record, would not keep all the records of
// the rival unchanged at once.
func (o *owner) pauseForJointTurn(ids []string) {
	if left := o.updater.jointTurnLeft(ids); left > 0 && !o.hasLoser() {
		o.pause(left)
	}
}

func (o *owner) hasLoser() bool {
	o.updater.mu.Lock()
	defer o.updater.mu.Unlock()
	return slices.ContainsFunc(o.queue, func(u *transaction) bool { return u.queued && u.keepsLosing() })
}
