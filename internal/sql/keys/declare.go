package keys

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Declaration is a row in the list of a form.
type Declaration struct {
	Field    Field
	IsUnique bool
	// IsReady tells that lookups may use the keys, and that the triggers are there to keep them.
	IsReady bool
	// IsChecked tells that each record has been found to have exactly its keys. A ready declaration of release 0.14 has
	// missed the members whose names differ in case, until it is declared again.
	IsChecked bool

	// hasGaps tells that the check has met a record without a key, or with an empty last field.
	hasGaps bool
	name    string
}

// Declarations returns all declarations, in order.
func Declarations(ctx context.Context, eng engine.Engine) (all []Declaration, _ error) {
	hasSorted, err := Sorted.Set().Exists(ctx, eng)
	if err != nil {
		return nil, err
	}
	hasPlain, err := Plain.Set().Exists(ctx, eng)
	if err != nil {
		return nil, err
	}
	hasChecks := hasSorted // Their table is created with those of sorted keys, which release 0.14 lacks.
	d := eng.Traits().Dialect
	var queries []string
	if hasSorted {
		queries = append(queries, Sorted.declarationsSQL(d, hasChecks))
	}
	if hasPlain {
		queries = append(queries, Plain.declarationsSQL(d, hasChecks))
	}
	if len(queries) == 0 {
		return nil, nil
	}
	rows, err := read(ctx, eng, engine.Statement{SQL: strings.Join(queries, ` UNION ALL `) + ` ORDER BY 1,2,3`})
	for _, row := range rows {
		isReady, gaps := row.Int(4) == 1, row.Int(5)
		all = append(all, Declaration{
			Field:     Field{row.Text(0), row.Text(1)},
			IsUnique:  row.Int(2) == 1,
			name:      row.Text(3),
			IsReady:   isReady,
			IsChecked: isReady && gaps >= 0,
			hasGaps:   gaps == 1,
		})
	}
	return all, err
}

// declarationsSQL returns the query for a form's declarations. Its column has_gaps is -1 for one that has not been checked.
func (f Form) declarationsSQL(d engine.Dialect, hasChecks bool) string {
	set, hasGaps := f.Set(), `NULL`
	if hasChecks {
		hasGaps = `(SELECT c.has_gaps FROM quorate_keys_checked c WHERE c.name=f.name)`
	}
	return `SELECT f.definition_id AS definition_id,f.field AS field,f.is_unique AS is_unique,f.name AS name,` +
		`CASE WHEN ` + set.HasTriggers(d, "f.definition_id") + ` THEN f.ready ELSE 0 END AS ready,` +
		`CASE WHEN ` + set.IsOutdated(d) + ` THEN -1 ELSE coalesce(` + hasGaps + `,-1) END AS has_gaps FROM ` + set.List + ` f`
}

// Request asks for a declaration.
type Request struct {
	Field    Field
	IsUnique bool
	// RefusesGaps makes a record without the key's last field a violation: see [Typed.FillsGaps].
	RefusesGaps bool
	// KnowsKinds makes it a violation if the key is also declared with other kinds, which could refuse the program's writes.
	KnowsKinds bool
	// Command is [declared.Change.Command].
	Command string
	// Progress, if set, gets the number of records that have their keys, after each page.
	Progress func(records int)
}

// isServedBy reports whether a declaration would serve the request once it is checked. A unique key is also an index.
func (r Request) isServedBy(d Declaration) bool {
	return d.Field == r.Field && d.IsReady && (d.IsUnique || !r.IsUnique)
}

// isContradictedBy ignores plain keys, which take a value of any kind.
func (r Request) isContradictedBy(d Declaration) bool {
	isSameKey := d.Field.Definition == r.Field.Definition && d.Field.Text() == r.Field.Text()
	return r.KnowsKinds && isSameKey && d.Field.Form() == Sorted && d.Field != r.Field
}

