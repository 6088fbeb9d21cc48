package keys

import (
	"encoding/json"
	"fmt"
	"math/big"
	"reflect"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/jsontype"
	"github.com/quorate/quorate/internal/json/strictjson"
	"github.com/quorate/quorate/store/engine"
)

// Typed is a key of the records of one Go type.
type Typed struct {
	// Name is the [Field.Name].
	Name string

	root   *jsontype.Type
	spec   Spec
	fields []typedField
}

// typedField is one field of a key, as the type declares it.
type typedField struct {
	path      []*jsontype.Field
	value     *jsontype.Type // of the field or its elements, without pointers
	isOrdered bool
	// isOptional tells that a pointer lies between the record and the value. A slice's own path does not count.
	isOptional bool
	// omitsZero tells that the type stores no member for the zero value.
	omitsZero bool
	zero      string // the JSON of the zero value
}

type typeAndText struct {
	of   reflect.Type
	text string
}

var typedKeys memo[typeAndText, *Typed]

// Bind finds the fields of a key in a type.
func Bind(t reflect.Type, text string) (*Typed, error) {
	return typedKeys.get(typeAndText{t, text}, bind)
}

func bind(key typeAndText) (*Typed, error) {
	spec, err := Parse(key.text)
	if err != nil {
		return nil, err
	}
	k := &Typed{root: jsontype.Of(key.of), spec: slices.Clone(spec), fields: make([]typedField, len(spec))}
	for i := range spec {
		if reason := k.bindField(i); reason != "" {
			return nil, refuseKey(key.text, fmt.Sprintf("has the field %q, which %s", unescape(spec[i].Name), reason))
		}
	}
	if err := k.spec.check(); err != nil {
		return nil, err
	}
	k.Name = k.spec.String()
	first := k.fields[0]
	isTopLevelScalar := len(first.path) == 1 && !k.spec[0].IsSlice
	isPlain := spec.MayBePlain() && isTopLevelScalar && first.isTextOrInteger(k.spec[0].Kind)
	if isPlain {
		k.Name = spec[0].Name
	}
	return k, nil
}

func (f typedField) isTextOrInteger(kind Kind) bool {
	zero := reflect.Zero(f.value.Type)
	return kind == Text || zero.CanInt() || zero.CanUint()
}

// bindField finds the key's field i in the Go type. It fills in k.fields[i], and sets the kind of k.spec[i] from the type.
// It returns why the type cannot have that field in a key, or "".
func (k *Typed) bindField(i int) (reason string) {
	p, f := &k.spec[i], &k.fields[i]
	if whole := unescape(p.Name); exactMember(k.root, whole) != nil { // A top-level name with a dot wins over a path.
		p.Name = Escape(whole)
	}
	if reason := f.followPath(k.root, p.Path()); reason != "" {
		return reason
	}
	kind, isSlice := f.describeValue()
	textNamesOtherKind := p.Kind != "" && (p.Kind != kind || p.IsSlice != isSlice)
	p.Kind, p.IsSlice = kind, isSlice
	f.zero = k.jsonOf(f, reflect.Zero(f.value.Type))
	isStoredAsScalar := !strings.ContainsAny(f.zero[:1], "{[")
	switch {
	case p.Kind == "" || !isStoredAsScalar:
		return "is not a string, number, bool, time.Time or type with MarshalText, nor a slice of those"
	case textNamesOtherKind:
		return "is of the kind " + p.kindText()
	case p.Direction == Descending && !f.isOrdered:
		return "cannot have a direction, because its text need not sort like its value"
	}
	return ""
}

// followPath sets the field's path from the JSON names that lead to it in t. It returns why it cannot, or "".
func (f *typedField) followPath(t *jsontype.Type, names []string) (reason string) {
	for _, name := range names {
		field := exactMember(t, name)
		if field == nil {
			return "is not a JSON name in " + t.Deref().String()
		}
		f.path = append(f.path, field)
		t = field.Type
		f.isOptional = f.isOptional || t.Kind() == reflect.Pointer
	}
	return ""
}

