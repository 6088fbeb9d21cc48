// Package erasure removes executions in any phase, with their descendants and all that belongs to them.
//
// It works in passes, until one finds nothing. A pass surveys, and then removes each execution together with
// its events, parents first. A handler that runs can store nothing after that, since its commit needs the
// execution or the event. What it has stored since the survey, or what others have sent, is found by the next pass.
//
// A descendant is noted in the database before its parent goes, and until a later pass has found
// nothing. So the next call finds the rest of a tree that an interrupted one has cut off.
package erasure

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/report/auditlog"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Target is an id, or all ids that begin with a text.
type Target struct {
	Text   string
	Prefix bool
}

// Check refuses a target that names no execution of the application, or all.
func (t Target) Check() error {
	if !t.Prefix {
		return cmp.Or(names.Check("id", t.Text, names.Longest), process.ErrIfOwn(t.Text))
	}
	if err := names.Check("prefix", t.Text, names.Longest); err != nil || names.PrefixEnd(t.Text) != "" {
		return err
	}
	return &store.InvalidError{Field: "prefix", Reason: "consists only of the highest Unicode character, so it defines no range of ids"}
}

// String is the target as the CLI takes it.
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

// end returns the first text behind all that it covers.
func (t Target) end() string {
	if t.Prefix {
		return names.PrefixEnd(t.Text)
	}
	return t.Text + "\x01"
}

// key is the target in quorate_erasing.
func (t Target) key() string {
	if t.Prefix {
		return "prefix " + t.Text
	}
	return "id " + t.Text
}

const (
	// share is the part of the database's time that an erasure takes.
	timeShare = 0.2
	// maxPasses is how often it tries while something new keeps coming.
	maxPasses = 10
)

var errArriving = fmt.Errorf("events or executions keep arriving: stop their senders and erase again: %w", store.ErrConflict)

// Erasure is one call.
type Erasure struct {
	control.Operator
	Target Target
	cleanup.Witness

	db          cleanup.DB
	caller      *caller // nil unless the application's code in a fleet has called it
	removed     cleanup.Removed
	hasNotified bool             // a parent or a caller has heard of the erasure
	noted       map[string]*note // the ids in quorate_erasing
	changes     []tables.Logged  // of the audit log
	left        map[string]bool  // the ids that were reported
	idsPerTx    int              // ids for the next transaction
	overhead    int              // rows that the last pass has read, and that the next may read again
}

// Audited is Run with an entry in the audit log.
func (e *Erasure) Audited(ctx context.Context, db cleanup.DB) (cleanup.Removed, error) {
	if err := e.Target.Check(); err != nil {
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

// Run returns what it has removed, also with an error.
func (e *Erasure) Run(ctx context.Context, db cleanup.DB) (cleanup.Removed, error) {
	if err := e.Target.Check(); err != nil {
		return cleanup.Removed{}, err
	}
	e.db, e.idsPerTx = db.Throttled(timeShare), minIDsPerTx
	e.caller, e.left = callerFrom(ctx), make(map[string]bool)
	err := e.run(ctx)
	if err == nil {
		err = e.emptyLog(e.contextOfReports(ctx))
	}
	if err == nil && e.removed != (cleanup.Removed{}) {
		e.reportSamples(e.contextOfReports(ctx))
	}
	if err == nil && e.Target.Prefix {
		e.reportGeneratedIDs(e.contextOfReports(ctx))
	}
	if hasChanged := e.hasNotified || e.removed != (cleanup.Removed{}); hasChanged && errors.Is(err, engine.ErrNotApplied) {
		err = failure.Why(err) // it must not read as "nothing has happened"
	}
	if err != nil {
		err = fmt.Errorf("erase %s: %w", e.Target, err)
	}
	return e.removed, err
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

// runPasses returns nil once a pass finds nothing, apart from a caller that is spared.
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
	if err != nil || !settled { // what is left may be known as a descendant only by its ancestors' notes
		return s, err
	}
	return s, e.dropNotes(ctx, slices.Sorted(maps.Keys(e.noted)))
}
