//go:build extra

package datatest

import (
	"testing"

	"github.com/quorate/quorate/actor/fleet/internal/data/stream"
)

func FuzzCursorAndEntry(f *testing.F) {
	f.Add("17-0123456789abcdef", `{"key":"k","attempt":"a","at":"2030-01-01T00:00:00Z","data":[1]}`)
	f.Add("+1-", `{"data":`)
	f.Fuzz(func(t *testing.T, after, text string) {
		c, err := stream.ParseCursor(after)
		if again, _ := stream.ParseCursor(c.String()); err == nil && (c.String()[0] == '-' || again != c) {
			t.Errorf("%q is read as %v, and then as %v", after, c, again)
		}
		if e, _ := stream.Decode[[]int]("x", c, text); e.Cursor != c.String() {
			t.Errorf("the entry has the cursor %q", e.Cursor)
		}
	})
}
