//go:build extra

package monitor_test

import (
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/monitor"
)

// overflowing is a script for the elements that reach beyond a screen of 320 pixels.
const overflowing = `[...document.querySelectorAll("main *")].filter(e => {
	const box = e.getBoundingClientRect()
	const isCutOff = e.parentElement.closest(".preview, thead")
	const spills = e.matches("p, li, h1, dd") && e.scrollWidth > e.clientWidth + 1 && !e.matches(".staleness")
	return e.checkVisibility() && !isCutOff && (box.left < 0 || box.right > 320.5 || spills)
}).map(e => e.outerHTML.slice(0, 100)).join("\n")`

func TestBrowserFitsLongErrorsAndTheSelectionBarOnAPhone(t *testing.T) {
	long := "POST_https://pay.example/" + strings.Repeat("averylongpath", 30)
	o := browseByHand(t).at(t, func(f *fleet.Fleet) {
		parkedJob.define(f, "parks")
		failedJob.define(f, "fails")
	})
	o.desk.start("parks", long, "parked")
	o.desk.start("fails", long, "failed")
	o.emulate("light", 320, 640)
	fits := func(name string) {
		t.Helper()
		o.picture("phone-" + name)
		if wide := o.js(overflowing); wide != "" {
			t.Errorf("%s is too wide:\n%s", name, wide)
		}
	}
	o.desk.await("?", "1 parked, 1 failed")
	for name, address := range map[string]string{
		"overview": "?", "parked": "?id=parks", "failed": "?id=fails", "events": "?view=events", "executions": "?view=executions",
		"search": "?view=list&q=" + url.QueryEscape(long), "unknown": "?view=list&definition=" + url.QueryEscape(long),
	} {
		o.open(o.site + address)
		fits(name)
	}
	o.open(o.site)
	o.follow(".failed .error")
	fits("cause")
	o.click("Retry all")
	fits("question")

	o.open(o.site + "?view=list")
	o.clickAt(o.pointAt(`document.querySelector("[data-all]")`))
	o.shows("Run again")
	fits("selection")

	reader := httptest.NewServer(newVisitor(t, o.desk.eng, monitor.WithAccess(nil)).page)
	defer reader.Close()
	o.open(reader.URL)
	o.shows("Read-only")
	fits("read-only")
	o.emulate("light", 1100, 400)
	o.picture("read-only")
}
