//go:build extra

package monitor_test

import (
	"html"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

func TestAQuestionShowsTheInputsOfItsJobs(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.send("mail", "shared", "bad-ann")
		p.send("mail", "shared", "bad-bob")
		p.send("hook", "alone", "bad-eve")
		question := p.question("do=delete-rows" + p.ticks("q=bad-ann") + p.ticks("q=bad-eve"))
		wants(t, question, "Delete 2 jobs?", "bad-ann", "bad-eve")
		lacks(t, question, "bad-bob")
		wants(t, p.question("do=delete&id=alone"), "bad-eve")
	})
}

// depositFour parks four events of one kind at one id. Their orders are 7001 to 7004.
func (d *desk) depositFour() {
	account.make(d, "account")
	for i := range 4 {
		d.send("account", "account", "deposit", letter{Order: 7001 + i})
	}
	d.await("?view=events", "<b>4 events")
}

func TestEventsOfOneKindCanBeToldApart(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		d := newDesk(t, eng)
		defineAccount(d.worker, "account")
		harness.Run(t, d.worker)
		d.depositFour()
		wants(t, d.get("?view=events"), "7001", "7002", "7003", "7004")
		question := d.press(formsWith(d.get("?id=account"), "Discard")[1], http.StatusOK)
		wants(t, question, "7002", "Jan 1 00:00:0")
		lacks(t, question, "7001", "7003")
	})
}

func TestInvalidInputReturnsItsForm(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		d := newDesk(t, eng)
		defineAccount(d.worker, "account")
		limitedJob.define(d.worker, "smtp")
		harness.Run(t, d.worker)
		account.make(d, "account")
		limitedJob.make(d, "smtp")
		d.start("smtp", "", "scheduled", fleet.At(time.Now().Add(time.Hour)))

		for _, c := range []struct {
			page, button, bad, message, good string
		}{
			{"?id=account", "Send a message", "kind=open&data={ann", "not JSON", "data={}"},
			{"?id=account", "Send a message", "kind=+&data=[17]", "needs a kind", "kind=open&data={}"},
			{"?id=account", "Send a message", "kind=fleet:wake", "Nothing was sent", "kind=open"},
			{"?view=executions&definition=account", "Suspend", "rate=fast", "not a rate", "rate="},
			{"?view=list&definition=smtp", "Delete all", "rate=fast", "not a rate", "rate="},
			{"?view=limits", "Set", "limit=smtp&numbers=running=many", "Nothing was changed", "limit=smtp&numbers=running=3"},
			{"?view=limits", "Set", "limit=smtp&numbers=running=0", "Nothing was changed", "limit=smtp&numbers=running=4"},
		} {
			bad, _ := url.ParseQuery(c.bad)
			good, _ := url.ParseQuery(c.good)
			f, label := d.formWith(d.get(c.page), c.button), c.button
			if c.button != "Set" {
				f, label = d.confirmation(f), ""
			}
			page := d.press(f.with(bad), http.StatusBadRequest)
			wants(t, page, `role="alert"`, c.message)
			for name := range bad {
				wants(t, page, html.EscapeString(bad.Get(name)))
			}
			lacks(t, d.press(d.formWith(page, label).with(good), http.StatusSeeOther), moreThanOnce)
		}

		for address, typed := range map[string]string{
			"?view=list&since=soon":        `name="since" value="soon"`,
			"?view=executions&label=ann":   `name="label" value="ann"`,
			"?view=events&match=x&error=y": `name="error" value="y"`,
		} {
			page := d.ask(httptest.NewRequest("GET", "/"+address, nil), http.StatusBadRequest).Body.String()
			wants(t, page, `role="alert"`, typed)
			lacks(t, page, `method="post"`, "There is no such e", "There is no job")
		}
	})
}
