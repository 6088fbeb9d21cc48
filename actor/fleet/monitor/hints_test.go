//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// sendOrders parks the job acme/1, whose row shows "order: 2128", and runs another.
func (p post) sendOrders() {
	fleet.Job(p.f.Fleet, "receipt", func(_ context.Context, h hook) (int, error) {
		if h.Order == 2128 {
			return 0, fleet.Permanent(errors.New("smtp: read timed out"))
		}
		return 0, nil
	})
	p.f.Send("receipt", "acme/1", fleet.Start, hook{Event: "paid", Order: 2128})
	p.f.Send("receipt", "gift/1", fleet.Start, hook{Event: "paid", Order: 7})
	p.f.Advance(2 * time.Second)
	p.f.Waiting("acme/1")
}

func TestPastedTextFindsItsJob(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.sendOrders()
		for _, text := range []string{"order: 2128", "event: paid order: 2128", `"read timed out"`, "“read timed out”", "'timed out'", `"order": 2128,`, "acme/ "} {
			for _, address := range []string{"?search=", "?view=list&typed=1&q="} {
				page := p.get(address + url.QueryEscape(text))
				wants(t, page, "?id=acme%2F1")
				lacks(t, page, "?id=gift%2F1")
			}
		}
		wants(t, p.get("?search=[paid]"), "Nothing matches what you typed", `type="hidden" name="q" value="paid"`)
		wants(t, p.get("?view=list&typed=1&prefix=acme/+"), "?id=acme%2F1", `type="hidden" name="prefix" value="acme/"`)
		lacks(t, p.get("?search=smtp:+read"), `role="note"`)
	})
}

// The first page of a search reads only the newest 10,000 jobs.
func TestPastedTextFindsAnOlderJob(t *testing.T) {
	testkit.Slow(t)
	atPost(t, func(t *testing.T, p post) {
		p.sendOrders()
		var sent []*actor.DoneFuture
		for i := range 10_100 {
			sent = append(sent, p.f.Fleet.Send(t.Context(), "mail", fmt.Sprint("newer/", i), fleet.Start, letter{}, fleet.At(time.Now().Add(time.Hour))))
		}
		if _, err := actor.AwaitAll(t.Context(), sent...); err != nil {
			t.Fatal(err)
		}
		page := p.get("?search=" + url.QueryEscape(`"read timed out"`))
		wants(t, page, "Search older jobs")
		wants(t, p.get(linkWith(t, page, "after=")), "?id=acme%2F1")
	})
}

func TestSearchForAnIDWithPunctuationLeadsToThatID(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		fleet.On(fleet.Define[struct{}](p.f.Fleet, "door"), "knock", func(context.Context, *fleet.Step[struct{}], struct{}) error { return nil })
		p.sendOrders()
		p.f.Send("door", "{2128}", "knock", nil)
		p.f.Advance(2 * time.Second)
		answer := p.ask(httptest.NewRequest("GET", "/?search="+url.QueryEscape("{2128}"), nil), http.StatusSeeOther)
		wants(t, answer.Header().Get("Location"), "id=%7B2128%7D")
	})
}

func TestOldFiltersSelectNoMoreAndOfferWhatWouldMatch(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.sendOrders()
		for filter, offered := range map[string]string{"q=order:+212": "q=order%20212&", "prefix=acme/+": "prefix=acme%2F&"} {
			page := p.get("?view=list&" + filter)
			lacks(t, page, "?id=acme%2F1")
			wants(t, p.get(linkWith(t, page, offered)), "?id=acme%2F1")
			wants(t, p.question("do=delete-list&"+filter), "Delete 0 jobs?")
		}
		wants(t, p.get(linkWith(t, p.get("?view=events&prefix=acme/+"), "prefix=acme%2F&")), "?id=acme%2F1")
		wants(t, p.get(linkWith(t, p.get("?view=executions&prefix=gift/+"), "prefix=gift%2F&")), "?id=gift%2F1")
	})
}

func TestListsNameTheFiltersThatTheyIgnore(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.sendOrders()
		for address, ignored := range map[string]string{
			"?view=list&status=failed":      "“status”",
			"?view=list&error=a&staet=done": "“error” and “staet”",
			"?search=paid&state=parked":     "“state”",
			"?view=executions&q=paid":       "“q”",
			"?view=events&status=failed":    "“status”",
		} {
			wants(t, p.get(address), "ignore "+ignored+" in the address")
		}
		wants(t, p.get("?view=list&status=parked&label=a%3Db"), `href="?label=a%3Db&amp;state=parked&amp;view=list"`)
		for _, address := range []string{"?view=list&status=&state=parked", "?search=paid", p.post("do=retry-rows" + p.ticks("state=parked"))} {
			lacks(t, p.get(address), `role="note"`)
		}
		p.f.Waiting("acme/1")
	})
}
