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
