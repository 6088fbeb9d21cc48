//go:build extra

package monitor_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/sqlite"
)

// operator is somebody at a desk with a real browser. Its pages refresh when the test says so.
type operator struct {
	*tab
	desk *desk
	site string

	// withholds keeps the answer to the next form from the browser, until that gives up. withheld then tells that there is one.
	withholds atomic.Bool
	withheld  chan struct{}
	// shifts puts a paragraph above all that a refresh brings.
	shifts atomic.Bool
}

const shifted = "This moves all that follows."

// browseByHand starts a browser whose clock is the test's.
func browseByHand(t *testing.T) *tab {
	testkit.LongOnly(t)
	b := browse(t)
	b.emulate("light", 1100, 700)
	b.do("Page.addScriptToEvaluateOnNewDocument", map[string]any{"source": `
		let now = 0
		performance.now = () => now
		window.realSetTimeout = window.setTimeout
		window.setTimeout = next => { window.refreshLater = () => { now += 60000; return next() } }`}, nil)
	return b
}

// at seats the operator at a new desk, whose worker has some definitions.
func (b *tab) at(t *testing.T, define func(*fleet.Fleet)) *operator {
	outer := b.t
	b.t = t
	t.Cleanup(func() { b.t = outer })
	o := &operator{tab: b, desk: newDesk(t, harness.OpenEngine(t, sqlite.File(":memory:"))), withheld: make(chan struct{}, 1)}
	define(o.desk.worker)
	harness.Run(t, o.desk.worker)
	server := httptest.NewServer(o)
	t.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
	})
	o.site = server.URL + "/"
	return o
}

func (o *operator) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	answer := httptest.NewRecorder()
	o.desk.page.ServeHTTP(answer, r)
	if r.Method == http.MethodPost && o.withholds.Swap(false) {
		o.withheld <- struct{}{}
		<-r.Context().Done()
		return
	}
	body := answer.Body.Bytes()
	if o.shifts.Load() {
		body = bytes.Replace(body, []byte(" data-live>"), []byte(" data-live><h1>"+shifted+"</h1>"), 1)
	}
	maps.Copy(w.Header(), answer.Header())
	w.WriteHeader(answer.Code)
	_, _ = w.Write(body)
}

// refresh lets a minute pass, and reports whether the page is one that refreshes itself.
func (b *tab) refresh() bool {
	return b.js(`window.refreshLater ? refreshLater().then(() => true) : false`) == true
}

type point struct{ x, y any }

// pointAt moves the pointer to the element that a script returns, which it calls "meant".
func (b *tab) pointAt(script string) point {
	b.t.Helper()
	at, ok := b.js(`window.meant = ` + script + `
		meant?.scrollIntoView({block: "center"})
		meant && (box => [box.x + box.width/2, box.y + box.height/2])(meant.getBoundingClientRect())`).([]any)
	if !ok {
		b.t.Fatalf("there is no %s:\n%s", script, b.text())
	}
	p := point{at[0], at[1]}
	b.mouse("mouseMoved", p)
	return p
}

func (b *tab) mouse(what string, p point) {
	event := map[string]any{"type": what, "x": p.x, "y": p.y}
	if what != "mouseMoved" {
		event["button"], event["clickCount"] = "left", 1
	}
	b.do("Input.dispatchMouseEvent", event, nil)
}

func (b *tab) clickAt(p point) {
	b.mouse("mousePressed", p)
	b.mouse("mouseReleased", p)
}

// pressAt clicks, and waits for the next page.
func (b *tab) pressAt(p point) {
	b.clickAt(p)
	<-b.loaded
}

// doubleClick clicks again when the server has done what the first click has asked for, but before the browser knows.
func (o *operator) doubleClick(p point) {
	o.withholds.Store(true)
	o.clickAt(p)
	<-o.withheld
	o.pressAt(p)
}

func (b *tab) back() {
	var history struct {
		CurrentIndex int
		Entries      []struct{ ID int }
	}
	b.do("Page.getNavigationHistory", nil, &history)
	b.do("Page.navigateToHistoryEntry", map[string]any{"entryId": history.Entries[history.CurrentIndex-1].ID}, nil)
	<-b.loaded
}

// reload also sends the form that has led to the page.
func (b *tab) reload() {
	b.do("Page.reload", nil, nil)
	<-b.loaded
}

// buttons returns a script for the buttons with a label.
func buttons(label string) string {
	return fmt.Sprintf(`[...document.querySelectorAll("main button")].filter(b => b.textContent === %q && b.checkVisibility())`, label)
}

const (
	yesButton = `document.querySelector("button.main")`
	firstTick = `document.querySelector("tbody .tick input")`
)

// picture writes one if the test has -gallery.
func (b *tab) picture(name string) {
	if *gallery != "" {
		b.photograph(filepath.Join(*gallery, name+".png"))
	}
}

func (b *tab) fillIn(a action) {
	typed, _ := json.Marshal(a.typed)
	b.js(`for (const [name, [value]] of Object.entries(` + string(typed) + `)) document.querySelector("form[method=post]").elements[name].value = value`)
}