// describeValue sets value, isOrdered and omitsZero from the type at the end of the field's path, and for a slice also
// isOptional. It returns the kind of the field, or of its elements if it is a slice.
func (f *typedField) describeValue() (kind Kind, isSlice bool) {
	last := f.path[len(f.path)-1]
	t := last.Type
	kind, _ = kindOf(t.Deref()) // A []byte is a text.
	isSlice = kind == "" && t.Deref().Kind() == reflect.Slice
	if isSlice {
		t = t.Deref().Item
		f.isOptional = t.Kind() == reflect.Pointer
	}
	f.value = t.Deref()
	kind, f.isOrdered = kindOf(f.value)
	if f.isQuoted() {
		kind, f.isOrdered = Text, false
	}
	isOmittedAsEmpty := last.OmitEmpty && f.value.Kind() != reflect.Struct && f.value.Kind() != reflect.Array
	f.omitsZero = !isSlice && t.Kind() != reflect.Pointer && (last.OmitZero || isOmittedAsEmpty)
	return kind, isSlice
}

func exactMember(t *jsontype.Type, name string) *jsontype.Field {
	if field := t.Deref().Member(name); field != nil && field.Name == name {
		return field
	}
	return nil
}

// isQuoted reports whether the option "string" puts the field's JSON into a string.
func (f *typedField) isQuoted() bool {
	last := f.path[len(f.path)-1]
	return last.Quoted && last.Type.Deref() == f.value && !f.value.Is(ownJSON|jsontype.Time)
}

const ownJSON = jsontype.Marshaler | jsontype.PointerMarshaler

// kindOf returns the kind of a type's values, or "". isOrdered is false if their text need not sort as they do.
func kindOf(t *jsontype.Type) (kind Kind, isOrdered bool) {
	zero := reflect.Zero(t.Type)
	isBytes := t.Kind() == reflect.Slice && t.Item.Kind() == reflect.Uint8 && !t.Item.Is(ownJSON)
	switch {
	case t.Is(jsontype.Time):
		return Time, true
	case t.Is(ownJSON), isBytes:
		return Text, false
	case t.Type == reflect.TypeFor[json.Number](), zero.CanInt(), zero.CanUint(), zero.CanFloat():
		return Number, true
	case t.Kind() == reflect.String:
		return Text, true
	case t.Kind() == reflect.Bool:
		return Bool, true
	}
	return "", false
}

// jsonOf returns how the type stores a value of a field, or null if it cannot.
func (k *Typed) jsonOf(f *typedField, v reflect.Value) (text string) {
	defer func() {
		if recover() != nil { // A type's JSON method may panic on the zero value.
			text = null
		}
	}()
	if t, isTime := reflect.TypeAssert[time.Time](v); isTime {
		v = reflect.ValueOf(t.UTC()) // JSON would drop the seconds of a zone's offset.
	}
	text, err := strictjson.MarshalWithin(k.root.Written(), jsontype.Addressable(v).Addr().Interface())
	switch {
	case err != nil:
		return null
	case f.isQuoted():
		return quote(text)
	}
	return text
}

func quote(text string) string { return string(jsontext.AppendQuoted(nil, text)) }

// formsOfAll returns the [Lookup.Values] for some values of the first fields.
func (k *Typed) formsOfAll(values []any) ([][]string, error) {
	if len(values) > len(k.fields) {
		return nil, k.spec.tooManyValues()
	}
	all := make([][]string, len(values))
	for i, value := range values {
		if all[i] = k.formsOf(i, value); all[i] == nil {
			reason := fmt.Sprintf("is a %T that is not a valid %v", value, k.fields[i].value)
			return nil, &engine.InvalidError{Field: fmt.Sprintf("the value for %q", unescape(k.spec[i].Name)), Reason: reason}
		}
	}
	return all, nil
}

