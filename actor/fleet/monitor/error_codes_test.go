//go:build extra

package monitor_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
)

const failedToSend = "送信に失敗しました（ステータスコード：%d）"

func TestErrorsWithFewTextsHaveTheirOwnRows(t *testing.T) {
	testkit.Slow(t)
	for _, definition := range []string{"parks", "fails", "retries", "steps", "handles"} {
		t.Run(definition, func(t *testing.T) {
			atPost(t, func(t *testing.T, p post) {
				p.failWithInput()
				texts := []string{fmt.Sprintf(failedToSend, 21), fmt.Sprintf(failedToSend, 7)}
				for i, id := range []string{"a", "b", "c"} {
					p.send(definition, id, texts[i/2])
				}
				rows := rowOfErrors.FindAllString(p.get("?errors=all"), -1)
				if len(rows) != 2 {
					t.Fatalf("there are %d rows: %.2000s", len(rows), rows)
				}
				for i, want := range []string{"a b", "c"} {
					if got := p.listed(links(rows[i])[0]); got != want {
						t.Errorf("row %d leads to %q, not %q", i, got, want)
					}
					if definition != "handles" {
						question := p.question(fieldsOf(rows[i]))
						wants(t, question, fmt.Sprintf("Retry %d ", 2-i), texts[i]+"</li>")
						lacks(t, question, texts[1-i]+"</li>")
					}
				}
			})
		})
	}
}

func TestErrorsWithManyTextsShareARowThatOpens(t *testing.T) {
	testkit.Slow(t)
	for pattern, failure := range map[string]func(i int) string{
		"order # not found":      func(i int) string { return fmt.Sprintf("order %d not found", 501+i) },
		"注文#の決済失敗":               func(i int) string { return fmt.Sprintf("注文%dの決済失敗", 501+i) },
		"user #-#-#-#-# is gone": func(i int) string { return fmt.Sprintf("user 0b5c2f6e-abc%x-4e1f-9a0b-0123456789ab is gone", i) },
	} {
		for _, definition := range []string{"parks", "fails", "retries", "steps"} {
			t.Run(pattern+"/"+definition, func(t *testing.T) {
				atPost(t, func(t *testing.T, p post) {
					p.failWithInput()
					var ids []string
					for i := range 16 {
						ids = append(ids, string(rune('a'+i)))
						p.send(definition, ids[i], failure(min(i, 13)))
					}
					page := p.get("?errors=all")
					if n := strings.Count(page, "Most frequent texts"); n != 1 {
						t.Fatalf("%d rows open: %s", n, page)
					}
					rows := strings.Split(page, `<span class="n">`)[1:]
					if len(rows) != 11 {
						t.Fatalf("there are %d rows, want one with ten texts: %s", len(rows), page)
					}
					for i, want := range []struct {
						text string
						ids  []string
					}{{pattern, ids}, {failure(13), ids[13:]}} {
						wants(t, rows[i], ">"+want.text+"</a>")
						link := links(rows[i])[0]
						if got := p.listed(link); got != strings.Join(want.ids, " ") {
							t.Errorf("%q leads to %q, not %q", want.text, got, want.ids)
						}
						if definition != "steps" {
							wants(t, link, "view=list")
						}
						wants(t, p.question(fieldsOf(rows[i])), fmt.Sprintf("Retry %d ", len(want.ids)))
					}
				})
			})
		}
	}
}

func TestAConfirmationListsTheErrorsThatItCovers(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.failWithInput()
		for _, definition := range []string{"parks", "fails", "handles"} {
			for i, text := range []string{"no route", "no route", "declined"} {
				p.send(definition, fmt.Sprint(definition, i), text)
			}
		}
		for _, fields := range []string{
			"do=retry-list&definition=fails", "do=cancel-list&definition=parks", "do=delete-rows" + p.ticks("definition=fails"),
			"do=replay&definition=parks", "do=discard&definition=parks", "do=delete&definition=handles",
		} {
			wants(t, p.question(fields), "<li>2 × no route</li><li>1 × declined</li>")
		}
	})
}

func TestBrowserRetriesOnlyTheErrorOfARow(t *testing.T) {
	b := browseByHand(t)
	for state, job := range map[string]subject{"parked": parkedJob, "failed": failedJob} {
		t.Run(state, func(t *testing.T) {
			o := b.at(t, func(f *fleet.Fleet) { job.define(f, "mail") })
			unavailable, refused := fmt.Sprintf(failedToSend, 503), fmt.Sprintf(failedToSend, 400)
			for i, text := range slices.Concat(slices.Repeat([]string{unavailable}, 9), slices.Repeat([]string{refused}, 7)) {
				o.desk.send("mail", fmt.Sprint("mail/", i), fleet.Start, letter{Template: text})
			}
			o.desk.await("?", "<h1>16 "+state)
			o.open(o.site)
			o.picture("codes-" + state)
			o.shows(unavailable, refused)
			o.click("Retry all")
			o.picture("codes-question-" + state)
			o.shows("9 × " + unavailable)
			lacks(t, o.text(), refused)
			o.click("Yes, retry 9 jobs")
			o.shows(map[string]string{"parked": "To be retried: 9 jobs", "failed": "9 changed"}[state])
		})
	}
}

func TestBrowserRetriesOneTextOfARow(t *testing.T) {
	o := browseByHand(t).at(t, func(f *fleet.Fleet) { parkedJob.define(f, "mail") })
	for i := range 20 {
		o.desk.send("mail", fmt.Sprint("mail/", i), fleet.Start, letter{Template: fmt.Sprintf("order %d not found", 501+min(i, 16))})
	}
	o.desk.await("?", "<h1>20 parked")
	o.open(o.site)
	o.shows("order # not found")
	lacks(t, o.text(), "order 517")
	o.js(`document.querySelector(".failing summary").click()`)
	o.picture("texts")
	o.shows("order 517 not found")
	o.click("Retry")
	o.click("Yes, retry 4 jobs")
	o.shows("To be retried: 4 jobs")
}