func TestBrowserCarriesOutEachFormOnce(t *testing.T) {
	b := browseByHand(t)
	for i := range actions {
		a, name := named(i)
		t.Run(name+" "+a.button, func(t *testing.T) {
			o := b.at(t, func(f *fleet.Fleet) { a.of.define(f, name) })
			a.of.make(o.desk, name)
			o.desk.firstForm(a, name)
			before := o.desk.changes()
			o.open(o.site + a.page)
			if a.ticks {
				o.clickAt(o.pointAt(firstTick))
			}
			button := buttons(a.button) + ".at(-1)"
			if a.isFirst() {
				button = buttons(a.button) + "[0]"
			}
			at := o.pointAt(button)

			o.shifts.Store(true)
			o.refresh()
			o.shifts.Store(false)
			if o.js(fmt.Sprintf(`document.elementFromPoint(%v, %v) === %s`, at.x, at.y, button)) != true {
				t.Fatalf("a refresh has moved the button away from the pointer:\n%s", o.text())
			}

			if a.asks {
				o.doubleClick(at)
				o.reload()
				o.picture("question-" + name)
				at = o.pointAt(yesButton)
			}
			o.fillIn(a)
			o.doubleClick(at)
			wants(t, o.text(), a.result, moreThanOnce)
			o.picture("result-" + name)

			o.reload()
			o.back()
			o.reload()
			if a.asks {
				wants(t, o.text(), a.result, moreThanOnce)
			}
			if n := o.desk.changes() - before; n != 1 {
				t.Errorf("it was carried out %d times, want once", n)
			}
		})
	}
}

func TestBrowserStopsALongChangeOnce(t *testing.T) {
	o := browseByHand(t).at(t, func(f *fleet.Fleet) { parkedJob.define(f, "mail") })
	for _, id := range []string{"a", "b", "c"} {
		o.desk.send("mail", id, fleet.Start, letter{Template: "no route"})
	}
	o.desk.await("?view=list", "<span>parked</span> <b>3</b>")
	o.open(o.site + "?view=list&state=parked")
	o.click("Delete all")
	o.js(`document.querySelector("[name=rate]").value = "fast"`)
	o.pressAt(o.pointAt(yesButton))
	wants(t, o.text(), "“fast” cannot be used", "Delete 3 jobs?")
	o.picture("invalid-rate")
	o.js(`document.querySelector("[name=rate]").value = "1/h"`)
	o.doubleClick(o.pointAt(yesButton))
	o.desk.await("?", "1 changed so far")
	o.reload()

	at := o.pointAt(buttons("Stop") + "[0]")
	o.shifts.Store(true)
	o.refresh()
	o.shifts.Store(false)
	o.doubleClick(at)
	o.reload()
	wants(t, o.text(), "1 changed, then it ended early: stopped by")
	o.back()
	wants(t, o.desk.get("?view=list"), "<span>parked</span> <b>2</b>")
}

// A server that is quick shows the next page between the two clicks.
func TestBrowserIgnoresASecondClickOnTheNextPage(t *testing.T) {
	o := browseByHand(t).at(t, func(f *fleet.Fleet) { defineAccount(f, "account") })
	account.make(o.desk, "account")
	o.open(o.site + "?id=account")
	o.pressAt(o.pointAt(buttons("Suspend") + "[0]"))
	at := o.pointAt(buttons("Resume") + "[0]")
	o.js(`addEventListener("submit", event => { event.preventDefault(); window.isSubmitted = true })`)
	for _, what := range []string{"mousePressed", "mouseReleased"} {
		o.do("Input.dispatchMouseEvent", map[string]any{"type": what, "x": at.x, "y": at.y, "button": "left", "clickCount": 2}, nil)
	}
	if o.js(`window.isSubmitted`) == true {
		t.Error("the second click has pressed Resume")
	}
}

func TestBrowserMovesNoTickToAnotherJob(t *testing.T) {
	o := browseByHand(t).at(t, func(f *fleet.Fleet) { failedJob.define(f, "hook") })
	fail := func(ids ...string) {
		for _, id := range ids {
			o.desk.send("hook", id, fleet.Start, letter{To: id + "@example.com", Template: "bounced"})
			o.desk.await("?view=list&state=failed", id+"@example.com")
		}
	}
	fail("ann", "bob")
	o.open(o.site + "?view=list&state=failed")
	o.js(`addEventListener("unload", () => {})`) // Browsers do not always keep the page itself.
	o.clickAt(o.pointAt(`document.querySelector("[data-all]")`))
	o.pressAt(o.pointAt(`document.querySelector("tbody a")`))
	fail("new1", "new2", "new3")
	o.back()
	o.js(`new Promise(requestAnimationFrame)`)
	if ticked := fmt.Sprint(o.js(`[...document.querySelectorAll("tbody :checked")].map(box => box.ariaLabel)`)); strings.Contains(ticked, "new") {
		t.Errorf("the ticks have moved to %s", ticked)
	}
}

func TestBrowserKeepsTheEventUnderThePointer(t *testing.T) {
	o := browseByHand(t).at(t, func(f *fleet.Fleet) { defineAccount(f, "account") })
	o.desk.depositFour()
	o.open(o.site + "?view=events")
	o.picture("events")
	o.open(o.site + "?id=account")
	o.picture("mailbox")
	discardFirst := func() {
		o.desk.press(o.desk.confirmation(formsWith(o.desk.get("?id=account"), "Discard")[0]), http.StatusSeeOther)
	}

	at := o.pointAt(buttons("Discard") + "[1]")
	discardFirst()
	o.refresh()
	o.pressAt(at)
	wants(t, o.text(), "7002")

	// The refresh continues when the pointer leaves, and while it rests on a control that stays where it is.
	o.open(o.site + "?id=account")
	o.pointAt(buttons("Discard") + "[0]")
	discardFirst()
	o.refresh()
	wants(t, o.text(), "7002", "Paused")
	o.pointAt(buttons("Terminate") + "[0]")
	o.refresh()
	lacks(t, o.text(), "7002", "Paused")
	if complaints := o.complaints(); len(complaints) > 0 {
		t.Errorf("the browser has complained: %q", complaints)
	}
}
