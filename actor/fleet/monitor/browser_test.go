//go:build extra

package monitor_test

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/sqlite"
)

// site is the page of a fleet that runs, at a path of its own, and the fleet's switch for paying.
func site(t *testing.T) (f *fleet.Fleet, address string, broken *atomic.Bool) {
	t.Helper()
	f, err := fleet.Open(t.Context(), sqlite.File(":memory:"), fleet.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		t.Fatal(err)
	}
	broken = new(atomic.Bool)
	broken.Store(true)
	define(f, broken)
	fleet.Job(f, "reminder", func(context.Context, letter) (int, error) { return 0, nil })
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- f.Run(ctx) }()
	page, err := monitor.New(f, monitor.WithAccess(func(*http.Request) monitor.Access { return monitor.Change }))
	if err != nil {
		t.Fatal(err)
	}
	mux := http.NewServeMux()
	mux.Handle("/ops/fleet", page)
	server := httptest.NewServer(mux)
	t.Cleanup(func() {
		server.Close()
		page.Close()
		stop()
		<-ended
		if err := f.Close(context.Background()); err != nil {
			t.Error(err)
		}
	})
	return f, server.URL + "/ops/fleet", broken
}

// await waits until the page shows a text, which comes without a reload.
func (b *tab) await(text string) {
	b.t.Helper()
	b.js(fmt.Sprintf(`new Promise(done => {
		const look = () => document.body.innerText.includes(%q) && done()
		new MutationObserver(look).observe(document.body, {subtree: true, childList: true, characterData: true, attributes: true})
		look()
	})`, text))
}

