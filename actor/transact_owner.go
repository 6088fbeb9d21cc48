package actor

import (
	"errors"
	"slices"
	"time"

	"github.com/cenkalti/backoff/v4"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/internal/sql/rivals"
	"github.com/quorate/quorate/store"
)

// Concurrent updates that share an execution would conflict with each other, so one goroutine, the owner, runs them all.
// It loads their executions from one snapshot, and calls each queued function on the states that the previous ones have
// left. A function that fails changes nothing. The changes of such a group are sent as one joint write, which also checks
// the executions that were only read. It raises a version by the number of its changes, so that no two states have the
// same version. The next group builds on that write without another load.
//
// transact_order.go explains which owner gets an update, transact_next_step.go what becomes of a group, and
// transact_turns.go how other processes get their turn.
//
// A function that changes nothing may have seen a state that is older than its call. Its result counts only if the state
// was read after that call, or if the group's commit succeeds, which proves that the state was current.

// owner runs the updates of some executions. Its goroutine ends when the queue is empty.
type owner struct {
	updater *updater
	backoff *backoff.ExponentialBackOff // the delay after a conflict

	// guarded by updater.mu
	place
	clock    updateClock
	queue    []*transaction
	admitted int // how many updates have been admitted, which is also the number of the last one

	snapshot
	hasLoadedBefore bool
	group           *group
	reusedTx        Tx
	call            call
	turns           turns

	// groupLimit halves when a group fails for which some of its updates are not to blame, and doubles after a success.
	groupLimit int
	// lastMember is the number of the last update that may join the next group, or 0 for no such limit.
	lastMember int
	// expectsRepeats makes a group check its events before its commit, which the repeats would only fail.
	expectsRepeats bool
}

// snapshot is what the next group builds on. The zero value must be loaded first.
type snapshot struct {
	records    map[string]*record
	holders    map[keys.Key]holder
	isRecorded map[event]bool // what checkEvents has found out about these records

	asOf        int  // the number of the last update admitted before all records were known to be current
	isTentative bool // nothing has shown that the records were ever current: see transact_tentative.go
	loadTook    time.Duration
}

// record is an execution as its owner has last read or committed it.
type record struct {
	id     string
	stored *store.Execution // nil if it does not exist
	err    error            // why it cannot be loaded
}

func newOwner(up *updater) *owner {
	o := &owner{updater: up, backoff: retry.Pauses(), groupLimit: maxGroup}
	o.backoff.MaxInterval = rivals.RetryDelay
	return o
}

// start starts the owner's goroutine. Close waits for it, unless it abandons the owner: see transact_blocked.go.
func (o *owner) start() {
	o.updater.owners.Add(1)
	go o.run()
}

// run commits the queued updates, one group at a time, until the owner retires.
func (o *owner) run() {
	defer o.restartAfterGoexit()
	for first := o.continueOrRetire(); first != nil; first = o.continueOrRetire() {
		ids, upTo := o.nextIDs()
		o.resumeStreaks(ids)
		o.pauseForJointTurn(ids)
		if !o.hasLoaded(first) {
			if err := o.load(ids, upTo); err != nil {
				continue
			}
		}
		o.buildGroup()
		o.settleGroup()
	}
	o.updater.owners.Done()
}

// settleGroup takes steps until each update of the group is finished or queued again.
func (o *owner) settleGroup() {
	g := o.group
	step := nextStep(o.facts())
	for step == checkEvents || step == sendCommit {
		if step == checkEvents {
			o.checkEvents()
		} else {
			o.commit()
		}
		step = nextStep(o.facts())
	}
	switch step {
	case deleteExpired:
		o.deleteExpired(g.blocked)
	case finishUnchanged:
		o.finishUnchanged()
	case finishCommitted:
		o.finishCommitted()
	case failAll:
		g.failAll(g.requests.checkErr)
	case failChanges:
		o.failChanges(g.requests.commitErr)
	case rerunWithRepeats:
		o.lastMember = g.newest().number // Admit no later updates to the group, because their events are unchecked.
		o.retryGroup(nil)
	case rerunAfterConflict:
		o.retryAfterConflict(g.requests.commitErr)
	case rerunAfterProof:
		o.forget()
		o.retryGroup(nil)
	case rerunInSmallerGroup:
		o.groupLimit = len(g.results) / 2
		o.retryGroup(nil)
	}
	if g.requests.isSent {
		o.suspendStreaks()
	}
}

