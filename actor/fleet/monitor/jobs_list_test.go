//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"html"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/monitor"
)

// post is a fleet with two jobs that fail for addresses with "bad" while it is broken: mail is parked, and hook ends as failed.
type post struct {
	*visitor
	f         *fleettest.Fleet
	broken    *atomic.Bool
	delivered chan string
}

func atPost(t *testing.T, test func(t *testing.T, p post), opts ...monitor.Option) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, broken *atomic.Bool) {
		p := post{v, f, broken, make(chan string, 100)}
		deliver := func(_ context.Context, l letter) (string, error) {
			if strings.Contains(l.To, "bad") && broken.Load() {
				return "", fleet.Permanent(errors.New("<i>no route</i>"))
			}
			time.Sleep(250 * time.Millisecond)
			p.delivered <- l.To
			return "sent to " + l.To, nil
		}
		fleet.Job(f.Fleet, "mail", deliver)
		fleet.Job(f.Fleet, "hook", deliver, fleet.WithoutParking(), fleet.WithHistory(5))
		test(t, p)
	}, opts...)
}

func (p post) send(definition, id, to string, opts ...fleet.SendOption) {
	p.f.Send(definition, id, fleet.Start, letter{To: to}, opts...)
	p.f.Advance(2 * time.Second)
	p.f.Waiting(id) // a failure that the test has seen does not fail it
}

var tickPattern = regexp.MustCompile(`name="job" value="([^"]*)" form="ticked"`)

// ticks returns the fields for all rows of a list.
func (p post) ticks(filters string) (fields string) {
	for _, m := range tickPattern.FindAllStringSubmatch(p.get("?view=list&"+filters), -1) {
		fields += "&job=" + url.QueryEscape(html.UnescapeString(m[1]))
	}
	return fields
}

func (p post) question(fields string) string {
	p.t.Helper()
	return p.ask(form("/", fields), http.StatusOK).Body.String()
}

func TestListOfJobs(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.send("mail", "m/1", "<b>ann</b>")
		p.send("mail", "m/2", "bad")
		p.f.Send("order", "o-1", "placed", nil)
		p.f.Advance(time.Minute)

		page := p.get("?view=list")
		wants(t, page, "&lt;b&gt;ann&lt;/b&gt;", "&lt;i&gt;no route", "250ms", "<span>parked</span> <b>1</b>", "<span>all</span> <b>2</b>")
		if strings.Contains(page, "o-1") || strings.Index(page, "m/2") > strings.Index(page, "m/1") {
			t.Errorf("it has a handler's execution, or the oldest first:\n%s", page)
		}
		wants(t, p.get("?view=list&q=o-"), "No job or run matches", "executions of handlers")
		wants(t, p.get("?view=list&definition=mial"), "did you mean")
		wants(t, p.get(""), "job of <b>mail</b> is parked", "<b>1</b> <span>succeeded, 1 attempt failed")
		wants(t, p.get("?id=m/1"), "Result", "&#34;sent to ", "250ms", "Process")
		for _, id := range []string{"m/1", "o-1"} {
			to := p.ask(httptest.NewRequest("GET", "/?search="+id, nil), http.StatusSeeOther).Header().Get("Location")
			wants(t, to, "id="+url.QueryEscape(id))
		}
		for _, bad := range []string{"state=busy", "after=x", "q=%00", "q=a&q=b"} {
			p.ask(httptest.NewRequest("GET", "/?view=list&"+bad, nil), http.StatusBadRequest)
		}
	})
}

func TestHiddenInputsAreNeitherShownNorFound(t *testing.T) {
	hide := monitor.WithData(func(*http.Request, string, string) string { return "" })
	atPost(t, func(t *testing.T, p post) {
		p.send("hook", "h", "secret-bad")
		p.send("hook", "h", "secret")
		p.send("hook", "h", "secret")
		p.send("mail", "m", "secret-bad")
		for _, view := range []string{"?view=list", "?id=h", "?id=m"} {
			if page := p.get(view); strings.Contains(page, "secret") {
				t.Errorf("%s shows it:\n%s", view, page)
			}
		}
		wants(t, p.get("?view=list&q=secret"), "Nothing matches")
	}, hide)
}

func TestTicksReachNoOtherJob(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.send("mail", "shared", "bad-1")
		p.send("mail", "shared", "bad-2")
		p.send("mail", "alone", "later", fleet.At(time.Now().Add(time.Hour)))
		p.broken.Store(false)

		wants(t, p.post("do=retry-rows&state=parked"+p.ticks("q=bad-1")), "n=1", "state=parked", "view=list")
		p.f.Advance(2 * time.Second)
		if to := <-p.delivered; to != "bad-1" || len(p.delivered) > 0 {
			t.Errorf("%s was delivered, and %d more", to, len(p.delivered))
		}

		done := p.ticks("state=done")
		wants(t, p.question("do=delete-rows"+done), "Delete 1 job?")
		wants(t, p.question("do=retry-rows"+p.ticks("state=scheduled")), "it has not failed")

		wants(t, p.question("do=cancel-rows"+p.ticks("state=scheduled")), "Cancel 1 job?")
		p.post("do=cancel-rows&sure=yes" + p.ticks("state=scheduled"))
		p.post("do=delete-rows&sure=yes" + p.ticks("state=parked"))
		p.f.Advance(2 * time.Second)
		wants(t, p.get("?view=list"), "<span>all</span> <b>2</b>", "<span>cancelled</span> <b>1</b>", "<span>done</span> <b>1</b>")

		// The row that was ticked has given way to another job.
		p.send("mail", "shared", "next")
		wants(t, p.post("do=delete-rows&sure=yes"+done), "n=0")
		for _, bad := range []string{"do=cancel-rows&sure=yes&state=done", "do=retry-rows&job=x", "do=delete-rows&status=done" + done, "do=delete" + done} {
			p.ask(form("/", bad), http.StatusBadRequest)
		}
	})
}

func TestEarlierJobsAreShownAndRetried(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.send("hook", "acme", "bad-invoice")
		p.send("hook", "acme", "receipt")
		<-p.delivered
		wants(t, p.get("?id=acme"), "Other jobs of this id", "bad-invoice", "no route")
		wants(t, p.get("?view=list&state=failed"), "bad-invoice", "<span>failed</span> <b>1</b>")
		wants(t, p.get(linkWith(t, p.get("?view=list&state=failed"), "?id=acme&")), `<dd><span class="status failed">`)
		wants(t, p.question("do=delete-rows"+p.ticks("state=done")), "Delete 1 job?")
		wants(t, p.question("do=delete-rows"+p.ticks("state=failed")), "Delete 1 job?")

		p.broken.Store(false)
		failed := p.ticks("state=failed")
		p.post("sure=yes&do=retry-rows" + failed)
		p.f.Advance(2 * time.Second)
		if to := <-p.delivered; to != "bad-invoice" {
			t.Errorf("%s was delivered", to)
		}
		wants(t, p.question("do=retry-rows"+failed), "has been retried or removed")
	})
}
