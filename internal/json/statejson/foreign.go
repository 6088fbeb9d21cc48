package statejson

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/json/jsontype"
	"github.com/quorate/quorate/internal/json/strictjson"
)

// Nothing tells which fields an unknown writer had, so its JSON is judged by its values.

// CheckKnown returns an error if text is an object of which the struct t has no field, and one of its values suits a
// field that t requires. A field is optional if it has omitempty or omitzero, or is a pointer or an interface.
func CheckKnown(text string, t reflect.Type) error {
	p := place{t: formOfText(text, t).Deref()}
	if !isStruct(p.t) || len(p.t.Members) == 0 {
		return nil
	}
	c := compareFields(withFieldsMoved(text, p.t), p, Origin{})
	isRequired := func(f *jsontype.Field) bool {
		return f.Type.Kind() != reflect.Pointer && f.Type.Kind() != reflect.Interface
	}
	if c.found > 0 || !slices.ContainsFunc(c.absent, func(f *jsontype.Field) bool { return isRequired(f) && c.suitsLost(f) }) {
		return nil
	}
	return fmt.Errorf("the value does not fit %s, which has none of its fields: %.300s; declare one of them in the type", t, strings.Join(c.lostPaths(), ", "))
}

// guessRenamed returns an error if decoding the object drops data that may belong in another field of the struct.
func (c fields) guessRenamed(root reflect.Type) error {
	if len(c.lost) == 0 {
		return nil
	}
	newNames := c.possibleNewNames()
	if len(newNames) == 0 {
		return nil
	}
	return newRenamedError(root, c.lostPaths(), newNames)
}

// possibleNewNames returns the paths of the fields to which a lost field may have been renamed. Those are the new fields
// that would take a lost value. If the object's writer and the struct share no field, they are all fields without [NewTag].
func (c fields) possibleNewNames() []string {
	sharesField := c.found > 0 || slices.ContainsFunc(c.absent, c.wasLeftOut)
	if sharesField {
		return c.paths(c.suitsLost)
	}
	return c.paths(func(f *jsontype.Field) bool { return !f.IsNew })
}

// suitsLost reports whether an absent field is new, and would take one of the lost values.
func (c fields) suitsLost(f *jsontype.Field) bool {
	return c.isNew(f) && slices.ContainsFunc(c.lost, func(lost lostField) bool {
		if strictjson.UnmarshalWithin(f.Type, lost.value, reflect.New(f.Type.Type).Interface()) != nil {
			return false
		}
		t := f.Type.Deref() // Any object decodes into any struct, so they must have a field in common.
		return !isStruct(t) || compareFields(lost.value, place{t: t}, Origin{}).found > 0
	})
}
