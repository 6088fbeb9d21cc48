//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"html"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// markup is in each id, input, error, label and step of [post.fill]. Inputs, results and labels also have "secret".
const markup = `"'><u>x`

// fill makes jobs and runs in several states.
func (p post) fill() {
	work := func(_ context.Context, l letter) (string, error) {
		switch l.Template {
		case "fail":
			return "", fleet.Permanent(errors.New("refused " + markup))
		case "retry":
			return "", errors.New("busy " + markup)
		}
		return l.To, nil
	}
	fleet.Job(p.f.Fleet, "parks", work, fleet.WithRetryPause(time.Hour))
	fleet.Job(p.f.Fleet, "ends", work, fleet.WithoutParking(), fleet.WithHistory(5))
	flow.Define(p.f.Fleet, "runs", func(r *flow.Run, l letter) (string, error) {
		r.Label("to", l.To)
		return flow.Do(r, markup, func(ctx context.Context, _ string) (string, error) { return work(ctx, l) }, fleet.WithRetryPause(time.Hour))
	})
	for _, definition := range []string{"parks", "ends", "runs"} {
		for _, fate := range []string{"fail", "retry", "succeed"} {
			id := definition + fate + markup
			if definition == "ends" && fate != "retry" {
				id = "shared" + markup
			}
			p.f.Send(definition, id, fleet.Start, letter{To: "secret" + markup, Template: fate})
			p.f.Advance(2 * time.Second)
			p.f.Waiting(id)
		}
	}
	p.f.Send("ends", "terminated", fleet.Start, letter{To: "secret" + markup}, fleet.At(time.Now().Add(time.Hour)))
	if err := p.f.Terminate(context.Background(), "terminated"); err != nil {
		p.t.Fatal(err)
	}
	p.f.Send("parks", "shared"+markup, fleet.Start, letter{To: "secret"})
	p.f.Advance(20 * time.Second)
	p.f.Waiting("shared" + markup)
}

// crawl gives see each page that is up to three clicks from the overview.
func (p post) crawl(see func(page string)) {
	seen, next := make(map[string]bool), []string{"?"}
	for range 4 {
		var found []string
		for _, address := range next {
			address, _, _ = strings.Cut(address, "#")
			if seen[address] || !strings.HasPrefix(address, "?") || strings.Contains(address, "file=") || strings.Contains(address, "raw=") {
				continue
			}
			seen[address] = true
			page := p.get(address)
			see(page)
			found = append(found, links(page)...)
		}
		next = found
	}
	if len(seen) < 40 {
		p.t.Errorf("only %d pages were seen", len(seen))
	}
}

func TestMarkupStaysTextOnEachPage(t *testing.T) {
	testkit.Slow(t)
	atPost(t, func(t *testing.T, p post) {
		p.fill()
		check := func(page string) { lacks(t, page, "<u>") }
		p.crawl(check)
		for _, page := range []string{p.get("?view=list&q=" + url.QueryEscape(markup)), p.question("do=delete-rows" + p.ticks(""))} {
			wants(t, page, html.EscapeString(markup))
			check(page)
		}
	})
}

func TestHiddenDataIsOnNoPage(t *testing.T) {
	testkit.Slow(t)
	hide := monitor.WithData(func(*http.Request, string, string) string { return "" })
	atPost(t, func(t *testing.T, p post) {
		p.fill()
		p.crawl(func(page string) { lacks(t, page, "secret") })
		wants(t, p.get("?view=list&q=secret"), "Nothing matches")
	}, hide)
}

func TestReaderChangesNothing(t *testing.T) {
	testkit.Slow(t)
	var isReader atomic.Bool
	access := monitor.WithAccess(func(*http.Request) monitor.Access {
		if isReader.Load() {
			return monitor.Read
		}
		return monitor.Change
	})
	atPost(t, func(t *testing.T, p post) {
		p.fill()
		ticks := p.ticks("")
		isReader.Store(true)
		before := p.get("?view=list")
		p.crawl(func(page string) { lacks(t, page, `method="post"`, `type="checkbox"`) })
		for _, do := range []string{"retry-rows", "cancel-rows", "delete-rows"} {
			p.ask(form("/", "sure=yes&do="+do+ticks), http.StatusForbidden)
			p.get("?sure=yes&do=" + do + ticks)
		}
		if after := p.get("?view=list"); after != before {
			t.Errorf("the list was\n%s\nand is\n%s", before, after)
		}
	}, access)
}
