package strictjson

import (
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"reflect"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/jsontype"
)

// This file handles the types that keep their v1 form although encoding/json would give them another:
// see jsontype/v2.go. Unless they have a v2 marshal method, they are written as release 0.8 wrote them.

// mayBeDirect leaves values to the encoding/json of an unknown release of Go, unless that would change their stored form.
func mayBeDirect(t *jsontype.Type) bool { return isComparedGo || t.Contains(jsontype.Bypassed) }

var warned sync.Map // The keys are of type reflect.Type.

// warnOfV2Rules logs once for each type whose v2 methods or tags may not do what its author expects.
func warnOfV2Rules(t *jsontype.Type) {
	if t = t.Written(); !t.Contains(jsontype.Bypassed | jsontype.WriteOnly | jsontype.ReadOnly) {
		return
	}
	if _, again := warned.LoadOrStore(t.Deref().Type, nil); again {
		return
	}
	text := "quorate: a type contains MarshalJSONTo, AppendText or UnmarshalJSONFrom without a method for the other direction, " +
		"so its values may not be read back as they were; add that method"
	if t.Contains(jsontype.Bypassed) {
		text = "quorate: a type may be stored without the methods and tags that encoding/json obeys since Go 1.27 " +
			"(UnmarshalJSONFrom, embed), so store.Object and store.List may misread it; " +
			"add MarshalJSON and UnmarshalJSON or remove the tag, and convert the values that are already stored"
	}
	slog.Warn(text, "type", t.Deref().String())
}

// FormOf returns the analysis of the form in which text holds a value of t.
func FormOf(text string, t *jsontype.Type) *jsontype.Type {
	if written := t.Written(); written != t && !hasV1Form(text, t) {
		return written
	}
	return t
}

// hasV1Form reports whether the direct writer can have written text, perhaps for another version of the type.
// That writer leaves some values to encoding/json, which gives them the v2 form.
func hasV1Form(text string, t *jsontype.Type) bool {
	v := reflect.New(t.Type).Elem()
	if t.Contains(jsontype.NotReadDirectly) || !decoder(decodeStandard).readV1Form(text, v, t) {
		return false
	}
	_, isDirect := encodeDirect(v, t)
	return isDirect
}

// holdsFormatted reports whether encoding/json would come to a [jsontype.Formatted] struct in text.
func holdsFormatted(text string, t *jsontype.Type) bool {
	if t = t.Deref(); !t.Contains(jsontype.Formatted) || t.Is(jsontype.Unmarshaler) {
		return false
	}
	if t.Is(jsontype.Formatted) {
		return text[0] == '{'
	}
	for key, part := range jsontext.Parts(text) {
		if inner := typeOfPart(t, key); inner != nil && holdsFormatted(part, inner) {
			return true
		}
	}
	return false
}

// readV1Form decodes text into v without the v2 rules, and reports whether it fits. Unlike the direct reader, it accepts
// all that the direct writer writes, and also unknown or reordered fields. d gets the parts that have only one form.
func (d decoder) readV1Form(text string, v reflect.Value, t *jsontype.Type) bool {
	switch kind := v.Kind(); {
	case !v.CanSet():
		return false
	case !t.Contains(jsontype.Bypassed), t.Is(jsontype.Unmarshaler) && kind != reflect.Pointer:
		return d(text, v.Addr().Interface(), jsontype.Standard(v.Addr().Type())) == nil
	case text == "null":
		if kind == reflect.Pointer || kind == reflect.Map || kind == reflect.Slice {
			v.SetZero()
		}
		return true
	case kind == reflect.Pointer:
		if v.IsNil() {
			v.Set(reflect.New(t.Elem()))
		}
		return d.readV1Form(text, v.Elem(), t.Item)
	case kind == reflect.Struct:
		return text[0] == '{' && d.readV1Fields(text, v, t)
	case kind == reflect.Map:
		return d.readV1Entries(text, v, t)
	case kind == reflect.Slice && t.Item.Kind() == reflect.Uint8:
		var data []byte
		err := json.Unmarshal([]byte(text), &data)
		v.SetBytes(data)
		return err == nil
	case kind == reflect.Slice, kind == reflect.Array:
		return d.readV1Elements(text, v, t)
	}
	scalar := reader{text: text}
	return scalar.value(v, t, 1)
}

