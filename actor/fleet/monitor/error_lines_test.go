//go:build extra

package monitor_test

import (
	"context"
	"fmt"
	"regexp"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
)

var textOfRow = regexp.MustCompile(`<a class="error"[^>]*>([^<]*)</a>`)

func TestErrorsThatDifferInALaterLineHaveTheirOwnRows(t *testing.T) {
	for _, definition := range []string{"parks", "fails", "retries"} {
		t.Run(definition, func(t *testing.T) {
			atPost(t, func(t *testing.T, p post) {
				p.failWithInput()
				for i, id := range []string{"a", "b", "c"} {
					p.send(definition, id, fmt.Sprintf("gw\norder %d\ntimeout", i))
				}
				p.send(definition, "d", "gw\norder 7\nfraud")
				p.send(definition, "e", "gw\norder 8\nfraud")
				p.send(definition, "f", "gw")
				rows := rowOfErrors.FindAllString(p.get(""), -1)
				if len(rows) != 3 {
					t.Fatalf("there are %d rows: %s", len(rows), rows)
				}
				for i, want := range []struct{ text, ids string }{
					{`^gw … order \d … timeout$`, "a b c"},
					{`^gw … order \d … fraud$`, "d e"},
					{`^gw$`, "f"},
				} {
					if got := textOfRow.FindStringSubmatch(rows[i])[1]; !regexp.MustCompile(want.text).MatchString(got) {
						t.Errorf("row %d says %q", i, got)
					}
					if got := p.listed(links(rows[i])[0]); got != want.ids {
						t.Errorf("row %d leads to %q, not %q", i, got, want.ids)
					}
					wants(t, p.question(fieldsOf(rows[i])), fmt.Sprintf("Retry %d ", 3-i))
				}
				for _, page := range []string{p.get(links(rows[1])[0]), p.question(fieldsOf(rows[1]))} {
					wants(t, page, "gw … order # … fraud")
				}
			})
		})
	}
}

func TestPanicsAtOnePlaceShareARow(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		fleet.Job(p.f.Fleet, "panics", func(_ context.Context, l letter) (int, error) { panic("no " + l.To) }, fleet.WithMaxAttempts(1))
		for i := range 5 {
			p.send("panics", fmt.Sprint("p", i), fmt.Sprint("order ", i))
		}
		rows := rowOfErrors.FindAllString(p.get(""), -1)
		if len(rows) != 1 {
			t.Fatalf("there are %d rows: %s", len(rows), rows)
		}
		lacks(t, rows[0], "goroutine")
		wants(t, p.question(fieldsOf(rows[0])), "Retry 5 ")
	})
}
