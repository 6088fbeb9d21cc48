package actor

import (
	"cmp"
	"errors"
	"slices"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
)

// A group is full at maxGroup updates, or when what it would send reaches maxGroupBytes. maxStateBytes bounds the states
// that it keeps in memory, one for each change, and maxGroupIDs the executions that are loaded for it.
const (
	maxGroup      = 1000
	maxGroupBytes = 1 << 20
	maxStateBytes = 64 << 20
	maxGroupIDs   = 2 * maxGroup
)

// group is a series of updates that are stored together.
type group struct {
	results    []updateResult
	changers   int            // how many of the updates have made changes
	changes    []*store.Write // in the order in which they were made
	records    []*record      // those that the updates have read, in the order of their first use
	pending    map[*record]pendingRecord
	absentKeys []keys.Key // those that the updates have found without a holder
	// events holds each ProcessedEvent that a function has set. It is true if the group records that event.
	events map[event]bool

	blocked *transaction // the queued update that has met an expired record, and so has ended the group

	hasRefusedEvent bool // an event's function has failed, so the commit will not show whether it is a repeat
	consumes        bool // a change handles a timer or an inbox event, and fails if that is gone
	hasSessionSQL   bool
	isClosed        bool // no further change fits

	sentBytes, stateBytes int

	requests  groupRequests
	committed []store.Committed // the result of each change, once the commit has succeeded
}

// pendingRecord is a record as the updates of a group have left it.
type pendingRecord struct {
	state         *store.Execution // nil if it does not exist
	isChanged     bool
	isRemoved     bool
	touchesInputs bool // a change has scheduled, cancelled or handled a timer, or has handled an inbox event
}

// event is the ProcessedEvent of one execution.
type event struct{ id, name string }

// updateResult is the result of calling one update's function.
type updateResult struct {
	u          *transaction
	err        error // set if the function failed, or if that of Transact skipped
	hasChanges bool
	isSkip     bool // the update has no result, although it has a change
	ownChange  int  // the index of the group's change that gives the update its result
}

// buildGroup forms the next group. It calls the queued functions in order, each on the states that the previous ones left.
func (o *owner) buildGroup() {
	g := &group{pending: make(map[*record]pendingRecord)}
	o.group = g
	lastMember := o.lastMember
	o.lastMember = 0
	for len(g.results) < o.groupLimit && !g.isFull() {
		u := o.next(cmp.Or(lastMember, o.lastAdmitted()))
		if u == nil {
			return
		}
		if !o.hasLoaded(u) || u.wouldEndanger(g) {
			o.requeue([]*transaction{u})
			return
		}
		tx := newTx(o, u)
		err := tx.run()
		switch {
		case len(tx.missing)+len(tx.missingKeys) > 0:
			u.keys = append(u.keys, tx.missingKeys...)
			o.updater.readmit(u, tx.nextIDs())
		case tx.hasMetExpired:
			g.blocked = u
			o.requeue([]*transaction{u})
			return
		case err == nil && !g.admits(tx):
			o.requeue([]*transaction{u})
			return
		default:
			g.add(tx, err)
		}
	}
}

func (g *group) isFull() bool {
	return g.isClosed || g.sentBytes >= maxGroupBytes || g.stateBytes >= maxStateBytes
}

// newest returns the last update of a group that is not empty.
func (g *group) newest() *transaction { return g.results[len(g.results)-1].u }

func (g *group) failAll(err error) {
	for _, r := range g.results {
		r.u.finish(store.Committed{}, err)
	}
}

// admits reports whether the changes of tx can be stored together with those of the group.
func (g *group) admits(tx *Tx) bool {
	for _, c := range tx.changes {
		earlier := g.pending[c.record]
		// The group may have changed that timer or event. Only a separate commit can tell whether it still exists.
		if earlier.isRemoved || c.consumes && earlier.touchesInputs {
			return false
		}
		// The application's SQL may wait for a lock, which must not hold up earlier changes of other records.
		hasOtherRecords := len(g.records) > 1 || len(tx.views) > 1
		if c.needsOwnTransaction && (g.hasSessionSQL || g.changers > 0 && hasOtherRecords) {
			return false
		}
	}
	return true
}

// add adds a run of a function that has ended with err. What it has read counts even if it has failed.
func (g *group) add(tx *Tx, err error) {
	result := updateResult{u: tx.u, err: err, hasChanges: err == nil && len(tx.changes) > 0}
	if result.hasChanges {
		own := slices.IndexFunc(tx.changes, func(c change) bool { return !c.isSuperseded })
		result.ownChange, result.isSkip = len(g.changes)+own, tx.changes[own].isSkip
	}
	g.results = append(g.results, result)
	g.absentKeys = append(g.absentKeys, tx.absentKeys...)
	for _, v := range tx.views {
		if _, isRead := g.pending[v.record]; !isRead {
			g.records = append(g.records, v.record)
			g.pending[v.record] = pendingRecord{state: v.record.stored}
		}
	}
	if len(tx.events) > 0 && g.events == nil {
		g.events = make(map[event]bool)
	}
	for e, isStored := range tx.events {
		g.events[e] = g.events[e] || isStored && result.hasChanges
		g.hasRefusedEvent = g.hasRefusedEvent || !g.events[e]
	}
	if !result.hasChanges {
		return
	}
	g.changers++
	for _, c := range tx.changes {
		g.addChange(c)
	}
}

func (g *group) addChange(c change) {
	p := g.pending[c.record]
	// Only the last state is stored, so a further change without side effects does not make the write larger.
	if c.hasSideEffects || !p.isChanged && len(g.changes) > 0 {
		g.sentBytes += c.write.Size()
	}
	g.stateBytes += c.write.Size()
	g.changes = append(g.changes, c.write)
	g.pending[c.record] = pendingRecord{
		state:         c.state,
		isChanged:     p.isChanged || !c.isSuperseded,
		isRemoved:     c.state == nil,
		touchesInputs: p.touchesInputs || c.touchesInputs,
	}
	g.consumes = g.consumes || c.consumes
	g.hasSessionSQL = g.hasSessionSQL || c.hasSessionSQL
	g.isClosed = g.isClosed || c.isLast
}

// finish resolves an update with the result of its change, or with its own error.
func (g *group) finish(r updateResult) {
	switch {
	case r.isSkip, errors.Is(r.err, store.ErrSkip):
		r.u.finish(store.Committed{}, nil)
	case r.hasChanges:
		r.u.finish(g.committed[r.ownChange], nil)
	default:
		r.u.finish(store.Committed{}, r.err)
	}
}

// errorFor returns the error of the group's commit for one of its updates. If the outcome is unknown, settling it must
// give that update's own state too.
func (g *group) errorFor(r updateResult, err error) error {
	unknown, isUnknown := errors.AsType[*store.UnknownError](err)
	if !isUnknown || len(g.changes) == 1 {
		return err
	}
	own := *unknown
	*hidden.Of(&own) = g.changes[r.ownChange].Next()
	return &own
}
