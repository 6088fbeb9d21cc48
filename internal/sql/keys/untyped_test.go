package keys

import (
	"encoding/json"
	"testing"
)

func TestASampleShowsTheKindsOfAKey(t *testing.T) {
	const aTime = `"2026-03-01T09:00:00+01:00"`
	for _, c := range []struct {
		text   string
		values []string // of the member a
		want   string   // empty for a refusal
	}{
		{"a", nil, "a"},
		{"a.b", nil, "a.b"},
		{"a", []string{`"x"`, `-12`, `null`}, "a"},
		{"a", []string{aTime, `""`}, "a"},
		{"a", []string{aTime, `null`}, "a time"},
		{"a", []string{`1`, `1e21`}, "a number"},
		{"a", []string{`[]`, `[null,true]`}, "a []bool"},
		{"a.b", []string{`{"b":1}`, `null`}, "a.b number"},
		{"lower(a)", []string{aTime}, "lower(a) text"},
		{"a text, a desc", []string{aTime}, "a text, a time desc"},
		{"ä", nil, ""},
		{"a asc", nil, ""},
		{"a asc", []string{`"x"`, `1`}, ""},
		{"a", []string{`[]`}, ""},
		{"a", []string{`["x"]`, `"x"`}, ""},
		{"a", []string{`{}`}, ""},
		{"lower(a)", []string{`1`}, ""},
		{"a, a", []string{`[1]`}, ""},
	} {
		sample := Sample{`{}`}
		for _, value := range c.values {
			sample = append(sample, `{"a":`+value+`}`)
		}
		spec, _ := Parse(c.text)
		got, err := sample.NameOf(spec)
		if (err != nil) != (c.want == "") || err == nil && got != c.want {
			t.Errorf("%q in %s: %q, %v, want %q", c.text, sample, got, err, c.want)
		}
	}
}

func FuzzAWrittenValueFindsItsRecord(f *testing.F) {
	for _, text := range []string{"", "x", "-1.5e3", " 1", "true", "null", "[1]", `"`, "2026-03-01T09:00:00Z", "\xff"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, kind := range []Kind{Text, Number, Bool, Time} {
			field := Field{"d", "a " + string(kind)}
			lookup, err := LookupOfTexts(field, []string{text})
			if err != nil {
				continue
			}
			label, err := lookup.Label()
			if err != nil {
				continue
			}
			context := `{"a":` + lookup.Values[0][0] + `}`
			selections, err := SelectAll("d", []Label{label}, nil, nil)
			if err != nil || !json.Valid([]byte(context)) || !selections[0].Matches(context) {
				t.Fatalf("the %s %q does not find %s: %v", kind, text, context, err)
			}
			if got := (Part{Name: "a", Kind: kind}).TextsIn(context); got[0] != text {
				t.Fatalf("the %s %q is shown as %q", kind, text, got)
			}
		}
	})
}
