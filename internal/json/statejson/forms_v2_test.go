//go:build (go1.27 && goexperiment.jsonv2) || go1.28

package statejson_test

import (
	v1 "encoding/json"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"maps"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/internal/json/strictjson"
	"github.com/quorate/quorate/internal/testing/testkit"
)

type (
	// These are written as euros, so that each form is also a valid text of the other.
	cents        float64
	pointerCents float64
	writtenCents float64
	readCents    float64
	allCents     float64

	// asList and asObject have another shape than their fields.
	asList   struct{ A, B string }
	asObject struct{ Secret string }
)

func writeEuros[T ~float64](e *jsontext.Encoder, c T) error {
	return json.MarshalEncode(e, float64(c)/100)
}

func readEuros[T ~float64](d *jsontext.Decoder, c *T) error {
	var euros float64
	err := json.UnmarshalDecode(d, &euros)
	*c = T(euros * 100)
	return err
}

func (c cents) MarshalJSONTo(e *jsontext.Encoder) error             { return writeEuros(e, c) }
func (c *cents) UnmarshalJSONFrom(d *jsontext.Decoder) error        { return readEuros(d, c) }
func (c *pointerCents) MarshalJSONTo(e *jsontext.Encoder) error     { return writeEuros(e, *c) }
func (c *pointerCents) UnmarshalJSONFrom(d *jsontext.Decoder) error { return readEuros(d, c) }
func (c writtenCents) MarshalJSONTo(e *jsontext.Encoder) error      { return writeEuros(e, c) }
func (c *readCents) UnmarshalJSONFrom(d *jsontext.Decoder) error    { return readEuros(d, c) }
func (c allCents) MarshalJSONTo(e *jsontext.Encoder) error          { return writeEuros(e, c) }
func (c *allCents) UnmarshalJSONFrom(d *jsontext.Decoder) error     { return readEuros(d, c) }
func (c allCents) MarshalJSON() ([]byte, error)                     { return json.Marshal(c) }
func (c *allCents) UnmarshalJSON(b []byte) error                    { return json.Unmarshal(b, c) }

func (l asList) MarshalJSONTo(e *jsontext.Encoder) error {
	return json.MarshalEncode(e, []string{l.A, l.B})
}

func (l *asList) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	var list [2]string
	err := json.UnmarshalDecode(d, &list)
	*l = asList{list[0], list[1]}
	return err
}

func (o asObject) MarshalJSONTo(e *jsontext.Encoder) error {
	return json.MarshalEncode(e, map[string][]byte{"sealed": []byte(o.Secret)})
}

func (o *asObject) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	var object map[string][]byte
	err := json.UnmarshalDecode(d, &object)
	o.Secret = string(object["sealed"])
	return err
}

func init() {
	recordings = append(recordings, "testdata/0.8-go1.27.json.gz")
	maps.Copy(subjects, map[string]reflect.Type{
		"v1 and v2":  reflect.TypeFor[allCents](),
		"v2":         reflect.TypeFor[cents](),
		"v2 embed":   withTag[struct{ C cents }](",embed"),
		"v2 list":    reflect.TypeFor[asList](),
		"v2 object":  reflect.TypeFor[asObject](),
		"v2 pointer": reflect.TypeFor[pointerCents](),
		"only to":    reflect.TypeFor[writtenCents](),
		"only from":  reflect.TypeFor[readCents](),
	})
}

func TestV2MethodIsCalledOrTheValueIsRefused(t *testing.T) {
	warnings := recordWarnings(t)
	type withUnexported struct {
		Price cents
		cache int
	}
	for _, c := range []struct {
		value any
		text  string // empty for a refusal
	}{
		{&box[cents]{1250}, ""},
		{&box[cents]{0}, `{"V":0}`},
		{&box[map[string]pointerCents]{map[string]pointerCents{"a": 1250}}, ""},
		{&box[asObject]{asObject{"a"}}, `{"V":{"sealed":"YQ=="}}`},
		{&asObject{"a"}, `{"sealed":"YQ=="}`},
		{&withUnexported{Price: 1250, cache: 0}, `{"Price":12.5}`},
	} {
		typ := reflect.TypeOf(c.value).Elem()
		text, err := statejson.New(typ).Encode("{}", new(string), c.value)
		if text != c.text || warnings[typ.String()] > 0 {
			t.Errorf("%s: %s, %v, %d warnings; want %s", typ, text, err, warnings[typ.String()], c.text)
		} else if err == nil {
			if err := readsAs(text, c.value); err != nil {
				t.Errorf("%s: %v", typ, err)
			}
		}
	}
}

type (
	// masked has only a method that writes, on its pointer.
	masked string
	// printable has a v1 method on its value, and v2 methods on its pointer.
	printable struct{ asObject asObject }
)

func (*masked) MarshalJSONTo(e *jsontext.Encoder) error { return json.MarshalEncode(e, "***") }

