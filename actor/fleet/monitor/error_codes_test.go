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

func TestErrorsWithOtherCodesHaveTheirOwnRows(t *testing.T) {
	testkit.Slow(t)
	for name, failure := range map[string]func(id int, isFirst bool) string{
		"HTTP": func(_ int, isFirst bool) string {
			return fmt.Sprintf(failedToSend, map[bool]int{true: 503, false: 400}[isFirst])
		},
		"recurring, beside an id": func(id int, isFirst bool) string {
			return fmt.Sprintf("Auftrag %d: Fehler %d", 395+id, map[bool]int{true: 21, false: 7}[isFirst])
		},
	} {
		for _, definition := range []string{"parks", "fails", "retries", "steps", "handles"} {
			t.Run(name+"/"+definition, func(t *testing.T) {
				atPost(t, func(t *testing.T, p post) {
					p.failWithInput()
					var ids []string
					for i := range 16 {
						ids = append(ids, string(rune('a'+i)))
						p.send(definition, ids[i], failure(i, i < 9))
					}
					rows := rowOfErrors.FindAllString(p.get("?errors=all"), -1)
					if len(rows) != 2 {
						t.Fatalf("there are %d rows: %.2000s", len(rows), rows)
					}
					for i, want := range [][]string{ids[:9], ids[9:]} {
						if got := p.listed(links(rows[i])[0]); got != strings.Join(want, " ") {
							t.Errorf("row %d leads to %q, not %q", i, got, want)
						}
						if definition != "handles" {
							question := p.question(fieldsOf(rows[i]))
							wants(t, question, fmt.Sprintf("Retry %d ", len(want)), " × ", failure(9*i, i == 0)+"</li>")
							lacks(t, question, failure(9-9*i, i == 1)+"</li>")
						}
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

func TestAConfirmationShowsARareValue(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.failWithInput()
		for _, definition := range []string{"parks", "handles"} {
			for i := range 30 {
				p.send(definition, fmt.Sprint(definition, i), fmt.Sprintf("注文%dの決済失敗 コード:%d", 700+i, 1000001*(1+i/29)))
			}
		}
		for _, fields := range []string{"do=retry-list&definition=parks", "do=replay&definition=parks", "do=delete&definition=handles"} {
			wants(t, p.question(fields), "<li>29 × 注文#の決済失敗 コード:1000001</li><li>1 × 注文729の決済失敗 コード:2000002</li>")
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
