//go:build extra

package monitor_test

import (
	"html"
	"net/http"
	"net/url"
	"regexp"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/monitor"
)

// confirmed is what the form of a question adds to its fields.
func confirmed() string { return "&sure=" + time.Now().UTC().Format(time.RFC3339Nano) }

func TestButtonsAppearWhereTheyWork(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.send("mail", "a/parked", "bad")
		p.send("mail", "a/done", "ann")
		p.send("mail", "a/later", "bob", fleet.At(time.Now().Add(time.Hour)))
		lacks(t, p.get("?view=list"), "Retry all", "Cancel all", "Delete all")
		lacks(t, p.get("?view=list&state=done"), "Retry all", "Cancel all", ">Run now")
		wants(t, p.get("?view=list&q=a/"), "Retry all", "Cancel all", "Delete all", ">Run now")
		wants(t, p.get("?view=list&state=scheduled"), "Run all now")
		wants(t, p.question("do=retry-list&prefix=a/"), "Retry 1 job?", "a/later: it has not failed", "a/done: it is done")

		wants(t, p.post("do=run-rows"+p.ticks("state=scheduled")), "n=1")
		p.f.Advance(2 * time.Second)
		wants(t, p.get(p.post("do=cancel-list&prefix=a/"+confirmed())), "1 changed, finished", "Left out 2 jobs like a/later: it has ended")
	})
}

func TestPageOfAnIDOffersWhatOnlyAListRetries(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		flow.Define(p.f.Fleet, "parent", func(r *flow.Run, l letter) (string, error) {
			return flow.Spawn(r, "child", fleet.NewMethod[letter, string](p.f.Fleet, "hook", fleet.Start), l).Await()
		})
		p.send("parent", "run", "bad")
		p.send("mail", "later", "bob", fleet.At(time.Now().Add(time.Hour)))
		p.broken.Store(false)
		button := regexp.MustCompile(`name="job" value="([^"]*)"><button name="do" value="([^"]*)">([^<]*)`)
		for id, label := range map[string]string{"run": "Retry", "later": "Run now"} {
			found := button.FindStringSubmatch(p.get("?id=" + id))
			if found == nil || found[3] != label {
				t.Fatalf("the page of %s has the button %q, want %s", id, found, label)
			}
			p.post(url.Values{"id": {id}, "job": {found[1]}, "do": {found[2]}}.Encode())
		}
		p.f.Advance(2 * time.Second)
		wants(t, p.get("?view=list"), "<span>done</span> <b>3</b>")
	})
}

func TestChangeOfAListShowsProgressAndStops(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		for _, id := range []string{"a", "b", "c"} {
			p.send("mail", id, "bad")
		}
		page := p.get(p.post("do=delete-list&state=parked&rate=1/h" + confirmed()))
		wants(t, page, "Delete jobs", "1 changed so far")
		p.post("do=stop&change=" + regexp.MustCompile(`name="change" value="(\w+)"`).FindStringSubmatch(page)[1])
		wants(t, p.get("?view=list"), "ended early: stopped by", "<span>parked</span> <b>2</b>")
		wants(t, p.get("?view=audit"), "jobs, state &#34;parked&#34;", "stopped by")
	})
}