// Somebody on call finds what fails, tries it again, and cancels an order, in a real browser which
// complains of nothing.
func TestBrowser(t *testing.T) {
	testkit.LongOnly(t)
	b := browse(t)
	f, address, broken := site(t)
	for i := range 3 {
		id := fmt.Sprint("o-", i)
		for _, kind := range []string{"placed", "paid"} {
			if _, err := f.Send(t.Context(), "order", id, kind, nil).Await(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
	}
	if _, err := f.Send(t.Context(), "order", "calm", "placed", nil).Await(t.Context()); err != nil {
		t.Fatal(err)
	}
	b.open(address)
	b.await("3 parked")
	b.accessible("overview")

	// What changes is seen without a reload.
	if _, err := f.Send(t.Context(), "order", "late", "paid", nil).Await(t.Context()); err != nil {
		t.Fatal(err)
	}
	b.await("4 parked")

	b.click("More")
	b.click("Executions")
	b.js(`document.querySelector("[name=label]").value = "customer=ann"`)
	b.js(`document.querySelector("[name=status]").value = "running"`)
	b.click("Filter")
	if text := b.text(); !strings.Contains(text, "4 executions") || strings.Contains(text, "late") {
		t.Errorf("customer=ann, running:\n%s", text)
	}
	b.accessible("executions")

	broken.Store(false)
	b.click("More")
	b.click("Events")
	b.accessible("failures")
	b.click("Retry")
	if text := b.text(); !strings.Contains(text, "Retry 4 events?") {
		t.Fatal(text)
	}
	b.accessible("question")
	b.click("Yes, retry 4 events")
	if text := b.text(); !strings.Contains(text, "To be retried: 4 events.") {
		t.Error(text)
	}

	b.search("calm")
	b.accessible("execution")
	b.click("Cancel")
	b.click("Yes, cancel order calm")
	b.open(address + "?id=calm")
	b.await("It was cancelled")
	b.open(address)
	b.await("All is well")

	if wide := b.js(`document.documentElement.scrollWidth > innerWidth`); wide != false {
		t.Error("the page is wider than the window")
	}
	b.do("Emulation.setDeviceMetricsOverride", map[string]any{"width": 320, "height": 640, "deviceScaleFactor": 1, "mobile": true}, nil)
	if fits := b.js(`document.documentElement.scrollWidth <= 320 && document.querySelector("[value=pause]").checkVisibility()`); fits != true {
		t.Error("on a phone the overview is too wide, or has no button to pause")
	}
	for view, want := range map[string]string{"Workers": "100%", "Schedules": "no schedule", "Limits": "No limit", "Audit": "cancel order calm"} {
		b.click("More")
		b.click(view)
		if text := b.text(); !strings.Contains(text, want) || b.js(`document.documentElement.scrollWidth <= 320`) != true {
			t.Errorf("on a phone %s is too wide, or lacks %q:\n%s", view, want, text)
		}
		b.accessible(view)
	}
	if problems := b.complaints(); len(problems) > 0 {
		t.Errorf("the browser complains: %s", problems)
	}
}

func TestBrowserUndoesACancellation(t *testing.T) {
	testkit.LongOnly(t)
	b := browse(t)
	f, address, _ := site(t)
	reminder := fleet.NewMethod[letter, int](f, "reminder", fleet.Start)
	for _, tenant := range []string{"acme/", "acme-eu/", "acme-eu/"} {
		if _, err := reminder.Enqueue(t.Context(), letter{To: "ann"}, fleet.Under(tenant), fleet.At(time.Now().Add(time.Hour))).Await(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	b.open(address + "?view=list&q=acme")
	b.click("Cancel all")
	wants(t, b.text(), "2 acme-eu/, 1 acme/")
	b.click("Yes, cancel 3 jobs")
	b.await("3 changed, finished")
	b.click("To undo this, list the cancelled jobs and run them again")
	b.await("Run all again")
	b.open(address + "?view=list&prefix=acme-eu/&state=cancelled")
	b.accessible("cancelled jobs")
	b.click("Run all again")
	b.accessible("question with a breakdown")
	b.click("Yes, run 2 jobs again")
	b.await("2 changed, finished")
	page, err := f.Jobs(t.Context(), fleet.JobQuery{Prefix: "acme-eu/", States: []fleet.JobState{fleet.JobScheduled}})
	if err != nil || len(page.Jobs) != 2 || len(b.complaints()) > 0 {
		t.Errorf("%d jobs are scheduled, want 2: %v %v", len(page.Jobs), err, b.complaints())
	}
}

// accessible checks the page with axe-core, if AXE_CORE is the path of its script.
func (b *tab) accessible(view string) {
	b.t.Helper()
	path := os.Getenv("AXE_CORE")
	if path == "" {
		return
	}
	script, err := os.ReadFile(path)
	if err != nil {
		b.t.Fatal(err)
	}
	// axe-core waits for timers, which never fire in a tab from browseByHand.
	b.js(`window.pageSetTimeout = setTimeout; window.setTimeout = window.realSetTimeout ?? setTimeout; 0`)
	defer b.js(`window.setTimeout = pageSetTimeout; 0`)
	for _, scheme := range []string{"light", "dark"} {
		b.do("Emulation.setEmulatedMedia", map[string]any{"features": []map[string]string{{"name": "prefers-color-scheme", "value": scheme}}}, nil)
		b.js(string(script) + "; 0")
		found := b.js(`axe.run().then(r => r.passes.length === 0 ? "nothing was checked" : r.violations.map(v => v.id + ": " + v.help + "\n" + v.nodes.map(n => n.html + "\n" + n.failureSummary).join("\n")).join("\n\n"))`)
		if found != "" {
			b.t.Errorf("%s, %s: %v", view, scheme, found)
		}
	}
}

// submit types a text into a field, sends its form, and waits for the next page.
func (b *tab) submit(field, text string) {
	b.t.Helper()
	b.js(fmt.Sprintf(`document.querySelector("form:not([method]) input[name=%s]:not([type=hidden])").select()`, field))
	b.do("Input.insertText", map[string]any{"text": text}, nil)
	b.js("document.activeElement.form.requestSubmit()")
	<-b.loaded
}

// With -gallery, it also writes a picture of each page.
func TestBrowserFindsPastedTextAndShowsWhatWaits(t *testing.T) {
	testkit.LongOnly(t)
	b := browse(t)
	f, address, _ := site(t)
	sees := func(picture string, texts ...string) {
		t.Helper()
		wants(t, b.text(), texts...)
		if *gallery != "" {
			b.emulate("light", 1100, 620)
			b.photograph(filepath.Join(*gallery, picture+".png"))
		}
	}
	commitOwnRows(t, f)
	b.open(address)
	b.await("1 overdue")
	sees("store-overview", "the oldest by 2d", "no process runs RunTimers for this name")
	b.click("invoice-1")
	sees("store-record", "has not fired it", "payment")

	later := fleet.At(time.Now().Add(time.Hour))
	if _, err := f.Send(t.Context(), "reminder", "acme/1", fleet.Start, letter{To: "smtp read timed out again", Order: 2128}, later).Await(t.Context()); err != nil {
		t.Fatal(err)
	}
	b.open(address + "?view=list&status=scheduled&error=a")
	sees("ignored", "ignore “error” and “status”", "order: 2128")
	for i, typed := range [][2]string{{"search", "order: 2128"}, {"search", `"read timed out"`}, {"q", "order: 2128"}, {"prefix", "acme/ "}} {
		b.open(address + "?view=list")
		b.submit(typed[0], typed[1])
		sees(fmt.Sprint("pasted-", i), "acme/1")
	}
	wants(t, b.text(), "Nothing matches what you typed") // Only the prefix was not understood as it was typed.
	if complaints := b.complaints(); len(complaints) > 0 {
		t.Errorf("the browser has complained: %q", complaints)
	}
}
