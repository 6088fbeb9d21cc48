package fleet

import (
	"errors"
	"fmt"
	"reflect"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/internal/json/strictjson"
	"github.com/quorate/quorate/store"
)

// RetireFields declares that fields have been permanently removed from the state's type. By default, stored
// fields that the type does not declare are preserved (see [Define]). Retired fields are instead deleted at
// each execution's next commit, and never make an event wait for another version of the program.
//
// A path consists of the JSON names that lead to the field, joined by dots and without list indexes or map
// keys, such as "Items.Size". The field is retired wherever its struct type occurs in the state.
//
// After rolling back a deployment, also retire the fields that the newer version added. To keep a field's data
// instead, declare the field as a json.RawMessage tagged omitempty.
//
// Call RetireFields right after Define. It panics if the type still declares the field, the path does not
// lead to a struct, or [Fleet.Run] is running.
func (d *Definition[S]) RetireFields(paths ...string) {
	defer d.f.defining(d.d.name)()
	for _, path := range paths {
		must("retire a field of "+d.d.name, d.codec.Retire(path))
	}
}

// decodeState sets state to what an execution holds, and returns the text that it came from.
func (d *Definition[S]) decodeState(x *store.Execution, memo string, state *S) (stored string, err error) {
	if raw, ok := any(state).(*store.Object); ok {
		*raw = x.Context
		return raw.Raw(), nil
	}
	stored, err = d.codec.Decode(x.Context.Raw(), memo, state)
	if err != nil || stored == memo { // This type has written the memo.
		return stored, err
	}
	from := statejson.Origin{Shape: record.KeptPayload(x).Shape}
	if err := statejson.CheckRenamed(stored, reflect.TypeFor[S](), from); err != nil {
		return stored, fmt.Errorf("%w; rename a field of a state with Migrate, and remove one with RetireFields", err)
	}
	return stored, nil
}

// readState is decodeState for a handler.
func (d *Definition[S]) readState(s *effects.Step, state *S) (stored string, err error) {
	if err := d.d.migrate(s); err != nil {
		return "", err
	}
	stored, err = d.decodeState(s.Commit.Execution, *s.Memo, state)
	if err != nil && record.AcceptedIn(&s.Event).Covers(err) {
		return "{}", nil // The unknown fields go, or the next event would wait again.
	}
	if err != nil && stored != "{}" { // otherwise the type is at fault, not another program
		err = fmt.Errorf("%w: %w", statejson.ErrMismatch, err)
	}
	return stored, stateError(err)
}

// writeState puts the state that a handler left into the step's commit, with what its type does not know of stored.
func (d *Definition[S]) writeState(s *effects.Step, stored string, state *S) error {
	if raw, ok := any(state).(*store.Object); ok {
		s.Commit.Execution.Context = *raw
		return nil
	}
	text, err := d.codec.Encode(stored, s.Memo, state)
	if err != nil {
		return stateError(err)
	}
	next, err := store.ParseObject(text)
	if err != nil {
		return stateError(err)
	}
	record.KeepPayload(s.Commit.Execution, record.Payload{Data: next, Shape: d.shape})
	return nil
}

// stateError tells the scheduler what to do about an error of the codec.
func stateError(err error) error {
	if err == nil {
		return nil
	}
	if !errors.Is(err, statejson.ErrMismatch) {
		return Permanent(fmt.Errorf("the state: %w", err))
	}
	if unknown, ok := errors.AsType[*statejson.UnknownFieldError](err); ok {
		err = fmt.Errorf("%w; if the field is gone for good, call RetireFields(%q) on the definition", err, unknown.Path)
	}
	return fault.Mismatch(err)
}

// decode sets v to what a payload holds. An Object is taken as it is.
func decode(p record.Payload, v any) error {
	if raw, ok := v.(*store.Object); ok {
		*raw = p.Data
		return nil
	}
	return strictjson.Unmarshal(p.Data.Raw(), v)
}