// Declare makes the database keep the keys of a field, and returns when all records have theirs. It only reads if that is
// so already. It may be interrupted, repeated, and run by several processes at once.
//
// If a stored record violates the declaration, the error is a [*DuplicateError], a [*GapError] or an [*engine.InvalidError]. Declare then
// withdraws the declaration, unless that was ready before.
func Declare(ctx context.Context, eng engine.Engine, r Request) error {
	if err := r.Field.Check(); err != nil {
		return err
	}
	// Another process may withdraw or renew the declaration meanwhile, so only a read shows that it is in force.
	for {
		all, err := Declarations(ctx, eng)
		if err != nil {
			return err
		}
		if at := slices.IndexFunc(all, r.isContradictedBy); at >= 0 {
			const format = `%w: the key is declared as %q, but the type has other kinds; first run "quorate migrate -drop-key %s"`
			return fmt.Errorf(format, engine.ErrSchema, all[at].Field.Name, all[at].Field.Argument())
		}
		if at := slices.IndexFunc(all, r.isServedBy); at >= 0 {
			existing := all[at]
			mayHaveRefusedGaps := existing.hasGaps && r.RefusesGaps
			if existing.IsChecked && !mayHaveRefusedGaps {
				return nil
			}
			r.IsUnique = existing.IsUnique // Check that declaration, instead of adding an index beside a unique key.
		}
		if err := r.build(ctx, eng); err != nil {
			return err
		}
	}
}

// CheckAll checks the ready declarations that have not been checked yet. It fails like [Declare].
func CheckAll(ctx context.Context, eng engine.Engine) error {
	all, err := Declarations(ctx, eng)
	for _, d := range all {
		if !d.IsReady || d.IsChecked {
			continue
		}
		if err := Declare(ctx, eng, Request{Field: d.Field, IsUnique: d.IsUnique}); err != nil {
			return fmt.Errorf("check the key %v: %w", d.Field, err)
		}
	}
	return err
}

// build stores the declaration, gives all records their keys, and puts the declaration in force. It withdraws a new
// declaration that a record violates.
func (r Request) build(ctx context.Context, eng engine.Engine) error {
	form := r.Field.Form()
	change := form.changeOf(eng, r.Command, r.insertion(), noteChange)
	if err := createTables(ctx, eng, change); err != nil {
		return err
	}
	if err := form.Set().Enable(ctx, eng, change); err != nil {
		return err
	}
	all, err := Declarations(ctx, eng)
	if err != nil {
		return err
	}
	at := slices.IndexFunc(all, func(d Declaration) bool { return d.Field == r.Field && d.IsUnique == r.IsUnique })
	if at < 0 {
		return nil // Another process has withdrawn it, so Declare starts again.
	}
	// The triggers of a write in flight may have run before the declaration was stored, so the fill must wait to see its record.
	if err := change.AwaitWriters(ctx, eng); err != nil {
		return err
	}
	f := filling{Request: r, eng: eng, name: all[at].name}
	violation, err := f.run(ctx)
	if err != nil {
		return err
	}
	if violation != nil {
		withdrawal := declaring(`DELETE FROM `+form.Set().List+` WHERE name=? AND ready=0`, engine.Text(f.name))
		return errors.Join(violation, form.withdraw(ctx, eng, r.Command, withdrawal))
	}
	if _, err := write(ctx, eng, f.conclusion()...); err != nil {
		return err
	}
	return form.purge(ctx, eng)
}

// createTables creates those of both forms, since each uses a table of the other.
func createTables(ctx context.Context, eng engine.Engine, c declared.Change) error {
	for form := range Forms {
		if err := form.Set().CreateTables(ctx, eng, c); err != nil {
			return err
		}
	}
	return nil
}

func declaring(sql string, args ...engine.Value) engine.Statement {
	return engine.Statement{Name: "declare key", SQL: sql, Args: args}
}

func (r Request) insertion() engine.Statement {
	mark := declared.IndexMark
	if r.IsUnique {
		mark = declared.UniqueMark
	}
	args := []engine.Value{engine.Text(r.Field.Definition), engine.Text(r.Field.Name), asInt(r.IsUnique), engine.Text(mark + randomName()), engine.Int(0)}
	if r.Field.Form() == Sorted {
		args = append(args, engine.Text(r.Field.instructions()))
	}
	return declaring(`INSERT INTO `+r.Field.Form().Set().List+` VALUES(`+query.Marks(len(args))+`) ON CONFLICT DO NOTHING`, args...)
}

