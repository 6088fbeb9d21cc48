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
// transact_order.go explains which owner gets an update, and transact_turns.go how other processes get their turn.
//
// A function that changes nothing may have seen a state that is older than its call. Its result counts only if the state
// was read after that call, or if the group's commit succeeds, which proves that the state was current.

// owner runs the updates of some executions. Its goroutine ends when the queue is empty.
type owner struct {
	updater *updater
	backoff *backoff.ExponentialBackOff // the delay after a conflict

	// guarded by updater.mu
	ids                  []string // fixed once it is closed
	isOpen               bool
	waitsFor, successors map[*owner]struct{}
	clock                updateClock
	queue                []*transaction
	admitted             int       // how many updates have been admitted, which is also the number of the last one
	pauseEnds            time.Time // when the latest pause for rivals ends
	pauseTimer           *time.Timer

	records    map[string]*record  // what the next group builds on, or nil if that must be loaded
	holders    map[keys.Key]holder // from the same snapshot as records
	asOf       int                 // the number of the last update admitted before all records were known to be current
	isRecorded map[event]bool      // what checkEvents has found out about these records
	group      *group
	calling    *transaction // the update whose function is running
	reusedTx   Tx

	hasLoadedBefore bool
	loadTook        time.Duration
	isTentative     bool // nothing has shown that records were ever current: see transact_tentative.go

	// groupLimit halves when a group fails for which some of its updates are not to blame, and doubles after a success.
	groupLimit int
	// lastMember is the number of the last update that may join the next group, or 0 for no such limit.
	lastMember int
	// expectsRepeats makes a group check its events before its commit, which the repeats would only fail.
	expectsRepeats bool

	streaks    []streakOf
	backlogEnd int // the number of the last update admitted before the latest conflict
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

// run commits the queued updates, one group at a time, until the owner retires.
func (o *owner) run() {
	defer o.restartAfterGoexit()
	for first := o.continueOrRetire(); first != nil; first = o.continueOrRetire() {
		ids, upTo := o.nextIDs()
		o.resumeStreaks(ids)
		if !o.hasLoaded(first) && !o.load(ids, upTo) {
			continue
		}
		o.buildGroup()
		switch g := o.group; {
		case g.blocked != nil && len(g.results) == 0:
			o.deleteExpired(g.blocked)
		case (g.hasRefusedEvent || o.expectsRepeats) && !o.checkEvents():
		case len(g.changes) > 0:
			o.commit()
			o.suspendStreaks()
		default:
			o.finishUnchanged()
		}
	}
}

func (o *owner) hasLoaded(u *transaction) bool {
	return o.records != nil && !slices.ContainsFunc(u.ids, func(id string) bool { return o.records[id] == nil }) && !slices.ContainsFunc(u.keys, o.lacksKey)
}

// forget makes the next group load its executions.
func (o *owner) forget() { o.records, o.holders, o.isRecorded = nil, nil, nil }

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
			o.finish(r, nil)
		}
	}
	o.group.results = stale
	if len(stale) > 0 {
		o.forget()
		o.retryGroup(nil)
	}
}

// commit sends the group's changes, and then finishes each of its updates or queues it again.
func (o *owner) commit() {
	g := o.group
	asOf := o.lastAdmitted()
	results, err := o.send(g)
	o.updater.habit.note(true /* hasCommitted */)
	isGone := errors.Is(err, store.ErrGone)
	hasWonSwap := len(g.records) == 1 && errors.Is(err, store.ErrTaken) // A key is checked only when its row changes.
	if err == nil || isGone || hasWonSwap {
		o.confirm(asOf)
	}
	// Among several changes or executions, the error does not show what is gone.
	isGoneUnclear := isGone && len(g.changes)+len(g.records) > 2
	switch {
	case err == nil:
		o.finishCommitted(results)
	case isGoneUnclear && !o.checkEvents():
	case isGoneUnclear && !g.consumes: // Nothing can be gone, so an absent execution has existed for a moment.
		o.retryAfterConflict(store.ErrConflict)
	case errors.Is(err, store.ErrTaken) && !o.checkEvents(): // A repeat is reported as that, whatever its change.
	case isConflict(err):
		o.retryAfterConflict(err)
	case o.isTentative && mayBeCausedByChange(err):
		o.forget()
		o.retryGroup(nil)
	case g.changers > 1 && mayBeCausedByChange(err):
		// Either one update is at fault, or the group is too large.
		o.groupLimit = len(g.results) / 2
		o.retryGroup(nil)
	default:
		o.failChanges(err)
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

func (o *owner) finishCommitted(results []store.Committed) {
	g := o.group
	for r, p := range g.pending {
		r.stored = p.state
	}
	o.holders, o.isRecorded = nil, nil
	o.groupLimit = min(2*o.groupLimit, maxGroup)
	o.backoff.Reset()
	for _, r := range g.results { // Those without changes count too, because they saw the current state.
		o.finish(r, results)
	}
	o.pauseForRivals()
}

func (o *owner) retryAfterConflict(err error) {
	g := o.group
	now := time.Now()
	for i := range o.streaks {
		o.streaks[i].lost(now)
	}
	// A conflict names the first execution that has changed. If the oldest update does not need that one, it would have
	// won alone. A large group could otherwise lose forever beside other writers.
	if conflict, ok := errors.AsType[*store.ConflictError](err); ok && !slices.Contains(g.results[0].u.ids, conflict.ID) {
		o.groupLimit = max(1, len(g.results)/2)
	}
	o.backlogEnd = o.lastAdmitted()
	o.forget()
	o.retryGroup(err)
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

// isConflict reports whether another writer has changed an execution.
func isConflict(err error) bool {
	return errors.Is(err, store.ErrConflict) && !errors.Is(err, store.ErrGone)
}

// mayBeCausedByChange reports whether a commit was certainly not applied, and its content may be the reason.
func mayBeCausedByChange(err error) bool {
	return !isRetryable(err) && !errors.Is(err, store.ErrClosed) && !errors.Is(err, store.ErrRolledBack)
}
