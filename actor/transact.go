package actor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
)

// maxTransactionIDs is how many records a transaction may ask for.
const maxTransactionIDs = 100

// transactOp names the only update whose Tx the application sees.
const transactOp = "transact"

// Transact calls fn, and stores all of its changes or none, as if fn ran alone at one instant. That also covers the
// records that fn has only read, or found absent. fn reaches records through [Records.In]. They may have different
// definitions, and the timers, messages, jobs and SQL of their commits are part of the transaction.
//
// fn may run several times, always on one consistent state, and only its last run counts. The first call for a record
// that is not loaded returns an error. That run is discarded, whatever fn returns, and the next run has the record. To
// save those round trips, name the ids in prefetch. Choose the id of a new record before you call Transact, because a
// function that makes a new id in each run never finishes loading.
//
// An error of fn discards all changes, and fails the future. [store.ErrSkip] discards them without an error, including
// their processed events. If a change sets a [store.Commit.ProcessedEvent] that its record has already processed, the
// transaction fails with [store.ErrGone]. Several changes of one transaction may set the same event.
//
// A transaction can ask for 100 ids, and its changes together must fit [store.Limits.MaxCommit]. Beyond that it fails
// with [store.ErrTooLarge]. It cannot list records, and reads that bypass tx are not checked. If its ids depend on a record
// that others keep changing, such as a counter, each change costs it another load.
//
// Transactions that share a record run one at a time, and those that are queued together are stored in one commit. A
// transaction follows the writes that this store has already accepted for its records. Later transactions follow it only
// if prefetch names all its records.
//
// A transaction of several records may keep losing to other processes. After three conflicts, updates and transactions
// with fewer records overtake it, and it asks the other processes for a turn. In other respects, the rules and errors of
// [Store.Update] apply.
func (s *Store) Transact(ctx context.Context, fn func(tx *Tx) error, prefetch ...string) *DoneFuture {
	ids := make([]string, 0, min(len(prefetch), maxTransactionIDs))
	var invalid error
	for _, id := range prefetch {
		if slices.Contains(ids, id) {
			continue
		}
		if len(ids) == maxTransactionIDs {
			invalid = tooManyIDs()
			break
		}
		ids = append(ids, id)
	}
	return withoutResult(s.submitUpdate(ctx, transactOp, fn, ids, invalid))
}

func withoutResult(f *UpdateFuture) *DoneFuture {
	return convertFuture(f, func(store.Committed) (struct{}, error) { return struct{}{}, nil })
}

func tooManyIDs() error {
	const reason = "asks for more than %d ids or keys; if its function makes new ids, make them before the call of Transact"
	return &store.InvalidError{Field: "transaction", Reason: fmt.Sprintf(reason, maxTransactionIDs), TooLarge: true}
}

// Tx is one run of the function of [Store.Transact]. Pass it to [Records.In]. It is valid only until that function
// returns, and is not safe for concurrent use.
type Tx struct {
	owner *owner // nil once the run has ended
	u     *transaction

	views   []*view  // the records that it has read
	changes []change // in the order in which they were made
	// events holds each ProcessedEvent that it has set. It is true unless that change has failed.
	events map[event]bool
	size   int // of what its commit would store

	now           time.Time // by the database's clock; zero until the run meets an expiry
	hasMetExpired bool      // the run is discarded: see records_expiry.go

	absentKeys  []keys.Key // those that it has found without a holder
	missingKeys []keys.Key // those that it has asked for, and that are not loaded
	missing     []string   // the ids that it has asked for, and that are not loaded
	err         error      // fails the transaction, whatever its function returns

	// Most runs change one record, and need no further allocation for that.
	firstView   view
	viewsRoom   [1]*view
	changesRoom [1]change
}

func newTx(o *owner, u *transaction) *Tx {
	tx := &o.reusedTx
	if u.name == transactOp { // Its function might keep the Tx, which must then stay invalid.
		tx = new(Tx)
	}
	*tx = Tx{owner: o, u: u}
	tx.views, tx.changes = tx.viewsRoom[:0], tx.changesRoom[:0]
	return tx
}

// view is a record as a run sees it.
type view struct {
	record *record
	found  *store.Execution // when the run first read it; nil if it did not exist
	state  *store.Execution // with the run's changes

	isChanging, isRemoved, hasTrace bool
}

// change is one commit of a run, with the facts that decide which changes can be stored together.
type change struct {
	record *record
	write  *store.Write
	state  *store.Execution // nil for a removal

	hasSideEffects, consumes, touchesInputs bool
	hasSessionSQL, needsOwnTransaction      bool
	isLast                                  bool // of its group
	isSkip                                  bool // it only handles the event or the timers of a function that has skipped
	isSuperseded                            bool // a later change of the run has replaced its state, which is gone
}

var errNotLoaded = errors.New("the record is not loaded yet, so the transaction's function will run again")