func TestChangesOfListsAreGuarded(t *testing.T) {
	var isReader atomic.Bool
	access := monitor.WithAccess(func(*http.Request) monitor.Access {
		if isReader.Load() {
			return monitor.Read
		}
		return monitor.Change
	})
	hide := monitor.WithData(func(*http.Request, string, string) string { return "" })
	atPost(t, func(t *testing.T, p post) {
		p.fill()
		before := p.get("?view=list")
		for _, do := range []string{"retry-list", "cancel-list", "delete-list", "rerun-list", "rerun-rows" + p.ticks(""), "run-rows" + p.ticks("")} {
			fields := "state=parked&do=" + do + confirmed()
			fromElsewhere := form("/", fields)
			fromElsewhere.Header.Set("Sec-Fetch-Site", "cross-site")
			p.ask(fromElsewhere, http.StatusForbidden)
			isReader.Store(true)
			p.ask(form("/", fields), http.StatusForbidden)
			isReader.Store(false)
			p.get("?" + fields)
		}
		for _, bad := range []string{"", "&q=+", "&state=dead", "&state=parked&prefix=", "&state=parked&status=done", "&since=soon", "&q=a&q=b", "&q=a&sure=yes", "&q=a&counted=*"} {
			p.ask(form("/", "do=delete-list"+bad+confirmed()), http.StatusBadRequest)
		}
		wants(t, p.question("do=delete-list&q=secret"), "does not apply to anything")
		if after := p.get("?view=list"); withoutTickets(after) != withoutTickets(before) {
			t.Errorf("the list was\n%s\nand is\n%s", before, after)
		}

		search := "do=retry-list&q=" + url.QueryEscape(markup)
		for _, page := range []string{p.question(search), p.get(p.post(search + confirmed()))} {
			wants(t, page, "Left out", html.EscapeString(markup))
			lacks(t, page, "<u>")
		}
		p.f.Advance(2 * time.Second)
		for _, id := range []string{"parksfail", "parksretry", "endsretry"} {
			p.f.Waiting(id + markup) // a failure that the test has seen does not fail it
		}
	}, access, hide)
}

var hiddenField = regexp.MustCompile(`type="hidden" name="(\w+)" value="([^"]*)"`)

// answer submits the form of a question.
func (p post) answer(question string) {
	p.t.Helper()
	fields := make(url.Values)
	for _, m := range hiddenField.FindAllStringSubmatch(question, -1) {
		fields.Add(m[1], html.UnescapeString(m[2]))
	}
	p.post(fields.Encode())
	p.f.Advance(2 * time.Second)
}

func TestConfirmationShowsAndCoversWhatWasCounted(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.send("mail", "acme/1", "bad")
		p.send("mail", "acme<u>/1", "bad")
		p.send("mail", "acme/2", "bad", fleet.At(time.Now().Add(time.Minute)))
		question := p.question("do=cancel-list&q=acme&state=parked")
		wants(t, question, ">Yes, cancel 2 jobs</button>", "2 parked", "2 mail", "1 acme/, 1 acme&lt;u&gt;/")
		wants(t, p.question("do=delete-rows"+p.ticks("")), ">Yes, delete 3 jobs</button>", "2 parked, 1 scheduled")
		wants(t, p.question("do=cancel&id=acme/2"), ">Yes, cancel mail acme/2</button>")
		p.f.Advance(time.Minute)
		p.f.Waiting("acme/2")
		p.answer(question)
		wants(t, p.get("?view=list"), "<span>cancelled</span> <b>2</b>", "acme/2: it was not counted")
	})
}

func TestRunAgainUsesTheInputThatThePageHides(t *testing.T) {
	hide := monitor.WithData(func(*http.Request, string, string) string { return `{"To":"***"}` })
	atPost(t, func(t *testing.T, p post) {
		p.send("mail", "a", "bad a")
		p.send("mail", "b", "bad b")
		lacks(t, p.get("?view=list&state=parked"), "Run all again", "Run again")
		p.answer(p.question("do=cancel-list&state=parked"))
		p.broken.Store(false)
		wants(t, p.get("?view=list&state=cancelled"), "Run all again", "Run again: mail a")
		wants(t, p.get("?id=a"), `value="rerun-rows">Run again`)
		for _, fields := range []string{"do=rerun-rows" + p.ticks("prefix=a"), "do=rerun-list&state=cancelled"} {
			question := p.question(fields)
			wants(t, question, "Run 1 job again?", "Yes, run 1 job again")
			p.answer(question)
			p.answer(question) // The form is submitted twice.
		}
		if len(p.delivered) != 2 || <-p.delivered != "bad a" || <-p.delivered != "bad b" {
			t.Error("the letters were not delivered once each")
		}
		wants(t, p.get("?view=audit"), "run again")
	}, hide)
}