func (d decoder) readV1Fields(text string, v reflect.Value, t *jsontype.Type) bool {
	for key, part := range jsontext.Parts(text) {
		f := t.Member(jsontext.Unquote(key))
		hasV2Form := t.Is(jsontype.Bypassed) && (!t.Is(jsontype.Formatted) || jsontype.Standard(t.Type).Is(jsontype.Unmarshaler))
		if f == nil && hasV2Form { // The name may belong to that form.
			return false
		}
		if f != nil && !d.readV1Field(part, f.Allocate(v), f) {
			return false
		}
	}
	return true
}

// readV1Field leaves the option string to encoding/json, by way of a struct that has only this field.
func (d decoder) readV1Field(text string, v reflect.Value, f *jsontype.Field) bool {
	if !f.Quoted || f.Type.Contains(jsontype.Bypassed) || !v.CanSet() {
		return d.readV1Form(text, v, f.Type)
	}
	holder := reflect.New(reflect.StructOf([]reflect.StructField{{Name: "V", Type: v.Type(), Tag: `json:",string"`}}))
	err := d(`{"V":`+text+`}`, holder.Interface(), jsontype.Standard(holder.Type()))
	v.Set(holder.Elem().Field(0))
	return err == nil
}

func (d decoder) readV1Entries(text string, v reflect.Value, t *jsontype.Type) bool {
	parts := reflect.New(reflect.MapOf(t.Key(), reflect.TypeFor[json.RawMessage]()))
	if json.Unmarshal([]byte(text), parts.Interface()) != nil {
		return false
	}
	if v.IsNil() {
		v.Set(reflect.MakeMap(t.Type))
	}
	for key, part := range parts.Elem().Seq2() {
		entry := reflect.New(t.Elem()).Elem()
		if !d.readV1Form(string(part.Bytes()), entry, t.Item) {
			return false
		}
		v.SetMapIndex(key, entry)
	}
	return true
}

func (d decoder) readV1Elements(text string, v reflect.Value, t *jsontype.Type) bool {
	var parts []json.RawMessage
	if json.Unmarshal([]byte(text), &parts) != nil {
		return false
	}
	v.SetZero()
	if v.Kind() == reflect.Slice {
		v.Set(reflect.MakeSlice(t.Type, len(parts), len(parts)))
	}
	for i := range min(len(parts), v.Len()) {
		if !d.readV1Form(string(parts[i]), v.Index(i), t.Item) {
			return false
		}
	}
	return true
}

var errMisread = errors.New("would not be read back as it is; give its type MarshalJSON and UnmarshalJSON too, " +
	"and convert the values that were stored without its methods")

// checkForm refuses text, the encoding of v, if it has one form and would be read as the other.
func checkForm(text string, v reflect.Value, t *jsontype.Type) error {
	refusal := func() error {
		return fmt.Errorf("a value in %s that has MarshalJSONTo, UnmarshalJSONFrom or AppendText %w", t.Deref(), errMisread)
	}
	back := reflect.New(t.Type)
	if UnmarshalWithin(t, text, back.Interface()) != nil {
		if t.Contains(jsontype.BypassedMarshaler) { // Its v1 form could be read, so a program may rely on that.
			return refusal()
		}
		return nil // The reader gets that error, and some values are only written for other programs.
	}
	if again, err := MarshalWithin(t, back.Elem().Interface()); err == nil && again == text {
		return nil
	}
	// A method may write another text each time, as with a nonce.
	if !sameFields(v, back.Elem(), t) {
		return refusal()
	}
	return nil
}

// sameFields reports whether two values agree in the plain data of their v1 form. Nil and empty are the same.
func sameFields(a, b reflect.Value, t *jsontype.Type) bool {
	same := true
	switch kind := a.Kind(); {
	case !a.IsValid() || !b.IsValid():
		return a.IsValid() == b.IsValid()
	case t.Is(jsontype.Marshaler | jsontype.Unmarshaler), !a.CanInterface():
	case t.Is(jsontype.Time):
		return a.Interface().(time.Time).Equal(b.Interface().(time.Time))
	case kind == reflect.Pointer:
		return sameFields(a.Elem(), b.Elem(), t.Item)
	case kind == reflect.Struct:
		for _, f := range t.Members {
			same = same && sameFields(f.In(a), f.In(b), f.Type)
		}
	case kind == reflect.Slice, kind == reflect.Array:
		same = a.Len() == b.Len()
		for i := range a.Len() {
			same = same && sameFields(a.Index(i), b.Index(i), t.Item)
		}
	case kind == reflect.Map:
		same = a.Len() == b.Len()
		for key, entry := range a.Seq2() {
			same = same && sameFields(entry, b.MapIndex(key), t.Item)
		}
	case a.Comparable():
		return a.Equal(b)
	}
	return same
}
