package strictjson

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/jsontype"
)

// MoveFields returns text with each field at the place where encoding/json looks for it. Go 1.26 ignores the tag option
// embed and names such as "°C", and stores such a field under its Go name. Go 1.27 would silently skip it there.
func MoveFields(text string, t *jsontype.Type) (_ string, err error) {
	if !t.Contains(jsontype.Retagged) {
		return text, nil
	}
	t = t.Deref()
	if t.Is(jsontype.Unmarshaler) {
		return text, nil
	}
	if t.Kind() == reflect.Struct && text[0] == '{' {
		members, err := movedMembers(text, t, t.Moved, nil)
		if err != nil {
			return "", err
		}
		text = "{" + strings.Join(members, ",") + "}"
	}
	text = jsontext.Rewrite(text, func(key, part string) (string, bool) {
		if inner := typeOfPart(t, key); inner != nil && err == nil {
			part, err = MoveFields(part, inner)
		}
		return part, true
	})
	return text, err
}

// typeOfPart returns the type of a part that [jsontext.Parts] yields, or nil if t has no such part.
func typeOfPart(t *jsontype.Type, key string) *jsontype.Type {
	if key != "" {
		if f := t.Member(jsontext.Unquote(key)); f != nil {
			return f.Type
		}
	}
	return t.Item
}

// movedMembers returns the members of an object as the v2 form of the struct t has them.
// The object is the value of the embedded field from, or the struct itself if that is nil.
func movedMembers(object string, t *jsontype.Type, moved []jsontype.MovedField, from *jsontype.MovedField) ([]string, error) {
	var members []string
	for key, part := range jsontext.Parts(object) {
		name, owner := jsontext.Unquote(key), from
		i := slices.IndexFunc(moved, func(m jsontype.MovedField) bool { return m.V1Name == name && !m.IsNameReused(t) })
		switch {
		case i < 0:
		case moved[i].Name != "":
			name, owner = moved[i].Name, &moved[i]
			key = string(jsontext.AppendQuoted(nil, name))
		case part[0] == '{' || part == "null":
			inner, err := movedMembers(part, t, moved[i+1:], &moved[i])
			if err != nil {
				return nil, err
			}
			members = append(members, inner...)
			continue
		}
		if owner != nil && !owner.Owns(t, name) {
			return nil, fmt.Errorf("since Go 1.27, the tag of %s.%s gives two fields the name %.100q; remove the tag", t, owner.V1Name, name)
		}
		members = append(members, key+":"+part)
	}
	return members, nil
}

// checkUnmoved refuses a text in the v2 form that [MoveFields] would mistake for the v1 form.
func checkUnmoved(text string, t *jsontype.Type) error {
	if moved, err := MoveFields(text, t); err != nil || moved != text {
		return fmt.Errorf("a map in %s has the tag option embed, and the name of its own field as a key", t.Deref())
	}
	return nil
}

// checkEmbeddedKeys refuses a struct whose embedded map or raw JSON has a key that would be read into another field.
func checkEmbeddedKeys(v reflect.Value, t *jsontype.Type) error {
	if t.Is(jsontype.Marshaler) {
		return nil
	}
	for _, m := range t.Moved {
		if m.Name != "" {
			continue
		}
		for _, key := range keysOf(m.In(v)) {
			if name := key.String(); !m.Owns(t, name) {
				const text = "has the tag option embed and the key %.100q, which would overwrite the field %s"
				return jsontype.InField(m.V1Name, fmt.Errorf(text, name, t.Member(name).Name))
			}
		}
	}
	return nil
}

// keysOf returns the keys of an embedded map or json.RawMessage, and none for an embedded struct.
func keysOf(v reflect.Value) []reflect.Value {
	switch v.Kind() {
	case reflect.Map:
		return v.MapKeys()
	case reflect.Slice:
		var members map[string]json.RawMessage
		_ = json.Unmarshal(v.Bytes(), &members) // It has been encoded, so it is an object or empty.
		return reflect.ValueOf(members).MapKeys()
	}
	return nil
}
