package keys

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/json/jsontype"
	"github.com/quorate/quorate/internal/json/strictjson"
)

// CheckStored returns an error if the triggers would not find in a stored record what the type's fields hold.
func (k *Typed) CheckStored() error {
	for i, f := range k.fields {
		name := unescape(k.spec[i].Name)
		// The triggers match names in any case. Only a plain key prefers the exact name, and only if the record has that member.
		isFoundExactly := k.isPlain() && !f.mayBeOmitted() && !f.isOptional
		if twin := k.twinOf(f); twin != "" && !isFoundExactly {
			const reason = "has the field %q, which could be confused with the field %q; such a key must be the bare name of a field that is always stored, without omitempty, omitzero or a pointer"
			return refuseKey(k.spec.Text(), fmt.Sprintf(reason, name, twin))
		}
		if !k.isWritten(i) {
			return refuseKey(k.spec.Text(), fmt.Sprintf("has the field %q, which the JSON methods of %v do not write under that name, as a %s", name, k.root, k.spec[i].kindText()))
		}
	}
	return nil
}

// twinOf returns the name of a field that differs only in case from one on the path of f, or "".
func (k *Typed) twinOf(f typedField) string {
	parent := k.root
	for _, field := range f.path {
		members := parent.Deref().Members
		if at := slices.IndexFunc(members, func(m jsontype.Field) bool { return m.Name != field.Name && strings.EqualFold(m.Name, field.Name) }); at >= 0 {
			return members[at].Name
		}
		parent = field.Type
	}
	return ""
}

// isWritten reports whether the type's JSON has the field i under its name, and with its kind. It encodes a sample record
// to find out. It returns true if the sample proves nothing, as when a JSON method fails or panics on it.
func (k *Typed) isWritten(i int) (isWritten bool) {
	defer func() {
		if recover() != nil {
			isWritten = true
		}
	}()
	record, value := k.sampleRecord(i)
	text, err := strictjson.Marshal(record)
	isLeftOut := value.IsZero() && k.fields[i].mayBeOmitted()
	if err != nil || isLeftOut || k.jsonOf(&k.fields[i], value) == null {
		return true
	}
	found := k.spec[i].valuesIn(text)
	if len(found) != 1 || found[0] == null {
		return false
	}
	_, hasKind := k.spec.encode(i, found[0])
	return hasKind || k.isPlain() // A plain key takes a value of any kind.
}

// sampleRecord returns a pointer to a record in which only the field i is set, and the value of that field or its element.
func (k *Typed) sampleRecord(i int) (record any, value reflect.Value) {
	pointer := reflect.New(k.root.Type)
	v := pointer.Elem()
	for _, field := range k.fields[i].path {
		v = field.Allocate(allocate(v))
	}
	v = allocate(v)
	if k.spec[i].IsSlice {
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		v = allocate(v.Index(0))
	}
	setSample(v)
	return pointer.Interface(), v
}

func (k *Typed) isPlain() bool { return Field{Name: k.Name}.Form() == Plain }

// allocate fills and follows pointers.
func allocate(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer {
		v.Set(reflect.New(v.Type().Elem()))
		v = v.Elem()
	}
	return v
}

// setSample gives v another value than zero, if its type allows.
func setSample(v reflect.Value) {
	for _, sample := range []any{"1", 1, true, time.Unix(1, 0).UTC()} {
		if s := reflect.ValueOf(sample); s.CanConvert(v.Type()) {
			v.Set(s.Convert(v.Type()))
			return
		}
	}
}

// FillsGaps reports whether the type gives the key's last field a value in any record that it stores. A record without
// that member then takes the key of the zero value with its next update.
func (k *Typed) FillsGaps() bool {
	last := len(k.fields) - 1
	f := k.fields[last]
	return !f.mayBeOmitted() && !f.isOptional && !k.spec[last].IsSlice && !isEmpty(f.zero)
}

// mayBeOmitted reports whether the type leaves out the field's zero value, or a struct around it that is zero.
func (f typedField) mayBeOmitted() bool {
	return f.omitsZero || slices.ContainsFunc(f.path[:len(f.path)-1], func(outer *jsontype.Field) bool { return outer.OmitZero })
}
