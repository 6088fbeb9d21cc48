//go:build extra

package joblist_test

import (
	"testing"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
)

func FuzzCursor(f *testing.F) {
	seed, _ := joblist.ParseCursor("")
	seed[0].Order, seed[0].ID = 7, "a"
	f.Add(seed.String())
	f.Fuzz(func(t *testing.T, text string) {
		c, err := joblist.ParseCursor(text)
		if err != nil {
			return
		}
		if again, err := joblist.ParseCursor(c.String()); err != nil || again != c {
			t.Errorf("%v became %v: %v", c, again, err)
		}
	})
}

func FuzzIDCursor(f *testing.F) {
	seed, _ := joblist.ParseIDCursor("")
	seed.ID, seed.Rank = "a b", 7
	f.Add(seed.String())
	f.Fuzz(func(t *testing.T, text string) {
		c, err := joblist.ParseIDCursor(text)
		if err != nil {
			return
		}
		if again, err := joblist.ParseIDCursor(c.String()); err != nil || again != c {
			t.Errorf("%v became %v: %v", c, again, err)
		}
	})
}
