package stream

import "testing"

func FuzzCursorAndEntry(f *testing.F) {
	f.Add("17-0123456789abcdef", `{"key":"k","attempt":"a","at":"2030-01-01T00:00:00Z","data":[1]}`)
	f.Add("+1-", `{"data":`)
	f.Fuzz(func(t *testing.T, after, text string) {
		c, err := parseCursor(after)
		if again, _ := parseCursor(c.String()); err == nil && (c.place < 0 || again != c) {
			t.Errorf("%q is read as %v, and then as %v", after, c, again)
		}
		if e, _ := decode[[]int]("x", row{c, text}); e.Cursor != c.String() {
			t.Errorf("the entry has the cursor %q", e.Cursor)
		}
	})
}
