package joblist

import "testing"

func FuzzCursor(f *testing.F) {
	f.Add(cursor{{Order: 7, ID: "a"}}.String())
	f.Fuzz(func(t *testing.T, text string) {
		c, err := parseCursor(text)
		if err != nil {
			return
		}
		if again, err := parseCursor(c.String()); err != nil || again != c {
			t.Errorf("%v became %v: %v", c, again, err)
		}
	})
}

func FuzzIDCursor(f *testing.F) {
	f.Add(idCursor{ID: "a b", Rank: 7}.String())
	f.Fuzz(func(t *testing.T, text string) {
		c, err := parseIDCursor(text)
		if err != nil {
			return
		}
		if again, err := parseIDCursor(c.String()); err != nil || again != c {
			t.Errorf("%v became %v: %v", c, again, err)
		}
	})
}
