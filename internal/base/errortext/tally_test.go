package errortext_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/base/errortext"
)

func TestATallyShowsARareWording(t *testing.T) {
	const rare = "order 7: fraud"
	for _, c := range []struct {
		name        string
		text        func(i int) string
		lines, rest int
	}{
		{"the same text", func(int) string { return "order 1: smtp 5.1.1" }, 2, 0},
		{"a few ids", func(i int) string { return fmt.Sprintf("order %d: smtp 5.1.1", i%5) }, 6, 0},
		{"too many ids to list", func(i int) string { return fmt.Sprintf("order %d: smtp 5.1.1", i%6) }, 2, 0},
		{"more ids than it remembers", func(i int) string { return fmt.Sprintf("order %d: smtp 5.1.1", i) }, 2, 0},
		{"many wordings", func(i int) string { return strings.Repeat("a", 1+i%30) }, 20, 1100},
	} {
		var tally errortext.Tally
		for i := range 3000 {
			tally.Add(c.text(i), 1)
		}
		tally.Add(rare, 1)
		list, rest := tally.List()
		if len(list) != c.lines || rest != c.rest || !slices.Contains(list, errortext.Counted{Text: rare, Count: 1}) {
			t.Errorf("%s: the list is %v, and leaves out %d", c.name, list, rest)
		}
	}
}