// read returns the run's view of a record.
func (tx *Tx) read(id string) (*view, error) {
	if tx.err != nil {
		return nil, tx.err
	}
	for _, v := range tx.views {
		if v.record.id == id {
			return v, nil
		}
	}
	if !slices.Contains(tx.u.ids, id) {
		return nil, tx.askFor(id)
	}
	o := tx.owner
	r := o.records[id]
	if r.err != nil {
		return nil, tx.fail(r.err)
	}
	v := &tx.firstView
	if len(tx.views) > 0 {
		v = new(view)
	}
	v.record, v.found = r, r.stored
	if p, isRead := o.group.pending[r]; isRead {
		v.found = p.state
	}
	v.state = v.found
	if hasExpired, err := tx.hasExpired(v.state); err != nil {
		return nil, err
	} else if hasExpired {
		tx.hasMetExpired = true
		return nil, errNotLoaded
	}
	tx.views = append(tx.views, v)
	return v, nil
}

// askFor notes a record that the next run needs, and returns the error for this run.
func (tx *Tx) askFor(id string) error {
	if _, err := tx.owner.updater.core.st.PrepareLoad(id); err != nil {
		return err
	}
	if slices.Contains(tx.missing, id) {
		return errNotLoaded
	}
	hasRoom := len(tx.u.ids)+len(tx.missing) < maxTransactionIDs
	canMakeRoom := len(tx.views)+len(tx.missing) < maxTransactionIDs && tx.hasSeenChanges()
	if !hasRoom && !canMakeRoom {
		return tx.fail(tooManyIDs())
	}
	tx.missing = append(tx.missing, id)
	return errNotLoaded
}

// hasSeenChanges reports whether a record has changed since the previous run read it. That explains why this run asks for
// other ids.
func (tx *Tx) hasSeenChanges() bool {
	for _, before := range tx.u.lastRead {
		for _, v := range tx.views {
			if v.record.id == before.record.id && versionOf(v.found) != versionOf(before.found) {
				return true
			}
		}
	}
	return false
}

func versionOf(e *store.Execution) int64 {
	if e == nil {
		return 0
	}
	return e.Version
}

// nextIDs returns the ids to load for the next run. Those that this run has not asked for stay as long as there is room,
// because a function may ask in another order each time.
func (tx *Tx) nextIDs() []string {
	tx.u.lastRead = tx.views
	if len(tx.u.ids)+len(tx.missing) <= maxTransactionIDs {
		return slices.Concat(tx.u.ids, tx.missing)
	}
	ids := tx.missing
	for _, v := range tx.views {
		ids = append(ids, v.record.id)
	}
	return ids[:min(len(ids), maxTransactionIDs)]
}

// fail makes the transaction fail with err, even if its function ignores that.
func (tx *Tx) fail(err error) error {
	tx.err = err
	return err
}

func (tx *Tx) refuse(id, reason string) error {
	return tx.fail(&store.InvalidError{Field: fmt.Sprintf("record %q", id), Reason: reason})
}

// readToChange is read for a call that changes or removes the record.
func (tx *Tx) readToChange(id string, creates bool) (*view, error) {
	v, err := tx.read(id)
	switch {
	case err != nil:
		return nil, err
	case v.isChanging:
		return nil, tx.refuse(id, "is changed again by the function that changes it")
	case v.state == nil && !creates:
		return nil, &store.NotFoundError{ID: id}
	case v.isRemoved:
		return nil, tx.refuse(id, "cannot be created by the transaction that has removed it")
	}
	return v, nil
}

// change lets fn modify a copy of base, which is the state of the view or a new execution. The commit is encoded at once,
// so that an invalid one does not fail its group.
//
// If fn skips, its event and timers are still handled, by a commit of base. They thus share the check of the version.
func (tx *Tx) change(v *view, base *store.Execution, fn func(*store.Commit) error) error {
	c := &store.Commit{Execution: base.Clone()}
	err := v.call(fn, c)
	isSkip := errors.Is(err, store.ErrSkip)
	handlesInput := c.ProcessedEvent != "" || len(c.Fires) > 0
	if isSkip && (!handlesInput || v.state == nil) { // Creating a record for its event would bring back one that has expired.
		return nil
	}
	if isSkip {
		c, err = &store.Commit{Execution: base, ProcessedEvent: c.ProcessedEvent, Fires: c.Fires}, nil
	}
	e := event{base.ID, c.ProcessedEvent}
	if eventErr := tx.noteEvent(v, c); eventErr != nil {
		return eventErr
	}
	if err != nil {
		return err
	}
	if c.Trace != nil && v.hasTrace {
		return tx.refuse(base.ID, "can get only one trace step in a transaction")
	}
	w, err := tx.prepare(c)
	if err != nil {
		return err
	}
	if c.Execution.ID != base.ID || c.Execution.Version != base.Version {
		return &store.InvalidError{Field: "Execution", Reason: "must keep its ID and Version in the function passed to Update"}
	}
	if e.name != "" {
		tx.events[e] = true
	}
	ch := tx.describe(v, c, w)
	ch.isSkip = isSkip
	tx.supersede(v, &ch)
	v.state, v.hasTrace = ch.state, v.hasTrace || c.Trace != nil
	if tx.u.name == transactOp {
		v.state = v.state.Clone() // The function may keep a Record of a state that is then superseded.
	}
	if err := tx.add(ch); err != nil {
		return err
	}
	if hasExpired, err := tx.hasExpired(v.state); err != nil || !hasExpired {
		return err
	}
	return tx.remove(v)
}

