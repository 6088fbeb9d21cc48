package fleet

import (
	"encoding/json"
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/store"
)

// migrations lead from each version of a definition's state to the next.
type migrations struct {
	steps []func(*store.Object) error
}

// Migrate registers a function that upgrades a stored state to the given version from the version before it. States
// have version 0 until you add a migration, and new executions start at the latest version.
//
// Migrations run whenever a handler or [Definition.Load] reads an older state, so a migration may run many times
// and must depend only on the state. The result is stored with the execution's next commit. Until then, SQL
// queries, [Fleet.Inspect] and "quorate show" see the old JSON. The data of waiting events is not migrated.
//
// If a migration fails or panics, or the state's version is newer than the program knows, Load returns an
// error. The execution's events then wait, without using attempts, for a program that can handle the state.
//
// A state's migration version is stored in [store.Execution.History], under the key state_version. An execution
// without that key, such as one created by another service, has version 0.
//
// Call Migrate right after [Define], with the versions 1, 2, 3 and so on. It panics if a version is out of
// sequence or [Fleet.Run] is running.
func (d *Definition[S]) Migrate(version int, change func(state *store.Object) error) {
	defer d.f.defining(d.d.name)()
	m := &d.d.migrations
	if want := len(m.steps) + 1; version != want {
		must("migrate "+d.d.name, &store.InvalidError{Field: "version", Reason: fmt.Sprintf("is %d, but the next is %d", version, want)})
	}
	if change == nil {
		must("migrate "+d.d.name, &store.InvalidError{Field: "change", Reason: "is nil"})
	}
	m.steps = append(m.steps, change)
}

// RenameField returns a migration for [Definition.Migrate] that renames a top-level field. from and to are
// exact JSON names. The migration does nothing if the state lacks the old field, and fails if the state has
// both fields.
func RenameField(from, to string) func(state *store.Object) error {
	return func(state *store.Object) error {
		var value json.RawMessage
		if found, err := state.Get(from, &value); !found || err != nil {
			return err
		}
		if state.Has(to) {
			return fmt.Errorf("renaming the field %q would overwrite %q", from, to)
		}
		state.Delete(from)
		return state.Set(to, value)
	}
}

// versionOf returns the version of an execution's state, unless this program does not know it.
func (m *migrations) versionOf(x *store.Execution) (int, error) {
	version, err := record.StateVersion.Read(x)
	if version < 0 || version > int64(len(m.steps)) {
		return 0, fmt.Errorf("the state has version %d, and this program knows versions up to %d", version, len(m.steps))
	}
	return int(version), err
}

// apply brings x to the latest version. A new state needs no change.
func (m *migrations) apply(x *store.Execution, isNew bool) error {
	version, err := m.versionOf(x)
	if err != nil || version == len(m.steps) {
		return err
	}
	for i := version; i < len(m.steps) && !isNew; i++ {
		if err := fault.Safely(func() error { return m.steps[i](&x.Context) }); err != nil {
			return fmt.Errorf("migrate the state to version %d: %w", i+1, err)
		}
	}
	record.StateVersion.Set(x, int64(len(m.steps)))
	return nil
}

// view returns a stored execution at the latest version, and leaves x as it is.
func (m *migrations) view(x *store.Execution) (*store.Execution, error) {
	if len(m.steps) > 0 {
		x = x.Clone()
	}
	return x, m.apply(x, !record.HasStarted(x) || record.HasNoState(x))
}

// migrate prepares the state for a step's handler.
func (d *definition) migrate(s *effects.Step) error {
	m, x := &d.migrations, s.Commit.Execution
	if err := m.apply(x, record.TakeNoState(x) || s.First); err != nil {
		return fault.Mismatch(fmt.Errorf("%w: %w", statejson.ErrMismatch, err))
	}
	return nil
}

// describeVersion returns a sentence with a space in front, if the state has a version.
func describeVersion(x *store.Execution) string {
	if x == nil || !record.StateVersion.In(x) {
		return ""
	}
	return fmt.Sprintf(" Its state is stored at version %d.", record.StateVersion.Of(x))
}