func (o *owner) facts() groupFacts {
	g := o.group
	return groupFacts{
		isBlocked:          g.blocked != nil && len(g.results) == 0,
		isTentative:        o.isTentative,
		changers:           g.changers,
		changes:            len(g.changes),
		records:            len(g.records),
		consumes:           g.consumes,
		hasUncheckedEvents: o.hasUncheckedEvents(),
		hasRefusedEvent:    g.hasRefusedEvent,
		expectsRepeats:     o.expectsRepeats,
		requests:           g.requests,
	}
}

func (o *owner) hasLoaded(u *transaction) bool {
	return o.records != nil && !slices.ContainsFunc(u.ids, func(id string) bool { return o.records[id] == nil }) && !slices.ContainsFunc(u.keys, o.lacksKey)
}

// forget makes the next group load its executions.
func (o *owner) forget() { o.snapshot = snapshot{} }

// finishUnchanged finishes a group without changes. Updates that were admitted after the records were read may have
// missed another writer's commit, so they run again.
func (o *owner) finishUnchanged() {
	switch {
	case len(o.group.results) == 0:
	case o.isTentative:
		o.updater.habit.noteWaste(o.loadTook)
	default:
		o.updater.habit.note(false /* hasCommitted */)
	}
	stale := o.group.results[:0]
	for _, r := range o.group.results {
		if r.u.number > o.asOf {
			stale = append(stale, r)
		} else {
			o.group.finish(r)
		}
	}
	o.group.results = stale
	if len(stale) > 0 {
		o.forget()
		o.retryGroup(nil)
	}
}

// commit sends the group's changes, and notes the outcome.
func (o *owner) commit() {
	g := o.group
	asOf := o.lastAdmitted()
	g.committed, g.requests.commitErr = o.send(g)
	g.requests.isSent = true
	o.updater.habit.note(true /* hasCommitted */)
	if provesRecordsCurrent(g.requests.commitErr, len(g.records)) {
		o.confirm(asOf)
	}
}

// confirm follows a commit that has found the group's records unchanged. asOf is from before it was sent.
func (o *owner) confirm(asOf int) {
	if len(o.group.records) == len(o.records) {
		o.asOf, o.isTentative = asOf, false
	} else {
		o.asOf = 0 // The other records may never have been current together with the new states.
	}
}

func (o *owner) finishCommitted() {
	g := o.group
	for r, p := range g.pending {
		r.stored = p.state
	}
	o.holders, o.isRecorded = nil, nil
	o.groupLimit = min(2*o.groupLimit, maxGroup)
	o.backoff.Reset()
	for _, r := range g.results { // Those without changes count too, because they saw the current state.
		g.finish(r)
	}
	o.pauseForRivals()
}

func (o *owner) retryAfterConflict(err error) {
	g := o.group
	if !isConflict(err) {
		err = store.ErrConflict // The updates must not fail with ErrGone at their time limit.
	}
	o.turns.lost(o.lastAdmitted())
	// A conflict names the first execution that has changed. If the oldest update does not need that one, it would have
	// won alone. A large group could otherwise lose forever beside other writers.
	if conflict, ok := errors.AsType[*store.ConflictError](err); ok && !slices.Contains(g.results[0].u.ids, conflict.ID) {
		o.groupLimit = max(1, len(g.results)/2)
	}
	o.forget()
	loser := g.countLoss()
	if loser != nil {
		loser.askForJointTurn()
	}
	o.retryGroup(err)
	if loser != nil && o.updater.jointTurnLeft(loser.ids) == 0 {
		o.letSmallerPass(len(loser.ids))
	}
	retry.Sleep(o.updater.ctx, o.backoff.NextBackOff())
}

// failChanges fails the updates that have made changes. The others run again, because they may have seen those changes.
func (o *owner) failChanges(err error) {
	g := o.group
	unchanged := g.results[:0]
	for _, r := range g.results {
		if r.hasChanges {
			r.u.finish(store.Committed{}, g.errorFor(r, err))
		} else {
			unchanged = append(unchanged, r)
		}
	}
	g.results = unchanged
	o.forget()
	o.retryGroup(nil)
}
