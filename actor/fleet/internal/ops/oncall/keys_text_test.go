//go:build extra

package oncall

import (
	"slices"
	"testing"

	"github.com/quorate/quorate/internal/sql/keys"
)

func FuzzTheValuesOfAKeyAreReadAsTheyAreShown(f *testing.F) {
	f.Add("ann", "")
	f.Add(` Lee, "Bob"`, "a\r\nb=c")
	f.Add(`"`, ",")
	f.Fuzz(func(t *testing.T, a, b string) {
		field := keys.Field{Definition: "d", Name: "a text, b text"}
		for _, values := range [][]string{{a}, {a, b}} {
			shown := FilterBy(field, values...)
			if got, err := shown.texts(); err != nil || !slices.Equal(got, values) {
				t.Errorf("%q is shown as %q, and read as %q: %v", values, shown.Values, got, err)
			}
		}
		if text, err := ParseKeyText(a + ":" + b); err == nil {
			_, _ = KeyFilter{field, text.Values}.Query()
		}
	})
}
