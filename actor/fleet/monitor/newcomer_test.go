//go:build extra

package monitor_test

import (
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
)

// search types a text into the box, and waits for the page that it leads to.
func (b *tab) search(text string) {
	b.t.Helper()
	b.js(fmt.Sprintf(`document.querySelector("[role=search] [name=search]").value = %q; document.querySelector("[role=search]").requestSubmit()`, text))
	<-b.loaded
}

// follow clicks the first element of a selector, and waits for the page that it leads to.
func (b *tab) follow(selector string) {
	b.t.Helper()
	b.js(fmt.Sprintf(`document.querySelector(%q).click()`, selector))
	<-b.loaded
}

func (b *tab) shows(texts ...string) {
	b.t.Helper()
	wants(b.t, b.text(), texts...)
}

// What somebody wants on the first day takes one search or up to three clicks.
func TestNewcomer(t *testing.T) {
	testkit.LongOnly(t)
	b := browse(t)
	_, page := newShowcase(t, []int{26, 19}, 1)
	server := httptest.NewServer(page)
	defer server.Close()
	b.open(server.URL)

	// Yesterday's mail, and why it has failed.
	b.search("ann@oldmail")
	b.shows("ann@oldmail.example", "parked", "552 mailbox is over its quota")
	b.accessible("search")
	b.follow("tbody a")
	b.shows("Last error", "552 mailbox is over its quota", `"template": "invoice"`)
	b.accessible("job")

	// It and two others are retried. The list holds still while rows are ticked.
	b.open(server.URL + "?view=list&state=parked")
	b.js(`document.querySelector("[data-all]").click()`)
	b.await("Paused")
	b.shows("3 selected")
	b.accessible("ticked rows")
	b.follow("[value=retry-rows]:is(button)")
	b.shows("To be retried: 3 jobs.")
	b.await("No job or run is parked.")

	b.click("Workers")
	b.await("export export/ledger")
	b.accessible("workers")

	// The slow step of a run is named, and its bar is wide beside a sleep of six hours.
	b.search("order/1001")
	b.shows("The slowest is check for fraud", "print-label")
	b.accessible("run")
	if width := b.js(`Math.max(...[...document.querySelectorAll("rect.ran")].map(bar => bar.width.baseVal.valueInSpecifiedUnits))`); width.(float64) < 25 {
		t.Errorf("the widest step has %v%% of the chart", width)
	}

	b.emulate("light", 320, 640)
	for _, view := range []string{"?", "?view=list", "?view=jobs", "?view=workers", firstOrder, "?id=endpoint/acme"} {
		if b.open(server.URL + view); b.js(`document.documentElement.scrollWidth <= 320`) != true {
			t.Errorf("on a phone %s is too wide", view)
		}
		b.accessible(view)
	}
	if problems := b.complaints(); len(problems) > 0 {
		t.Errorf("the browser complains: %s", strings.Join(problems, "\n"))
	}
}
