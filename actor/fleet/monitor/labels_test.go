//go:build extra

package monitor

import (
	"slices"
	"testing"

	"github.com/quorate/quorate/store"
)

func TestALabelKeepsItsSpaces(t *testing.T) {
	for _, value := range []string{"山田\u3000太郎", "a\u00a0b", "a  b", "a b"} {
		want := []store.Label{{Name: "name", Value: value}, {Name: "city", Value: "Rome"}}
		if got := parseLabels(" name=" + value + "  city=Rome "); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func FuzzLabelFilter(f *testing.F) {
	for _, seed := range [][2]string{{"city", "New York"}, {"a=b", "c"}, {"a b", ""}, {"url", "x y=z "}, {`"a"`, `"b"`}, {"a", "\xff\n"}} {
		f.Add(seed[0], seed[1])
	}
	f.Fuzz(func(t *testing.T, name, value string) {
		text := labelFilter(name, value)
		if got := parseLabels(text); !slices.Equal(got, []store.Label{{Name: name, Value: value}}) {
			t.Errorf("%q=%q is written as %s, which is read as %q", name, value, text, got)
		}
	})
}