func (p printable) MarshalText() ([]byte, error)             { return []byte(p.asObject.Secret), nil }
func (p *printable) MarshalJSONTo(e *jsontext.Encoder) error { return p.asObject.MarshalJSONTo(e) }

func (p *printable) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	return p.asObject.UnmarshalJSONFrom(d)
}

func TestPointerMethodIsNeverLeftOut(t *testing.T) {
	recordWarnings(t)
	for _, value := range []any{masked("secret"), []any{masked("secret")}, box[printable]{printable{asObject{"secret"}}}} {
		for _, marshal := range []func(any) (string, error){strictjson.Marshal, strictjson.MarshalStandard} {
			if text, _ := marshal(value); strings.Contains(text, "secret") {
				t.Errorf("%T: %s", value, text)
			}
		}
	}
}

func TestChangeConvertsWhatWasStoredWithoutItsMethod(t *testing.T) {
	recordWarnings(t)
	type state struct {
		N     int
		Cards []asObject
		Price cents
	}
	const converted = `{"N":2,"Cards":[{"sealed":"YQ=="}],"Price":12.5,"New":1}`
	for _, stored := range []string{
		`{"N":1,"Cards":[{"Secret":"a"}],"Price":1250,"New":1}`,
		`{"N":2,"Cards":[{"Secret":"a"}],"Price":1250,"New":1}`,
		`{"N":1,"Cards":[{"sealed":"YQ=="}],"Price":12.5,"New":1}`,
	} {
		var s state
		codec := statejson.New(reflect.TypeFor[state]())
		if _, err := codec.Decode(stored, "", &s); err != nil {
			t.Fatal(err)
		}
		s.N = 2
		if text, err := codec.Encode(stored, new(string), &s); text != converted {
			t.Errorf("%s became %s, %v", stored, text, err)
		}
	}
}

// FuzzEitherForm checks that a value which was read from any text survives being stored again.
func FuzzEitherForm(f *testing.F) {
	type kept struct {
		Price *cents
		Lists map[int][1]asList
		Parts []asObject
		Home  *Address `json:",embed"`
	}
	f.Add(`{"Parts":[{"Secret":"a"}],"Price":1250,"Lists":{"1":[{"A":"a"},{}]},"Home":{"City":"a"}}`)
	f.Add(`{"Price":12.5,"Lists":{"1":[["a","b"]]},"Parts":[{"sealed":"YQ=="}],"City":"a","Home":null}`)
	f.Add(`{"At":null,"Count":"1","Any":[1],"Next":{"City":"a"}}`)
	f.Fuzz(func(t *testing.T, text string) {
		recordWarnings(t)
		var v kept
		compact := jsontext.Value(text)
		if compact.Compact() != nil {
			return
		}
		_ = strictjson.Unmarshal(string(compact), new(formatted)) // It cannot be stored again, but must not panic.
		if strictjson.Unmarshal(string(compact), &v) != nil {
			return
		}
		if stored, err := strictjson.Marshal(v); err == nil {
			if err := readsAs(stored, &v); err != nil {
				t.Error(err)
			}
		}
	})
}

func TestV2MethodCannotWriteInvalidText(t *testing.T) {
	if text, err := strictjson.Marshal([]any{asList{A: "caf\xe9"}}); !errors.Is(err, strictjson.ErrText) {
		t.Errorf("%s, %v", text, err)
	}
}

func TestAmbiguousEmbeddedNamesAreErrors(t *testing.T) {
	type open struct {
		Name  string
		Extra map[string]any `json:",embed"`
	}
	if text, err := strictjson.Marshal(open{Extra: map[string]any{"Extra": nil}}); err == nil {
		t.Errorf("wrote %s, which reads as an empty map", text)
	}
	var v open
	if err := strictjson.Unmarshal(`{"Name":"outer","Extra":{"Name":"inner"}}`, &v); err == nil {
		t.Errorf("read %+v", v)
	}
}

func TestEmbeddedKeyCannotOverwriteAField(t *testing.T) {
	recordWarnings(t)
	type open[T any] struct {
		Rest T   `json:",embed"`
		B    int `json:",omitempty"`
	}
	for _, key := range []string{"B", "b", "other"} {
		for _, value := range []any{
			open[map[string]any]{map[string]any{key: 7}, 2},
			open[*map[string]any]{&map[string]any{key: 7}, 0},
			open[map[string]v1.Number]{map[string]v1.Number{key: "7"}, 0},
			open[jsontext.Value]{jsontext.Value(`{ "` + key + `": 7 }`), 2},
			[]any{open[map[string]int]{map[string]int{key: 7}, 2}},
		} {
			text, err := strictjson.Marshal(value)
			isRefused := err != nil && strings.Contains(err.Error(), "would overwrite the field B")
			if key == "other" && err != nil || key != "other" && !isRefused {
				t.Errorf("%T with the key %s: %s, %v", value, key, text, err)
			}
		}
	}
}

// These keep data in unexported fields, and have their methods on the pointer.
type (
	private     struct{ n int }
	halfPrivate struct {
		Unit int
		n    int
	}
)

