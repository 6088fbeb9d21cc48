//go:build (go1.27 && goexperiment.jsonv2) || go1.28

package statejson_test

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"maps"
	"reflect"
	"testing"

	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/internal/json/strictjson"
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

func TestV2MethodsAreObeyedUnlessStoredValuesLackThem(t *testing.T) {
	warnings := recordWarnings(t)
	type simple struct{ Price cents }
	type withUnexported struct {
		Price cents
		cache int
	}
	type withBytes struct {
		Price cents
		Data  []byte
	}
	for _, c := range []struct {
		value    any
		text     string
		warnings int
	}{
		{&simple{1250}, `{"Price":1250}`, 1},
		{&withBytes{1250, []byte("a")}, `{"Price":1250,"Data":"YQ=="}`, 1},
		{&withUnexported{Price: 1250, cache: 0}, `{"Price":12.5}`, 0},
	} {
		typ := reflect.TypeOf(c.value).Elem()
		text, err := statejson.New(typ).Encode("{}", new(string), c.value)
		if text != c.text || err != nil {
			t.Fatalf("%s: %s, %v; want %s", typ, text, err, c.text)
		}
		for _, text := range []string{text, `{"Removed":1,` + text[1:]} {
			if err := readsAs(text, c.value); err != nil {
				t.Errorf("%s: %v", typ, err)
			}
			got := reflect.New(typ).Interface()
			if err := strictjson.UnmarshalStandard([]byte(" "+text), got); err != nil || !reflect.DeepEqual(got, c.value) {
				t.Errorf("%s: the store reads %s as %v, %v", typ, text, got, err)
			}
		}
		if n := warnings[typ.String()]; n != c.warnings {
			t.Errorf("%s has %d warnings, want %d", typ, n, c.warnings)
		}
	}
	if warnings[reflect.TypeFor[cents]().String()] > 0 {
		t.Error("a part of a value has got a warning of its own")
	}
}

func TestChangeDoesNotMixTheTwoForms(t *testing.T) {
	recordWarnings(t)
	type pair struct{ A, B asList }
	next := &pair{A: asList{"a", "b"}, B: asList{"c", "changed"}}
	text, err := statejson.New(reflect.TypeFor[pair]()).Encode(`{"A":["a","b"],"B":["c","d"]}`, new(string), next)
	if !errors.Is(err, statejson.ErrMismatch) {
		t.Errorf("%s, %v", text, err)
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
	f.Fuzz(func(t *testing.T, text string) {
		recordWarnings(t)
		var v kept
		if strictjson.UnmarshalStandard([]byte(text), &v) != nil {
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
