package migration

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// Each version of a schema above the previous release's has a step down. All steps are one transaction, so there is
// no state between two releases. Rows that need the newer format are looked for twice: by a read, which names them,
// and by a guard in the transaction.
//
// Running workers of this release are found by their anchors. Other processes leave no trace, so each step has to be
// safe beside them.

// Previous is the commit of the release to whose format the steps down lead.
const Previous = "b878574"

// PreviousNumber is the number by which messages and the manual name the release [Previous].
const PreviousNumber = "0.12"

// ErrInUse is the refusal of a step down, for rows or processes that need the newer format.
var ErrInUse = errors.New("nothing was changed")

// Step takes a component back to its version in [Previous].
type Step struct {
	// To is that version.
	To int
	// Ready, if set, may wait, and refuses with [InUse]. It runs before the transaction, so it
	// cannot be what makes the step safe.
	Ready func(context.Context, engine.Engine) error
	// Obstacles keep the step from being taken.
	Obstacles []Obstacle
	// SQL returns the statements that convert rows and undo the DDL. They run once, in the
	// transaction that records the version.
	SQL func(engine.Traits) []string
}

// Obstacle is a kind of rows that the previous release would lose or misread.
type Obstacle struct {
	// What names the rows, and says how to get rid of them.
	What string
	// Table has them, Where selects them, and Name is an expression for a text that identifies one.
	Table, Where, Name string
}

// InUse returns the refusal for some rows or processes.
func InUse(what string, names []string) error {
	list := fmt.Sprintf("%q", names[:min(len(names), maxNamed)])
	if len(names) > maxNamed {
		list += " and more"
	}
	return fmt.Errorf("%w: %w: %s: %s", engine.ErrSchema, ErrInUse, what, list)
}

const maxNamed = 10

// Versioned is a set of tables whose version is on record.
type Versioned struct {
	Name string
	// Version is the newest that this release knows.
	Version int
	// Down is nil if that is also the version in [Previous].
	Down *Step
	// Table has the record, in the column version of the rows that Where selects.
	Table, Where string
}

// Versioned describes the component for [Down].
func (c Component) Versioned() Versioned {
	return Versioned{c.Name, c.Version, c.Down, "quorate_migrations", "component='" + c.Name + "'"}
}

// Down takes all steps in one transaction, the last component first. What is older than this
// release stays as it is. So do the additions of an upgrade that was interrupted before it recorded
// its version: the previous release works beside them.
func Down(ctx context.Context, eng engine.Engine, all []Versioned) error {
	for pause, refused := retry.Pauses(), false; ; {
		ddl, err := planDown(ctx, eng, all)
		if err == nil && len(ddl) > 0 {
			err = eng.Define(ctx, ddl)
		}
		switch {
		case errors.Is(err, engine.ErrOutcomeUnknown) || errors.Is(err, engine.ErrApplied) || engine.HeldUp(err):
			if !retry.Sleep(ctx, pause.NextBackOff()) {
				return err
			}
		case failure.Refused(err) && !refused:
			refused = true // perhaps by a guard, or another process was faster: the next plan tells
		default:
			return err
		}
	}
}

// planDown returns the statements that are still to be run, or the reasons against them.
func planDown(ctx context.Context, eng engine.Engine, all []Versioned) ([]string, error) {
	var due []Versioned
	found := false
	for _, v := range all {
		at, err := v.recorded(ctx, eng)
		switch {
		case err != nil:
			return nil, fmt.Errorf("read the version of %s: %w", v.Name, err)
		case at > v.Version:
			return nil, fmt.Errorf("%w: the tables of %s have version %d, made by a newer release: take them down with that one", engine.ErrSchema, v.Name, at)
		case at == v.Version && v.Down != nil:
			due = append(due, v)
		}
		found = found || at > 0
	}
	if !found {
		return nil, fmt.Errorf("%w: the database has no tables of Quorate", engine.ErrSchema)
	}
	var guards, changes []string
	var reasons []error
	for _, v := range due {
		reasons = append(reasons, v.Down.check(ctx, eng))
		guards = append(guards, v.guards(eng.Traits().Dialect)...)
		changes = append(v.changes(eng.Traits()), changes...)
	}
	if err := errors.Join(reasons...); err != nil {
		return nil, err
	}
	return append(guards, changes...), nil
}

// recorded returns the version on record, 0 if there is none.
func (v Versioned) recorded(ctx context.Context, eng engine.Engine) (int, error) {
	rows, err := read(ctx, eng, `SELECT coalesce(max(version),0) AS version FROM `+v.Table+` WHERE `+v.Where)
	if isMissing(err) && !engine.HeldUp(err) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	if len(rows) == 1 {
		if at, ok := rows[0].At(0).Int(); ok {
			return int(at), nil
		}
	}
	return 0, fmt.Errorf("%w: the stored version is not a number", engine.ErrSchema)
}

// check returns all that speaks against the step.
func (s *Step) check(ctx context.Context, eng engine.Engine) error {
	var reasons []error
	for _, o := range s.Obstacles {
		rows, err := read(ctx, eng, fmt.Sprintf(`SELECT %s AS name FROM %s WHERE %s LIMIT %d`, o.Name, o.Table, o.Where, maxNamed+1))
		if err != nil {
			return fmt.Errorf("look into %s: %w", o.Table, err)
		}
		var names []string
		for _, row := range rows {
			names = append(names, row.Text(0))
		}
		if len(names) > 0 {
			reasons = append(reasons, InUse(o.Table+" has "+o.What, names))
		}
	}
	if s.Ready != nil {
		reasons = append(reasons, s.Ready(ctx, eng))
	}
	return errors.Join(reasons...)
}

// guards returns statements that break a constraint if the step was taken meanwhile, or an obstacle
// has appeared.
func (v Versioned) guards(d engine.Dialect) []string {
	var stmts []string
	conditions := []string{fmt.Sprintf(`(SELECT max(version) FROM %s WHERE %s)<>%d`, v.Table, v.Where, v.Version)}
	for _, o := range v.Down.Obstacles {
		stmts = append(stmts, excludeWriters(d, o.Table)...)
		conditions = append(conditions, `EXISTS(SELECT 1 FROM `+o.Table+` WHERE `+o.Where+`)`)
	}
	return append(stmts, fmt.Sprintf(`UPDATE %s SET version=NULL WHERE %s AND (%s)`, v.Table, v.Where, strings.Join(conditions, " OR ")))
}

// excludeWriters returns what makes other transactions wait before they write to the tables.
func excludeWriters(d engine.Dialect, tables string) []string {
	if d != engine.PostgreSQL {
		return nil
	}
	// The server takes a bare LOCK only after a BEGIN, which the engine does not send.
	return []string{`DO $$BEGIN LOCK TABLE ` + tables + ` IN EXCLUSIVE MODE; END$$`}
}

// StatementsDown returns the step down as the statements of one transaction, for those who run it themselves.
// They must see to [Step.Ready].
func (v Versioned) StatementsDown(traits engine.Traits) []string {
	return append(v.guards(traits.Dialect), v.changes(traits)...)
}

func (v Versioned) changes(traits engine.Traits) []string {
	return append(v.Down.SQL(traits),
		fmt.Sprintf(`DELETE FROM %s WHERE %s AND version>=%d AND version<%d`, v.Table, v.Where, v.Down.To, v.Version),
		fmt.Sprintf(`UPDATE %s SET version=%d WHERE %s AND version=%d`, v.Table, v.Down.To, v.Where, v.Version))
}
