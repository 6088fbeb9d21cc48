//go:build extra

package monitor_test

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
)

var textOfRow = regexp.MustCompile(`<a class="error"[^>]*>([^<]*)</a>`)

func TestErrorsThatDifferInALaterLineHaveTheirOwnRows(t *testing.T) {
	for _, definition := range []string{"parks", "fails", "retries"} {
		t.Run(definition, func(t *testing.T) {
			atPost(t, func(t *testing.T, p post) {
				p.failWithInput()
				for i, id := range strings.Fields("a b c d e f") {
					p.send(definition, id, fmt.Sprintf("gw\norder %d\ntimeout", i))
				}
				p.send(definition, "g", "gw\norder 7\nfraud")
				p.send(definition, "h", "gw\norder 7\nfraud")
				p.send(definition, "i", "gw")
				rows := closedRows(p.get(""))
				if len(rows) != 3 {
					t.Fatalf("there are %d rows: %s", len(rows), rows)
				}
				for i, want := range []struct{ text, ids string }{
					{`^gw … order # … timeout$`, "a b c d e f"},
					{`^gw … order 7 … fraud$`, "g h"},
					{`^gw$`, "i"},
				} {
					if got := textOfRow.FindStringSubmatch(rows[i])[1]; !regexp.MustCompile(want.text).MatchString(got) {
						t.Errorf("row %d says %q", i, got)
					}
					if got := p.listed(links(rows[i])[0]); got != want.ids {
						t.Errorf("row %d leads to %q, not %q", i, got, want.ids)
					}
					wants(t, p.question(fieldsOf(rows[i])), fmt.Sprintf("Retry %d ", len(strings.Fields(want.ids))))
				}
				for _, page := range []string{p.get(links(rows[1])[0]), p.question(fieldsOf(rows[1]))} {
					wants(t, page, "gw … order 7 … fraud")
				}
			})
		})
	}
}

func TestPanicsAtOnePlaceShareARow(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		fleet.Job(p.f.Fleet, "panics", func(_ context.Context, l letter) (int, error) { panic("no " + l.To) }, fleet.WithMaxAttempts(1))
		for i := range 6 {
			p.send("panics", fmt.Sprint("p", i), fmt.Sprint("order ", i))
		}
		rows := closedRows(p.get(""))
		if len(rows) != 1 {
			t.Fatalf("there are %d rows: %s", len(rows), rows)
		}
		lacks(t, rows[0], "goroutine")
		wants(t, p.question(fieldsOf(rows[0])), "Retry 6 ")
	})
}