// supersede frees the state of the transaction's previous change to v's record, which next is about to replace. It also
// drops the previous change, unless the commit still needs that change's side effects or its check of the version.
func (tx *Tx) supersede(v *view, next *change) {
	if hasPreviousChange := v.state != v.found; !hasPreviousChange {
		return
	}
	i := len(tx.changes) - 1
	for tx.changes[i].record != v.record {
		i--
	}
	previous := &tx.changes[i]
	freedBytes, hasSideEffects := hidden.Of(tx.owner.updater.core.st).Joints().Supersede(previous.write)
	tx.size -= freedBytes
	previous.isSuperseded = true
	checksVersion := previous.write.Ref().Base == versionOf(v.found) // Only the record's first change does.
	if checksVersion || hasSideEffects {
		return
	}
	next.isLast = next.isLast || previous.isLast // If the dropped change would have closed the group, next does.
	tx.changes = slices.Delete(tx.changes, i, i+1)
}

// add appends a change, and fails the transaction if that makes it too large.
func (tx *Tx) add(ch change) error {
	tx.changes = append(tx.changes, ch)
	tx.size += ch.write.Size()
	if len(tx.changes) == 1 {
		return nil // PrepareCommit has checked it.
	}
	if err := hidden.Of(tx.owner.updater.core.st).Joints().CheckSize(tx.size); err != nil {
		return tx.fail(err)
	}
	return nil
}

func (v *view) call(fn func(*store.Commit) error, c *store.Commit) error {
	v.isChanging = true
	defer func() { v.isChanging = false }()
	return fn(c)
}

// noteEvent notes the ProcessedEvent of a change, and fails the transaction if that is known to be a repeat.
func (tx *Tx) noteEvent(v *view, c *store.Commit) error {
	if c.ProcessedEvent == "" {
		return nil
	}
	o, e := tx.owner, event{v.record.id, c.ProcessedEvent}
	if _, err := o.updater.core.st.PrepareIsProcessed(e.id, e.name); err != nil {
		return err
	}
	if v.state != nil && (o.isRecorded[e] || o.group.events[e]) {
		return tx.fail(fmt.Errorf("execution %q: %w: the event %q is %w", e.id, store.ErrConflict, e.name, store.ErrGone))
	}
	if tx.events == nil {
		tx.events = make(map[event]bool, 1)
	}
	if tx.events[e] {
		c.ProcessedEvent = "" // An earlier change of this run records it, as in a transfer to oneself.
	} else {
		tx.events[e] = false
	}
	return nil
}

func (tx *Tx) prepare(c *store.Commit) (*store.Write, error) {
	hidden.Of(c).ReloadsAfterConflict = true
	hidden.Of(c).FirstVersion = plan.FirstVersion() // Only typed calls create.
	return tx.owner.updater.core.st.PrepareCommit(c)
}

func (tx *Tx) describe(v *view, c *store.Commit, w *store.Write) change {
	st := hidden.Of(tx.owner.updater.core.st)
	hasSessionSQL, needsOwnTransaction := st.Exclusive(c)
	ch := change{record: v.record, write: w, state: st.Joints().Advance(w), hasSessionSQL: hasSessionSQL, needsOwnTransaction: needsOwnTransaction}
	ch.hasSideEffects = len(c.Emits)+len(c.Timers)+len(c.Spawns)+len(c.Sends)+len(c.Children)+len(c.Replies) > 0
	ch.consumes = len(c.Fires)+len(c.Takes) > 0
	ch.touchesInputs = ch.consumes || len(c.Timers) > 0
	ch.isLast = c.Trace != nil || hidden.Of(c).EarlierJob != nil || needsOwnTransaction // A commit has room for only one of each.
	ch.isLast = ch.isLast || tx.changesUniqueField(v.state, ch.state)
	return ch
}

// remove deletes the execution of a view. The deletion follows a commit, whose conditions it thus shares.
func (tx *Tx) remove(v *view) error {
	w, err := tx.prepare(removalOf(v.state))
	if err != nil {
		return err
	}
	tx.changes = append(tx.changes, change{record: v.record, write: w, isLast: tx.changesUniqueField(v.state, nil)})
	v.state, v.isRemoved = nil, true
	return nil
}

// removalOf returns the commit that precedes the deletion of e.
func removalOf(e *store.Execution) *store.Commit {
	c := &store.Commit{Execution: e.Clone()}
	c.Execution.Context = store.Object{}
	return c
}
