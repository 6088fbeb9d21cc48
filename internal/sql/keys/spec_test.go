package keys

import (
	"cmp"
	"encoding/json"
	"errors"
	"math"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/store/engine"
)

func TestParse(t *testing.T) {
	for text, want := range map[string]string{
		"email":                           "email",
		" age  ASC ":                      "age asc",
		"a asc,lower ( b.c )DESC":         "a, lower(b.c) desc",
		`a\.b []number desc,	time time`:   `a\.b []number desc, time time`,
		"desc desc, lower, text text asc": "desc desc, lower, text text",
	} {
		if spec, err := Parse(text); err != nil || spec.String() != want {
			t.Errorf("%q gives %q, %v, want %q", text, spec, err, want)
		}
	}
	for _, text := range []string{"", "a,", "a b", "a desc asc", "upper(a)", "lower(a", `"a"`, `a\b`, "a;", "a,b,c,d,e,f", "a []text, b []text", "lower(a) time", "a []", strings.Repeat("a", 257)} {
		if _, err := Parse(text); !errors.Is(err, engine.ErrInvalid) {
			t.Errorf("%q gives %v", text, err)
		}
	}
}

// FuzzParse checks that the normal form of a key is stable, and that a refusal of the triggers would name it whole.
func FuzzParse(f *testing.F) {
	for _, text := range []string{"a", "tenant, lower(email)", `a\.b.c []time desc, d bool`, "é text asc", "..", "a,,b"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		spec, err := Parse(text)
		if err != nil {
			if !errors.Is(err, engine.ErrInvalid) {
				t.Fatal(err)
			}
			return
		}
		if again, err := Parse(spec.String()); err != nil || again.String() != spec.String() {
			t.Fatalf("%q gives %q, which gives %q, %v", text, spec, again, err)
		}
		refusal := &engine.StatementError{Message: declared.KeyTaken + "<" + spec.String() + ">'"}
		if field, _ := Refusal(refusal, declared.KeyTaken); field != spec.String() {
			t.Fatalf("the refusal of %q names %q", spec, field)
		}
	})
}

// FuzzSelect checks that no label makes a query panic.
func FuzzSelect(f *testing.F) {
	f.Add("a text, b number desc", `{"given":1,"prefixes":["p\u0001\u0001"]}`, 1.5)
	f.Add("", `{"Field":"key"}`, 0.0)
	f.Add("a number", `{"given":0,"prefixes":[""]}`, math.Inf(1))
	f.Fuzz(func(t *testing.T, name, value string, from float64) {
		selections, err := SelectAll("d", []Label{{LabelPrefix + name, value}}, from, nil)
		if err == nil {
			selections[0].Matches(`{"a":1}`)
		} else if !errors.Is(err, engine.ErrInvalid) {
			t.Fatal(err)
		}
	})
}

func FuzzNumbersSortAsInGo(f *testing.F) {
	f.Add(0.1, math.Nextafter(0.1, 1))
	f.Add(-1e21, -1e20)
	f.Add(math.Copysign(0, -1), 0.0)
	f.Fuzz(func(t *testing.T, a, b float64) {
		encode := func(x float64) string {
			text, err := json.Marshal(x)
			if err != nil {
				t.Skip("JSON has only finite numbers")
			}
			encoded, _ := Spec{{Kind: Number, Direction: Descending}}.encode(0, string(text))
			return encoded
		}
		if got := strings.Compare(encode(a), encode(b)); got != cmp.Compare(b, a) {
			t.Errorf("%v and %v compare as %d", a, b, got)
		}
	})
}