func (p *private) MarshalJSONTo(e *jsontext.Encoder) error     { return json.MarshalEncode(e, p.n) }
func (p *private) UnmarshalJSONFrom(d *jsontext.Decoder) error { return json.UnmarshalDecode(d, &p.n) }

func (p *halfPrivate) MarshalJSONTo(e *jsontext.Encoder) error {
	return json.MarshalEncode(e, struct{ U, N int }{p.Unit, p.n})
}

func (p *halfPrivate) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	var fields struct{ U, N int }
	err := json.UnmarshalDecode(d, &fields)
	*p = halfPrivate{fields.U, fields.N}
	return err
}

type box[T any] struct{ V T }

// checkComesBack stores first as an input, and then changes it to next as a state.
func checkComesBack[T any](t *testing.T, first, next T) {
	t.Helper()
	value := box[T]{first}
	text, err := strictjson.Marshal(value)
	if err == nil {
		err = errors.Join(readsAs(text, &value), statejson.CheckSkipped(value), statejson.CheckRenamed(text, reflect.TypeOf(value), statejson.Origin{Shape: statejson.ShapeOf(reflect.TypeOf(value))}))
	}
	if err != nil {
		t.Errorf("%T: %v", first, err)
	} else if !(formCase{t: reflect.TypeOf(value)}).checkChange(t, text, &box[T]{next}) {
		t.Errorf("%T: a change is refused", first)
	}
}

func TestPointerMethodsStoreUnexportedData(t *testing.T) {
	warnings := recordWarnings(t)
	checkComesBack(t, &private{4}, &private{5})
	checkComesBack(t, private{4}, private{})
	checkComesBack(t, []private{{4}}, []private{{}, {5}})
	checkComesBack(t, map[string]private{"a": {4}}, map[string]private{"a": {5}, "b": {}})
	checkComesBack(t, &halfPrivate{1, 4}, &halfPrivate{1, 5})
	checkComesBack(t, halfPrivate{1, 4}, halfPrivate{1, 5})
	checkComesBack(t, halfPrivate{1, 4}, halfPrivate{1, 0})
	if warnings[reflect.TypeFor[box[*private]]().String()] > 0 {
		t.Error("a type whose methods are always called has got a warning")
	}
	// Release 0.8 wrote these without the methods, and read them back.
	err := errors.Join(readsAs(`{"V":{}}`, &box[private]{}), readsAs(`{"V":{"Unit":1}}`, &box[halfPrivate]{halfPrivate{Unit: 1}}))
	if err != nil {
		t.Error(err)
	}
}

// formatted has the tag option format, next to fields that keep it from the direct reader.
type formatted struct {
	At    time.Time `json:",format:unix"`
	Count int       `json:",string"`
	Any   any
	Next  *formatted
	*hiddenAddress
}

type hiddenAddress Address

func TestFormatOptionIsIgnoredInStoredValues(t *testing.T) {
	const stored = `{"At":"1970-01-01T00:00:05Z","Removed":1,"Count":"2","Any":9007199254740993,"Next":{"Any":1}}`
	want := &formatted{At: time.Unix(5, 0).UTC(), Count: 2, Any: v1.Number("9007199254740993"), Next: &formatted{Any: 1.0}, hiddenAddress: nil}
	if err := readsAs(stored, want); err != nil {
		t.Error(err)
	}
	// The callers of Marshal say that the value cannot be encoded.
	if text, err := strictjson.Marshal(want); !isFormatError(err) || strings.Contains(err.Error(), "cannot be encoded") {
		t.Errorf("%s, %v", text, err)
	}
}

// In release 0.8, store.Object and package workspace read with json.Unmarshal, whoever had written the text.
func TestStandardReaderKeepsTheRightResultsOfEncodingJSON(t *testing.T) {
	testkit.Slow(t)
	recordWarnings(t)
	compared := 0
	for c := range formCases() {
		want := c.value(0)
		isRight := func(unmarshal func([]byte, any) error, text string) bool {
			got := reflect.New(c.t).Interface()
			return unmarshal([]byte(text), got) == nil && reflect.DeepEqual(got, want)
		}
		// After an error the text is empty, and no reader accepts it.
		byApplication, _ := v1.Marshal(c.argument(want))
		byQuorate, _ := strictjson.Marshal(c.argument(want))
		saved, err := strictjson.MarshalStandard(c.argument(want))
		for _, text := range []string{string(byApplication), byQuorate} {
			if !isRight(v1.Unmarshal, text) {
				continue
			}
			compared++
			if !isRight(strictjson.UnmarshalStandard, text) {
				t.Errorf("%s: %s is misread", c.name, text)
			}
			if !isRight(strictjson.UnmarshalStandard, saved) {
				t.Errorf("%s: saved as %s, %v", c.name, saved, err)
			}
		}
	}
	if t.Logf("%d texts were compared", compared); compared < 4000 {
		t.Error("too few texts were compared")
	}
}
