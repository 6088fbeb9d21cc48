//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"fmt"
	"html"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// The tests of this file are about the filters and rows that decide what a button reaches.

// failWithInput defines what fails with the text of its input in each way.
func (p post) failWithInput() {
	hopeless := func(_ context.Context, l letter) (int, error) { return 0, fleet.Permanent(errors.New(l.To)) }
	slowly := fleet.WithRetryPause(time.Hour)
	fleet.Job(p.f.Fleet, "parks", hopeless)
	fleet.Job(p.f.Fleet, "fails", hopeless, fleet.WithoutParking())
	fleet.Job(p.f.Fleet, "retries", func(_ context.Context, l letter) (int, error) { return 0, errors.New(l.To) }, slowly)
	flow.Define(p.f.Fleet, "steps", func(r *flow.Run, l letter) (int, error) {
		return flow.Do(r, "charge", func(context.Context, string) (int, error) { return 0, errors.New(l.To) })
	}, slowly)
	fleet.On(fleet.Define[struct{}](p.f.Fleet, "handles"), fleet.Start, func(_ context.Context, s *fleet.Step[struct{}], l letter) error {
		s.Fail(errors.New(l.To))
		return nil
	})
}

var (
	rowOfErrors = regexp.MustCompile(`(?s)<li class="\w+">\s*<span class="n">([^<]*)</span>.*?</li>`)
	linkedID    = regexp.MustCompile(`<th scope="row"><a href="\?id=([^"&]*)`)
)

// listed returns the ids in the rows of a list, in order.
func (p post) listed(address string) string {
	p.t.Helper()
	var ids []string
	for _, m := range linkedID.FindAllStringSubmatch(p.get(address), -1) {
		id, _ := url.QueryUnescape(html.UnescapeString(m[1]))
		ids = append(ids, id)
	}
	slices.Sort(ids)
	return strings.Join(ids, " ")
}

var textsOfRow = regexp.MustCompile(`(?s)<details>.*?</details>`)

// closedRows returns the overview's rows of errors without those inside them.
func closedRows(page string) []string {
	return rowOfErrors.FindAllString(textsOfRow.ReplaceAllString(page, ""), -1)
}

func TestEachErrorHasItsOwnRowAndButton(t *testing.T) {
	testkit.Slow(t)
	post150 := `Post "https://pay.example/` + strings.Repeat("long/", 25) + `%d": `
	huge := "order %d: " + strings.Repeat("much <text> ", 1200)
	for name, errs := range map[string][2]string{
		"without spaces": {"订单%d支付网关超时", "订单%d疑似欺诈已被拒绝"},
		"long address":   {post150 + "context deadline exceeded", post150 + "rejected as fraud"},
		"huge":           {huge + "timed out", huge + "rejected"},
	} {
		for _, definition := range []string{"parks", "fails", "retries", "steps", "handles"} {
			t.Run(name+"/"+definition, func(t *testing.T) {
				atPost(t, func(t *testing.T, p post) {
					p.failWithInput()
					for i, id := range strings.Fields("a b c d e f") {
						p.send(definition, id, fmt.Sprintf(errs[0], 100+i))
					}
					p.send(definition, "g", fmt.Sprintf(errs[1], 200))
					rows := closedRows(p.get("?errors=all"))
					if len(rows) != 2 {
						t.Fatalf("there are %d rows: %.2000s", len(rows), rows)
					}
					for i, want := range []string{"a b c d e f", "g"} {
						if got := p.listed(links(rows[i])[0]); got != want {
							t.Errorf("row %d leads to %q, not %q", i, got, want)
						}
						if definition != "handles" {
							wants(t, p.question(fieldsOf(rows[i])), fmt.Sprintf("Retry %d ", len(strings.Fields(want))))
						}
					}
				})
			})
		}
	}
}

func TestTheLargestProblemComesFirst(t *testing.T) {
	testkit.Slow(t)
	for _, definition := range []string{"parks", "fails"} {
		atPost(t, func(t *testing.T, p post) {
			p.failWithInput()
			for _, wave := range []struct {
				failure string
				n       int
			}{{"timeout", 1500}, {"fraud", 700}} {
				var sent []*actor.DoneFuture
				for i := range wave.n {
					sent = append(sent, p.f.Fleet.Send(t.Context(), definition, fmt.Sprint(wave.failure, i), fleet.Start, letter{To: wave.failure}))
				}
				if _, err := actor.AwaitAll(t.Context(), sent...); err != nil {
					t.Fatal(err)
				}
				p.f.Advance(2 * time.Second)
			}
			var sizes []string
			for _, row := range rowOfErrors.FindAllStringSubmatch(p.get(""), -1) {
				sizes = append(sizes, row[1])
			}
			if got := strings.Join(sizes, " "); got != "1,500 700" {
				t.Errorf("the rows of %s have the sizes %s", definition, got)
			}
			p.answer(p.question("do=delete-list&definition=" + definition))
		})
	}
}

