package strictjson

import (
	"encoding/json"
	"math"
	"reflect"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/json/jsontype"
)

type (
	// tagged has a value under each option that may leave it out.
	tagged[T any] struct {
		Always T `json:"<ä b>"`
		Empty  T `json:",omitempty"`
		Zero   T `json:",omitzero"`
	}
	octet uint8
	plain struct {
		S tagged[string]
		I tagged[int64]
		U tagged[uint64]
		F tagged[float64]
		G tagged[float32]
		B tagged[bool]
		inlined
		T tagged[time.Time]
		P tagged[*int64]
		L tagged[[]string]
		Y tagged[[]octet]
		A tagged[[2]byte]
		M tagged[map[string]map[int64]string]
		N tagged[struct{}]
		X int `json:"-"`
		*Optional
	}
	neverZero int
)

func (neverZero) IsZero() bool { return false }

func thrice[T any](v T) tagged[T] { return tagged[T]{v, v, v} }

// writesDirectly also checks that the text is that of encoding/json.
func writesDirectly(t *testing.T, v any) bool {
	t.Helper()
	got, ok := encodeDirect(reflect.ValueOf(v), jsontype.Of(reflect.TypeOf(v)))
	if want, err := encode(v); ok && got != want {
		t.Errorf("got %s\nwant %s, %v", got, want, err)
	}
	return ok
}

func FuzzWriter(f *testing.F) {
	for i, s := range []string{"", ",", "a long text with \"quotes\", <&>\\ \x00\b\f\x7f\n", "\u2028€\u2029", "\ufffdé", "\xff"} {
		for _, x := range []float64{0, math.Copysign(0, -1), 0.1, -1e-6, 1e-7, 1e21, 1e39, math.NaN()} {
			f.Add(s, int64(-i), x)
		}
	}
	f.Fuzz(func(t *testing.T, s string, n int64, x float64) {
		v := plain{
			S: thrice(s), I: thrice(n), U: thrice(uint64(n)), F: thrice(x), G: thrice(float32(x)), B: thrice(n < 0),
			T: thrice(time.Time{}.Add(time.Duration(n)).In(time.FixedZone("", 3600))), P: thrice(&n), L: thrice([]string{s, "", s}[:n&3]),
			Y: thrice([]octet(s)), A: thrice([2]byte{byte(n)}), X: 1, Optional: &Optional{},
			M: thrice(map[string]map[int64]string{s: {n: s, 9: "", 10: ""}, s + " ": {}, s + "\n": nil}),
		}
		valid := utf8.ValidString(s) && !math.IsNaN(x) && !math.IsInf(float64(float32(x)), 0)
		if writesDirectly(t, v) != valid || writesDirectly(t, &v) != valid {
			t.Errorf("written directly: want %t", valid)
		}
	})
}

func TestWriterLeavesTheUnusualToEncodingJSON(t *testing.T) {
	if !writesDirectly(t, plain{}) {
		t.Error("a plain value is not written directly")
	}
	type ring struct{ A, B *ring }
	cycle := &ring{}
	cycle.A, cycle.B = cycle, cycle
	for _, v := range []any{
		cycle, json.Number("1"), json.RawMessage("1"), []any{1}, tagged[neverZero]{}, thrice(new(neverZero)), map[bool]int(nil), map[string]int{"\xff": 1},
		time.Unix(1<<40, 0), time.Unix(0, 0).In(time.FixedZone("", 1)),
		struct {
			N int `json:",string"`
		}{},
		struct {
			C chan int `json:",omitempty"`
		}{},
	} {
		if writesDirectly(t, v) {
			t.Errorf("%T is written directly", v)
		}
	}
}

type lineItem struct {
	SKU, Note string
	Count     int
	Price     float64
	Tags      []string
	Options   map[string]string
	Shipped   time.Time
}

// BenchmarkStep decodes and encodes a state, as each step does.
func BenchmarkStep(b *testing.B) {
	items := make([]lineItem, 100)
	for i := range items {
		items[i] = lineItem{"sku-0815-4711", "ring twice, then wait", i, 19.99, []string{"new", "sale"}, map[string]string{"size": "M", "fit": "slim"}, time.Unix(2e9, 0).UTC()}
	}
	text, err := Marshal(items)
	if err != nil {
		b.Fatal(err)
	}
	for _, c := range []struct {
		name string
		run  func() error
	}{
		{"decode", func() error { return Unmarshal(text, new([]lineItem)) }},
		{"decode-standard", func() error { return json.Unmarshal([]byte(text), new([]lineItem)) }},
		{"encode", func() error { _, err := Marshal(&items); return err }},
		{"encode-standard", func() error { _, err := json.Marshal(&items); return err }},
	} {
		b.Run(c.name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				if err := c.run(); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
