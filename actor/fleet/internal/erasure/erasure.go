// Package erasure removes executions in any phase, with their descendants and all their data.
//
// It works in passes, until a pass finds nothing. A pass scans for candidates, and then removes each execution together
// with its events, parents first. A running handler can store nothing after that, since its commit needs the execution
// or the event. The next pass finds whatever was stored or sent since the scan.
//
// Each descendant is noted in the database before its parent is removed. The note stays until a later pass has found
// nothing. If a call is interrupted, the next call uses the notes to find the rest of the tree.
package erasure

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/report/auditlog"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Target selects what to erase: one id, or all ids with a prefix.
type Target struct {
	Text   string
	Prefix bool
}

// Check returns an error if the target can match no execution of the application, or would match all of them.
func (t Target) Check() error {
	if !t.Prefix {
		return cmp.Or(names.Check("id", t.Text, names.Longest), process.ErrIfOwn(t.Text))
	}
	if err := names.Check("prefix", t.Text, names.Longest); err != nil || names.PrefixEnd(t.Text) != "" {
		return err
	}
	return &store.InvalidError{Field: "prefix", Reason: "consists only of the highest Unicode character, so it defines no range of ids"}
}

// String formats the target as arguments of the CLI.
func (t Target) String() string {
	if t.Prefix {
		return fmt.Sprintf("-prefix %q", t.Text)
	}
	return fmt.Sprintf("%q", t.Text)
}

func (t Target) covers(id string) bool {
	if id == record.SettingsID {
		return false
	}
	return id == t.Text || t.Prefix && strings.HasPrefix(id, t.Text)
}

// end returns the exclusive upper bound of the ids that the target covers.
func (t Target) end() string {
	if t.Prefix {
		return names.PrefixEnd(t.Text)
	}
	return t.Text + "\x01"
}

// key returns the key of the target's notes in quorate_erasing.
func (t Target) key() string {
	if t.Prefix {
		return "prefix " + t.Text
	}
	return "id " + t.Text
}

const (
	// timeShare is the fraction of the database's time that an erasure may use.
	timeShare = 0.2
	// maxPasses bounds the passes while new events or executions keep arriving.
	maxPasses = 10
)

var errArriving = fmt.Errorf("events or executions keep arriving: stop their senders and erase again: %w", store.ErrConflict)

// Erasure is the state of one call that erases a target.
type Erasure struct {
	control.Operator
	Target Target
	cleanup.Witness

	db         cleanup.DB
	caller     *caller // nil unless the application's code in a fleet has called it
	removed    cleanup.Removed
	hasWritten atomic.Bool      // a note, a redaction, a notification or a removal may have been stored
	noted      map[string]*note // the ids in quorate_erasing
	changes    []tables.Logged  // the entries of the audit log that may need redaction
	left       map[string]bool  // the shared ids that reportLeft has reported
	idsPerTx   int              // how many ids the next transaction removes
	overhead   int              // rows that the last pass has read, and that the next may read again
}

// Audited is Run with an entry in the audit log.
func (e *Erasure) Audited(ctx context.Context, db cleanup.DB) (cleanup.Removed, error) {
	if err := cmp.Or(e.Target.Check(), e.Target.checkCaller(ctx)); err != nil {
		return cleanup.Removed{}, err
	}
	n, err := e.Run(ctx, db)
	change := auditlog.Change{Who: auditlog.Program(), Via: "program", Action: auditlog.Erase, Target: e.Target.String(), Changed: n.Executions + n.Events + n.Replies}
	if !e.Target.Prefix {
		change.Executions = []string{e.Target.Text}
	}
	if unrecorded := auditlog.Record(e.contextOfReports(ctx), e.Store.Sync(), change, err); unrecorded != nil {
		e.Log.Warn("fleet: an erasure may be missing from the audit log", "error", unrecorded)
	}
	return n, err
}

// Run erases the target. It returns the counts of what it has removed, even if it fails.
func (e *Erasure) Run(ctx context.Context, db cleanup.DB) (cleanup.Removed, error) {
	if err := e.Target.Check(); err != nil {
		return cleanup.Removed{}, err
	}
	e.db, e.idsPerTx = e.notingWrites(db.Throttled(timeShare)), minIDsPerTx
	e.caller, e.left = callerFrom(ctx), make(map[string]bool)
	err := e.run(ctx)
	hidden.Of(e.Store).OutdateCaches()
	if err == nil {
		err = e.emptyLog(e.contextOfReports(ctx))
	}
	if err == nil && e.removed != (cleanup.Removed{}) {
		e.reportSamples(e.contextOfReports(ctx))
	}
	if err == nil && e.Target.Prefix {
		e.reportGeneratedIDs(e.contextOfReports(ctx))
	}
	if hasChanged := e.hasWritten.Load() || e.removed != (cleanup.Removed{}); hasChanged && errors.Is(err, engine.ErrNotApplied) {
		err = failure.Why(err) // it must not read as "nothing has happened"
	}
	if err != nil {
		err = fmt.Errorf("erase %s: %w", e.Target, err)
	}
	return e.removed, err
}

// notingWrites returns a db that sets hasWritten.
func (e *Erasure) notingWrites(db cleanup.DB) cleanup.DB {
	exec := db.Exec
	db.Exec = func(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
		results, err := exec(ctx, stmts)
		if err == nil || errors.Is(err, engine.ErrOutcomeUnknown) {
			e.hasWritten.Store(true)
		}
		return results, err
	}
	return db
}

func (e *Erasure) run(ctx context.Context) (err error) {
	if e.noted, err = e.readNotes(ctx); err != nil {
		return err
	}
	if e.changes, err = e.readChanges(ctx); err != nil {
		return err
	}
	return e.runWithCallerLast(ctx)
}

// runPasses runs passes until one finds nothing but a spared caller. It returns errArriving if it reaches maxPasses.
func (e *Erasure) runPasses(ctx context.Context) error {
	if !e.Target.Prefix {
		e.noted[e.Target.Text] = new(note) // its keys and timeline may be all that is left
	}
	for passes := 0; passes < maxPasses; {
		before := e.removed
		s, err := e.pass(ctx)
		if err != nil {
			return err
		}
		if len(s.pending(s.candidates)) == 0 && e.removed == before {
			return cleanup.ForgetLosers(ctx, e.db)
		}
		if !s.full || e.removed == before {
			passes++
		}
	}
	return errArriving
}

func (e *Erasure) pass(ctx context.Context) (*scan, error) {
	s := newScan(e)
	ready, err := s.collect(ctx)
	if err != nil {
		return s, err
	}
	if err := e.caller.spareIfCandidate(s); err != nil {
		return s, err
	}
	var found []*candidate
	settled := !s.full
	for _, v := range s.candidates {
		isNew := e.noted[v.id] == nil && v.whole && !e.Target.covers(v.id)
		if isNew {
			found = append(found, v)
		}
		if isNew || v.needsRemoval() {
			settled = false
		}
		if e.Found != nil && v.hasRows() {
			e.Found(v.id)
		}
	}
	if err := e.writeNotes(ctx, found); err != nil {
		return s, err
	}
	e.overhead = s.scanned + len(e.noted)
	if err := s.redactChanges(ctx); err != nil {
		return s, err
	}
	if err := e.remove(ctx, s, s.pending(ready)); err != nil {
		return s, err
	}
	n, err := cleanup.EraseQueued(ctx, e.db, s.covers)
	e.removed.Events += n
	if err != nil || !settled { // only the notes may still link the remaining ids to the target
		return s, err
	}
	return s, e.dropNotes(ctx, slices.Sorted(maps.Keys(e.noted)))
}