func TestOneErrorOfSeveralDefinitionsIsOneRow(t *testing.T) {
	for _, opts := range [][]fleet.Option{nil, {fleet.WithoutParking()}} {
		atPost(t, func(t *testing.T, p post) {
			names := []string{"ship", "bill", "notify"}
			for _, name := range names {
				fleet.Job(p.f.Fleet, name, func(_ context.Context, l letter) (int, error) { return 0, fleet.Permanent(errors.New(l.To)) }, opts...)
			}
			for _, name := range names {
				p.send(name, name, "dial 10.0.0.1: refused")
				p.send(name, name+"-1", "its own trouble in "+name)
				p.send(name, name+"-2", "its own trouble in "+name)
			}
			first := rowOfErrors.FindString(p.get(""))
			wants(t, first, "refused", "jobs of <b>bill</b>, <b>notify</b>, <b>ship</b>")
			if got := p.listed(links(first)[0]); got != "bill notify ship" {
				t.Errorf("the row leads to %q", got)
			}
			wants(t, p.question(fieldsOf(first)), "Retry 3 ")
		})
	}
}

func TestAStatusSelectsWhatItsRowsDisplay(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.failWithInput()
		release := make(chan struct{})
		defer close(release)
		fleet.Job(p.f.Fleet, "slow", func(context.Context, letter) (int, error) { <-release; return 0, nil }, fleet.WithConcurrency(1))
		p.f.Send("order", "open", "placed", nil)
		p.send("parks", "parked", "no")
		p.send("retries", "retrying", "no")
		p.send("mail", "scheduled", "ann", fleet.At(time.Now().Add(time.Hour)))
		for _, id := range []string{"running", "queued"} {
			p.f.Fleet.Send(t.Context(), "slow", id, fleet.Start, letter{})
			time.Sleep(3 * time.Second)
		}
		for filters, want := range map[string]string{
			"status=queued":                      "",
			"status=running":                     "open",
			"status=queued,running&order=newest": "open",
			"state=parked":                       "",
		} {
			if got := p.listed("?view=executions&" + filters); got != want {
				t.Errorf("%s lists %q, not %q", filters, got, want)
			}
			wants(t, p.get("?view=executions&"+filters), fmt.Sprintf("<b>%d execution", len(strings.Fields(want))))
		}
		wants(t, p.question("do=cancel&status=running"), "Cancel 1 execution?", "leave out jobs that have not ended")
		wants(t, p.question("do=delete&status=queued"), "Delete 0 executions?")
		if got := p.listed(linkWith(t, p.get("?view=executions&state=parked"), "state=parked&view=list")); got != "parked" {
			t.Errorf("the link leads to the jobs %q", got)
		}
	})
}

func TestFieldsAndPhrasesMatchExactly(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		type input = map[string]any
		fleet.Job(p.f.Fleet, "bill", func(context.Context, input) (int, error) { return 0, nil })
		long := strings.Repeat("lorem ipsum ", 6) + "https://example.com/a/long/path"
		for id, in := range map[string]input{
			"a": {"customer": "ann", "note": "pay by card", "amount": 12},
			"b": {"customer": "bob", "note": "planned for ann", "amount": 120},
			"j": {"customer": "joanna", "note": "card to pay by"},
			"l": {"customer": "ann lee", "note": long},
			"n": {"order": input{"customer": "nina"}, "subject": "Re: 订单100"},
		} {
			p.f.Send("bill", id, fleet.Start, in)
		}
		p.f.Advance(2 * time.Second)
		for search, want := range map[string]string{
			`customer: ann`:                   "a",
			`customer: "ann"`:                 "a",
			`"customer": "ann",`:              "a",
			`amount: 12 customer: ann`:        "a",
			`customer: ann note: pay by card`: "a",
			`card customer: ann`:              "a",
			`amount: 12`:                      "a",
			`customer: ann lee`:               "l",
			`customer: an`:                    "",
			`customer: nina`:                  "n",
			`order: {"customer":"nina"}`:      "n",
			`subject: Re: 订单100`:              "n",
			`"pay by card"`:                   "a",
			`“Pay by card”`:                   "a",
			`"by car"`:                        "",
			`"ann"`:                           "a b l",
			`ann`:                             "a b j l",
			`...`:                             "",
			`note: ` + long[:80] + `...`:      "l",
			long[:80] + `...`:                 "l",
		} {
			if got := p.listed("?view=list&typed=1&q=" + url.QueryEscape(search)); got != want {
				t.Errorf("%s finds %q, not %q", search, got, want)
			}
		}
		wants(t, p.get("?search=customer:+ann"), `type="hidden" name="q" value="customer: ann"`)
		wants(t, p.question("do=delete-list&q=customer:+ann"), "Delete 1 job?")
	})
}
