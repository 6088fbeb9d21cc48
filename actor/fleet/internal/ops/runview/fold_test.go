//go:build extra

package runview

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

func TestFold(t *testing.T) {
	type uses struct {
		kind, name string // the name may have a verb for the number of its use
		n          int
	}
	for about, c := range map[string]struct {
		journal []uses
		shown   int // of the last entries
		want    string
		omitted int
	}{
		"few children":           {[]uses{{"child", "a#%d", 2}}, 2, "a#1, a#2", 0},
		"two names":              {[]uses{{"child", "a#%d", 11}, {"step", "s%d", 1}, {"child", "b#%d", 12}}, 5, "a (11 of 11 have ended), s1, b (12 of 12 have ended)", 0},
		"names from data":        {[]uses{{"child", "user %d", 11}}, 11, "user 1 and others (11 of 11 have ended)", 0},
		"races without children": {[]uses{{"first", "f#%d", 11}}, 1, "f#11", 10},
		"too many other steps":   {[]uses{{"child", "a#%d", 11}, {"step", "s%d", 5}}, 2, "a (11 of 11 have ended), s4, s5", 3},
	} {
		var whole fleet.Journal
		for _, u := range c.journal {
			for i := range u.n {
				at := time.Unix(int64(len(whole.Entries)), 0)
				whole.Entries = append(whole.Entries, fleet.JournalEntry{Index: len(whole.Entries), Kind: u.kind, Name: fmt.Sprintf(u.name, i+1), State: "done", Began: at, Ended: at})
			}
		}
		left := len(whole.Entries) - c.shown
		chart := Fold(&whole, &fleet.Journal{Entries: whole.Entries[left:], Omitted: left})
		var rows []string
		for _, r := range chart.Rows {
			title := r.Title()
			for _, note := range r.Notes() {
				title += " (" + note.Text + ")"
			}
			rows = append(rows, title)
		}
		if got := strings.Join(rows, ", "); got != c.want || chart.Omitted != c.omitted {
			t.Errorf("%s: %q with %d left out, want %q with %d", about, got, chart.Omitted, c.want, c.omitted)
		}
	}
}
