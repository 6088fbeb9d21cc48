//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// linkWith returns the first address on a page that has a text.
func linkWith(t *testing.T, page, text string) string {
	t.Helper()
	for _, address := range links(page) {
		if strings.Contains(address, text) {
			return address
		}
	}
	t.Fatalf("no link has %q:\n%s", text, page)
	return ""
}

func lacks(t *testing.T, page string, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if strings.Contains(page, text) {
			t.Errorf("%q is on the page:\n%s", text, page)
		}
	}
}

func TestOverviewHasEachFailedJobOnce(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		fleet.Job(p.f.Fleet, "trace", func(_ context.Context, l letter) (int, error) {
			return 0, fleet.Permanent(fmt.Errorf("parcel %s was lost", l.To))
		}, fleet.WithoutParking())
		flow.Define(p.f.Fleet, "refund", func(*flow.Run, letter) (int, error) { return 0, errors.New("too late") })
		p.send("hook", "acme", "bad-invoice")
		p.send("hook", "acme", "receipt")
		p.send("trace", "t", "1")
		p.send("trace", "t", "2")
		p.send("trace", "u", "3")
		for _, parcel := range []string{"4", "5", "6"} {
			p.send("trace", "v", parcel)
		}
		p.send("refund", "r", "")

		page := p.get("")
		wants(t, page, "&lt;i&gt;no route", "job of <b>hook</b> has failed", "jobs of <b>trace</b> have failed", "run of <b>refund</b> has failed")
		lacks(t, page, "this error")
		wants(t, p.get(linkWith(t, page, "was%20lost&definition=trace")), "parcel 1 was", "parcel 2 was", "parcel 3 was")
		wants(t, p.get(linkWith(t, page, "&definition=hook&state=failed")), "bad-invoice")

		p.f.Send("order", "o-2", "placed", nil)
		p.f.Send("order", "o-1", "lost", nil)
		p.f.Advance(2 * time.Second)
		wants(t, p.get("?errors=all"), "jobs of <b>trace</b> have failed", "other execution has this error")
	})
}

func TestJobsAreNotCalledEvents(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		fleet.Job(p.f.Fleet, "flaky", func(context.Context, letter) (int, error) { return 0, errors.New("busy") }, fleet.WithRetryPause(time.Hour))
		p.send("mail", "parked", "bad")
		p.send("mail", "scheduled", "ann", fleet.At(time.Now().Add(time.Hour)))
		p.send("flaky", "retrying", "ann")
		p.f.Advance(time.Minute)

		wants(t, p.get("?id=parked"), `value="discard"`)
		lacks(t, p.get("?id=scheduled"), "Mailbox")
		lacks(t, p.get("?id=retrying"), "Mailbox", `value="resume"`)
		p.post("do=suspend&id=retrying")
		wants(t, p.get("?id=retrying"), `value="resume"`)

		const all = "do=replay&state=parked&definition=mail"
		wants(t, p.question(all), "Retry 1 job?")
		wants(t, p.get("?view=events&definition=mail&did=replay&n=2"), "To be retried: 2 jobs.")
		wants(t, p.get("?view=events&definition=order&did=replay&n=2"), "To be retried: 2 events.")
	})
}

func TestPageSaysWhatHelpsAJobAtTheIDOfAnotherDefinition(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.send("mail", "taken", "ann")
		p.send("hook", "taken", "ben")
		<-p.delivered
		page := p.get("?id=taken")
		wants(t, page, "<b>hook</b> is parked, because this id belongs to <b>mail</b>", "delete the record of mail", `value="discard"`)
		lacks(t, page, `value="replay"`, `value="mend"`)

		p.post("do=delete&id=taken&sure=yes")
		p.post("do=retry-rows" + p.ticks("state=parked"))
		p.f.Advance(2 * time.Second)
		wants(t, p.get("?id=taken"), "sent to ben")
	})
}

func TestRowOfFailedJobsListsAndRetriesExactlyItsOwn(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		fleet.Job(p.f.Fleet, "charge", func(_ context.Context, l letter) (int, error) {
			if p.broken.Load() {
				return 0, fleet.Permanent(errors.New(l.To))
			}
			return 0, nil
		}, fleet.WithoutParking())
		p.send("charge", "shared", "card declined")
		p.send("charge", "shared", "card declined: stolen")
		p.send("charge", "alone", "card declined")
		p.send("charge", "long", strings.Repeat("a long <error> ", 30))
		overview := p.get("")
		wants(t, p.get(linkWith(t, overview, "cause=a%20long")), "?id=long")
		list := p.get(linkWith(t, overview, "cause=card%20declined&"))
		wants(t, list, "?id=shared", "?id=alone")
		lacks(t, list, "stolen")

		p.broken.Store(false)
		wants(t, overview, `name="cause" value="card declined"`, `value="retry-list">Retry all`)
		question := p.question("do=retry-list&state=failed&definition=charge&cause=card+declined")
		wants(t, question, "Retry 2 jobs?")
		p.answer(question)
		wants(t, p.get("?view=list&state=failed"), "stolen", "<span>failed</span> <b>2</b>")
	})
}

func TestOverviewShowsTheLargestErrorsAndLinksToTheRest(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		fleet.Job(p.f.Fleet, "charge", func(_ context.Context, l letter) (int, error) { return 0, fleet.Permanent(errors.New(l.To)) })
		for i, cause := range strings.Fields("stolen expired expired declined declined blocked blocked") {
			p.send("charge", fmt.Sprint("card-", i), cause)
		}
		page := p.get("")
		wants(t, page, "expired", "declined", "blocked", " in charge")
		lacks(t, page, "stolen")
		wants(t, p.get(linkWith(t, page, "errors=all")), "stolen")
	})
}

func TestNoRetryIsOfferedForALatePayment(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		definePurchases(p.f.Fleet)
		for _, kind := range []string{"placed", "shipped", "paid"} {
			p.f.Send("purchase", "p/1", kind, nil)
		}
		p.f.Advance(2 * time.Second)
		p.f.Waiting("p/1")
		for _, view := range []string{"?", "?view=events"} {
			wants(t, p.get(view), "has finished")
			lacks(t, p.get(view), `value="replay"`)
		}

		p.send("mail", "m/1", "bad")
		for _, view := range []string{"?", "?view=events"} {
			wants(t, p.get(view), `value="replay">Retry`)
		}
	})
}