// instructions returns what the SQL of the field's form needs to compute a key. The field must be valid.
func (f Field) instructions() string {
	if f.Form() == Plain {
		return f.Name
	}
	spec, _ := f.Spec()
	return spec.steps()
}

func asInt(b bool) engine.Value {
	if b {
		return engine.Int(1)
	}
	return engine.Int(0)
}

// noteChange goes with each new declaration or key that the triggers have not written. The trigger of PostgreSQL explains why.
var noteChange = engine.Statement{Name: "keys changed", SQL: `INSERT INTO quorate_keys_changed(id) VALUES(1) ON CONFLICT(id) DO UPDATE SET id=1`}

const randomLength = 12

func randomName() string { return ids.Random()[:randomLength] }

// changeOf returns a change that first renews the declarations whose triggers are missing, and forgets the checks of those
// whose triggers are outdated. The change may replace the triggers, and nothing would then show that the keys have missed writes.
func (f Form) changeOf(eng engine.Engine, command string, stmts ...engine.Statement) declared.Change {
	set, d := f.Set(), eng.Traits().Dialect
	renewal := fmt.Sprintf(`UPDATE %s SET ready=0,name=substr(name,1,%d)||? WHERE NOT %s`,
		set.List, len(declared.UniqueMark)+randomLength, set.HasTriggers(d, set.List+".definition_id"))
	first := []engine.Statement{
		declaring(renewal, engine.Text(randomName())),
		declaring(`DELETE FROM quorate_keys_checked WHERE name` + query.In(d, `SELECT f.name FROM `+set.List+` f WHERE `+set.IsOutdated(d))),
	}
	return declared.Change{Command: command, Statements: append(first, stmts...)}
}

// Drop removes the declarations of a field, and its keys. It also finishes an interrupted call.
func Drop(ctx context.Context, eng engine.Engine, f Field) (wasDeclared bool, err error) {
	form := f.Form()
	exists, err := form.Set().Exists(ctx, eng)
	if !exists {
		return false, err
	}
	if err := createTables(ctx, eng, declared.Change{}); err != nil {
		return false, err
	}
	all, err := Declarations(ctx, eng)
	if err != nil {
		return false, err
	}
	wasDeclared = slices.ContainsFunc(all, func(d Declaration) bool { return d.Field == f })
	withdrawal := declaring(`DELETE FROM `+form.Set().List+` WHERE definition_id=? AND field=?`, engine.Text(f.Definition), engine.Text(f.Name))
	return wasDeclared, form.withdraw(ctx, eng, "", withdrawal)
}

func (f Form) withdraw(ctx context.Context, eng engine.Engine, command string, withdrawal engine.Statement) error {
	// The keys go even if the triggers must stay for now.
	return errors.Join(f.Set().Withdraw(ctx, eng, f.changeOf(eng, command, withdrawal, deleteOrphanedChecks)), f.purge(ctx, eng))
}

// deleteOrphanedChecks deletes the checks of the declarations that are gone.
var deleteOrphanedChecks = declaring(`DELETE FROM quorate_keys_checked WHERE name NOT IN (SELECT name FROM quorate_fields UNION ALL SELECT name FROM quorate_sorted_fields)`)

func read(ctx context.Context, eng engine.Engine, st engine.Statement) ([]query.Row, error) {
	results, err := eng.Query(enginectx.ByIndex.Mark(ctx), engine.Linearizable, []engine.Statement{st})
	return query.RowsOf(results...), err
}

// write runs idempotent statements, and repeats them after a lock timeout or a lost response.
func write(ctx context.Context, eng engine.Engine, stmts ...engine.Statement) ([]engine.Result, error) {
	for pauses := retry.Pauses(); ; {
		results, err := eng.Exec(enginectx.ByIndex.Mark(ctx), stmts)
		isPassing := err != nil && engine.OutcomeOf(err) != engine.NotApplied || engine.HeldUp(err)
		if !isPassing || !retry.Sleep(ctx, pauses.NextBackOff()) {
			return results, err
		}
	}
}