// formsOf returns the JSON of each form in which a value may be stored in the field i, beginning with the one that the type
// writes. Only the zero value can have two: it may be written out, or be missing, for which the form is null. A nil value
// counts as missing, and suits only an optional field. The result is nil if the value does not suit the field.
func (k *Typed) formsOf(i int, value any) []string {
	f := &k.fields[i]
	given := indirect(reflect.ValueOf(value))
	if isNil := !given.IsValid(); isNil {
		if !f.isOptional {
			return nil
		}
		return k.zeroForms(i, null, f.zero)
	}
	v := k.convert(f, given)
	if !v.IsValid() {
		return nil
	}
	text := k.jsonOf(f, v)
	isZero := text == f.zero
	switch {
	case isZero && (f.omitsZero || text == null):
		return k.zeroForms(i, null, f.zero)
	case isZero:
		return k.zeroForms(i, f.zero, null)
	case text == null: // The type cannot encode it.
		return nil
	}
	return []string{text}
}

// zeroForms returns the written form of the zero value in the field i. It adds the other form if that has a different key,
// as it does for a type that writes its zero value as a text of its own.
func (k *Typed) zeroForms(i int, written, other string) []string {
	if k.spec[i].Kind != Text || isEmpty(k.fields[i].zero) {
		return []string{written}
	}
	return []string{written, other}
}

// indirect follows pointers. The result is invalid for nil.
func indirect(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer {
		v = v.Elem()
	}
	return v
}

// convert returns a value in the type of a field. The result is invalid if that would lose something.
func (k *Typed) convert(f *typedField, v reflect.Value) reflect.Value {
	to := f.value.Type
	switch {
	case v.Kind() == reflect.String && !utf8.ValidString(v.String()):
		return reflect.Value{}
	case v.Type() == to:
		return v
	case v.Kind() == reflect.String && (to.Kind() != reflect.String || f.value.Is(ownJSON)):
		return k.parse(f, v.String())
	case !v.CanConvert(to):
		return reflect.Value{}
	}
	converted := v.Convert(to)
	if !isSameValue(v, converted) {
		return reflect.Value{}
	}
	return converted
}

// isSameValue reports whether a conversion has kept a number's exact value, or the kind of anything else.
func isSameValue(v, converted reflect.Value) bool {
	before, after := exactNumber(v), exactNumber(converted)
	if before == nil {
		return v.Kind() == converted.Kind()
	}
	return after != nil && after.Cmp(before) == 0
}

// parse returns the value of a field that a string stands for, or an invalid value. The string may be the text of a time or of
// a type with its own JSON, or the decimal text of an integer.
func (k *Typed) parse(f *typedField, text string) reflect.Value {
	kind, isOrdered := kindOf(f.value)
	var candidates []string // the JSON that the string may stand for
	if kind == Time || !isOrdered {
		candidates = append(candidates, quote(text))
	}
	_, isInteger := new(big.Int).SetString(text[:min(len(text), maxText)], 10) // The bound keeps a long text cheap.
	if isInteger && f.isTextOrInteger(kind) {
		candidates = append(candidates, text)
	}
	for _, candidate := range candidates {
		into := reflect.New(f.value.Type)
		if json.Valid([]byte(candidate)) && strictjson.UnmarshalWithin(k.root, candidate, into.Interface()) == nil {
			return into.Elem()
		}
	}
	return reflect.Value{}
}

// exactNumber returns nil unless v is a finite number.
func exactNumber(v reflect.Value) *big.Rat {
	switch {
	case v.CanInt():
		return new(big.Rat).SetInt64(v.Int())
	case v.CanUint():
		return new(big.Rat).SetUint64(v.Uint())
	case v.CanFloat():
		return new(big.Rat).SetFloat64(v.Float())
	}
	return nil
}
