//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

type order struct {
	Ref  uint64
	Note string
}

// define says what an order does: "paid" fails as often as broken says.
func define(f *fleet.Fleet, broken *atomic.Bool) {
	orders := fleet.Define[order](f, "order")
	fleet.On(orders, "placed", func(_ context.Context, s *fleet.Step[order], o order) error {
		s.State = o
		s.Label("customer", "ann")
		s.After("expire", 100*time.Hour)
		return nil
	})
	fleet.On(orders, "paid", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
		if broken.Load() {
			return fleet.Permanent(errors.New("bank: <b>connection</b> 7 refused"))
		}
		s.Finish("paid")
		return nil
	})
	fleet.On(orders, "ship", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
		s.Spawn("shipment", nil)
		return nil
	})
	fleet.On(orders, "lost", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
		s.Fail(errors.New("parcel 49 was lost"))
		return nil
	})
	shipments := fleet.Define[order](f, "shipment")
	fleet.On(shipments, fleet.Start, func(context.Context, *fleet.Step[order], struct{}) error { return nil })
}

// visitor asks the page as a browser does.
type visitor struct {
	t    *testing.T
	page http.Handler
	at   string // the page's path
}

// on runs a test with a fleet on which paying fails, and somebody who may change it.
func on(t *testing.T, test func(t *testing.T, f *fleettest.Fleet, v *visitor, broken *atomic.Bool), opts ...monitor.Option) {
	t.Helper()
	fleettest.Run(t, visiting(test, opts))
}

// onEachEngine is like on, which uses only SQLite.
func onEachEngine(t *testing.T, test func(t *testing.T, f *fleettest.Fleet, v *visitor, broken *atomic.Bool), opts ...monitor.Option) {
	harness.Engines{Calm: true}.Fleets(t, visiting(test, opts))
}

func visiting(test func(*testing.T, *fleettest.Fleet, *visitor, *atomic.Bool), opts []monitor.Option) func(*testing.T, *fleettest.Fleet) {
	return func(t *testing.T, f *fleettest.Fleet) {
		var broken atomic.Bool
		broken.Store(true)
		define(f.Fleet, &broken)
		page, err := monitor.New(f.Fleet, append([]monitor.Option{monitor.WithAccess(func(*http.Request) monitor.Access { return monitor.Change })}, opts...)...)
		if err != nil {
			t.Fatal(err)
		}
		defer page.Close()
		test(t, f, &visitor{t, page, "/"}, &broken)
	}
}

func (v *visitor) ask(r *http.Request, status int) *httptest.ResponseRecorder {
	v.t.Helper()
	w := httptest.NewRecorder()
	v.page.ServeHTTP(w, r)
	if w.Code != status {
		v.t.Fatalf("%s %s: status %d, not %d\n%s", r.Method, r.URL, w.Code, status, w.Body)
	}
	return w
}

// get returns a view.
func (v *visitor) get(query string) string {
	v.t.Helper()
	return v.ask(httptest.NewRequest("GET", v.at+query, nil), http.StatusOK).Body.String()
}

// post presses a button, and returns where that leads.
func (v *visitor) post(fields string) string {
	v.t.Helper()
	to := v.ask(form(v.at, fields), http.StatusSeeOther).Header().Get("Location")
	v.get(to)
	return to
}

func form(path, fields string) *http.Request {
	r := httptest.NewRequest("POST", path, strings.NewReader(fields))
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	return r
}

var addresses = regexp.MustCompile(`(?:href|src|action)="([^"]*)"`)

var tickets = regexp.MustCompile(`\?form=[\w.]+`)

// withoutTickets removes what differs each time that a page is shown.
func withoutTickets(page string) string { return tickets.ReplaceAllString(page, "?") }

func links(page string) (all []string) {
	for _, m := range addresses.FindAllStringSubmatch(withoutTickets(page), -1) {
		all = append(all, html.UnescapeString(m[1]))
	}
	return all
}

func wants(t *testing.T, page string, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if !strings.Contains(page, text) {
			t.Errorf("%q is not on the page:\n%s", text, page)
		}
	}
}

// Without WithAccess, only this machine sees the page, and changes nothing.
func TestClosedByDefault(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		f.Send("order", "o-1", "placed", order{})
		f.Waiting("o-1")
		for _, c := range []struct {
			from, host, header string
			status             int
		}{
			{"127.0.0.1:5", "localhost:8080", "", 200},
			{"[::1]:5", "[::1]:8080", "", 200},
			{"127.0.0.1:5", "fleet.localhost", "", 200},
			{"10.0.0.7:5", "localhost:8080", "", 403},
			{"127.0.0.1:5", "evil.example:8080", "", 403}, // a name that leads here
			{"127.0.0.1:5", "localhost.evil.example", "", 403},
			{"127.0.0.1:5", "localhost", "X-Forwarded-For", 403},
		} {
			for _, query := range []string{"/", "/?id=o-1&raw=1", "/?file=monitor.css"} {
				r := httptest.NewRequest("GET", query, nil)
				r.RemoteAddr, r.Host = c.from, c.host
				if c.header != "" {
					r.Header.Set(c.header, "10.0.0.7")
				}
				v.ask(r, c.status)
			}
			r := form("/", "do=terminate&id=o-1&sure=yes")
			r.RemoteAddr, r.Host = c.from, c.host
			v.ask(r, http.StatusForbidden)
		}
		r := httptest.NewRequest("GET", "/?id=o-1", nil)
		r.RemoteAddr, r.Host = "127.0.0.1:5", "localhost"
		if page := v.ask(r, 200).Body.String(); strings.Contains(page, "<button") {
			t.Error("there are buttons for somebody who may only look")
		}
		if s := f.Execution("o-1").Status; s != store.StatusRunning {
			t.Errorf("it is %s", s)
		}
	}, monitor.WithAccess(nil))
}

// A proxy on this machine that does not say so is found out where it can be: by its old protocol,
// or by the name that the browser knows.
func TestOnLoopbackBehindAProxy(t *testing.T) {
	for _, c := range []struct {
		minor  int
		origin string
		want   bool
	}{
		{1, "", true}, {1, "http://localhost:8080", true}, {1, "http://[::1]:8080", true}, {1, "null", true},
		{0, "", false}, {1, "https://ops.example", false}, {1, "https://localhost.evil.example", false},
	} {
		r := form("/", "do=pause")
		r.RemoteAddr, r.Host, r.ProtoMinor = "127.0.0.1:5", "127.0.0.1:8080", c.minor
		if c.origin != "" {
			r.Header.Set("Origin", c.origin)
		}
		if got := monitor.OnLoopback(r); got != c.want {
			t.Errorf("HTTP/1.%d from %q: %v", c.minor, c.origin, got)
		}
	}
}

// What another site makes a browser send changes nothing.
func TestOtherSites(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		f.Send("order", "o-1", "placed", order{})
		f.Waiting("o-1")
		for name, value := range map[string]string{"Origin": "https://evil.example", "Sec-Fetch-Site": "cross-site"} {
			r := form("/", "do=terminate&id=o-1&sure=yes")
			r.Header.Set(name, value)
			v.ask(r, http.StatusForbidden)
		}
		v.ask(httptest.NewRequest("GET", "/?do=terminate&id=o-1&sure=yes", nil), 200)
		if s := f.Execution("o-1").Status; s != store.StatusRunning {
			t.Errorf("it is %s", s)
		}
		policy := v.ask(httptest.NewRequest("GET", "/", nil), 200).Header().Get("Content-Security-Policy")
		if !strings.Contains(policy, "default-src 'none'") || strings.Contains(policy, "unsafe") {
			t.Error(policy)
		}
	})
}

// All links are queries, so they work under any path, with or without a slash behind it.
func TestAnyPath(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		f.Send("order", "o-1", "placed", order{})
		f.Send("order", "o-1", "paid", nil)
		f.Waiting("o-1")
		mux := http.NewServeMux()
		mux.Handle("/admin/fleet", v.page)
		mux.Handle("/stripped/", http.StripPrefix("/stripped", v.page))
		v.page = mux
		for _, v.at = range []string{"/admin/fleet", "/stripped/"} {
			seen := map[string]bool{"?": true}
			for next := []string{"?"}; len(next) > 0; next = next[1:] {
				for _, link := range links(v.get(next[0])) {
					if !strings.HasPrefix(link, "?") {
						t.Fatalf("%s has a link to %q", next[0], link)
					}
					if !seen[link] {
						seen[link] = true
						next = append(next, link)
					}
				}
			}
			if len(seen) < 11 {
				t.Errorf("only %d views: %v", len(seen), seen)
			}
			if to := v.post("do=suspend&id=o-1"); !strings.HasPrefix(to, "?") {
				t.Errorf("a button leads to %q", to)
			}
			v.post("do=resume&id=o-1")
		}
	})
}

// Ids, kinds, errors and data are what strangers have sent.
func TestHostileTexts(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		id := `"><script>alert(1)</script>&id=x?#/../%41 +é`
		f.Send("order", id, "placed", order{Note: `</pre><script>alert("\u0041")</script>`, Ref: 9007199254740993})
		f.Send("order", id, "paid", map[string]string{"<i>": "<img src=x onerror=alert(1)>"})
		f.Waiting(id)
		one := ""
		for _, view := range []string{"?", "?view=executions", "?view=events", "?view=executions&error=%3Cb%3E", "?id=%3Cb%3E"} {
			status := 200
			if strings.HasPrefix(view, "?id") {
				status = 404
			}
			page := v.ask(httptest.NewRequest("GET", "/"+view, nil), status).Body.String()
			if strings.Contains(page, "alert(1)</script>") || strings.Contains(page, "<b>connection") || strings.Contains(page, `value="<b>`) {
				t.Errorf("%s:\n%s", view, page)
			}
			for _, link := range links(page) {
				if strings.HasPrefix(link, "?id=") {
					one = link
				}
			}
		}
		page := v.get(one)
		wants(t, page, "9007199254740993", html.EscapeString("<img src=x onerror=alert(1)>"), "bank: &lt;b&gt;connection")
		if strings.Contains(page, "<script>") || strings.Contains(page, "<img") {
			t.Error(page)
		}
		raw := v.ask(httptest.NewRequest("GET", "/"+one+"&raw=1", nil), 200)
		if raw.Body.String() != f.Execution(id).Context.Raw() || raw.Header().Get("Content-Type") != "application/json" {
			t.Error(raw.Body, raw.Header())
		}
		v.post(url.Values{"do": {"terminate"}, "id": {id}, "sure": {"yes"}}.Encode())
		f.Wait()
		if s := f.Execution(id).Status; s != store.StatusCancelled {
			t.Errorf("it is %s", s)
		}
	})
}

// The first view says what is wrong, and nothing if nothing is.
func TestOverview(t *testing.T) {
	testkit.Slow(t)
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		wants(t, v.get(""), "All is well", "There is nothing yet")
		for i := range 3 {
			f.Send("order", fmt.Sprint("o-", i), "placed", order{})
			f.Send("order", fmt.Sprint("o-", i), "paid", nil)
			f.Waiting(fmt.Sprint("o-", i))
		}
		f.Send("order", "o-9", "lost", nil)
		f.Advance(2 * time.Second)
		wants(t, v.get(""), "<h1>3 parked, 1 failed</h1>", "bank: &lt;b&gt;connection&lt;/b&gt; 7 refused", "parcel 49 was lost")
		v.post("do=pause&definition=order&sure=yes")
		wants(t, v.get(""), "3 parked, 1 failed, 1 stuck", "is paused", ">Unpause<")
		v.post("do=unpause&definition=order")
		v.post("do=suspend&id=o-1")
		wants(t, v.get(""), "is suspended")
		f.Advance(25 * time.Hour)
		wants(t, v.get(""), "Idle for a day", "3 executions</a>")
	})
}

// All executions and events are on exactly one page.
func TestPages(t *testing.T) {
	testkit.Slow(t)
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		for i := range 120 {
			f.Fleet.Send(t.Context(), "order", fmt.Sprint("o-", i), "placed", order{})
			f.Fleet.Send(t.Context(), "order", fmt.Sprint("o-", i), "paid", nil)
		}
		f.Advance(2 * time.Hour)
		for i := range 120 {
			f.Waiting(fmt.Sprint("o-", i))
		}
		for _, view := range []string{"?view=executions", "?view=executions&when=idle+1h&definition=order", "?view=events&error=bank%3A+%3Cb%3Econnection%3C%2Fb%3E+%23+refused"} {
			var seen []string
			pages := 0
			for next := view; next != ""; pages++ {
				page := v.get(next)
				wants(t, page, "<b>120 e")
				next = ""
				for _, link := range links(page) {
					if strings.HasPrefix(link, "?id=") {
						seen = append(seen, link)
					} else if strings.Contains(link, "after=") {
						next = link
					}
				}
			}
			slices.Sort(seen)
			if n := len(slices.Compact(slices.Clone(seen))); pages != 3 || len(seen) != 120 || n != 120 {
				t.Errorf("%s: %d pages with %d links, %d of them different", view, pages, len(seen), n)
			}
		}
	})
}

// Buttons do what they say to one, and to all that match after a question.
func TestButtons(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, broken *atomic.Bool) {
		for i := range 6 {
			f.Send("order", fmt.Sprint("o-", i), "placed", order{})
			f.Send("order", fmt.Sprint("o-", i), "paid", nil)
		}
		f.Send("order", "o-5", "ship", nil)
		status := func(id string, want store.Status) {
			t.Helper()
			f.Wait()
			if got := f.Execution(id).Status; got != want {
				t.Errorf("%s is %s, not %s", id, got, want)
			}
		}
		seq := regexp.MustCompile(`name="seq" value="\d+"`).FindString(v.get("?id=o-0"))
		broken.Store(false)
		v.post("do=replay&id=o-0&seq=" + regexp.MustCompile(`\d+`).FindString(seq))
		status("o-0", store.StatusDone)

		page := v.ask(form("/", "do=replay&state=parked&definition=order"), 200).Body.String()
		wants(t, page, "Retry 5 events?")
		status("o-1", store.StatusRunning)
		wants(t, v.get(v.post(fieldsOf(page))), "To be retried: 5 events.")
		status("o-1", store.StatusDone)
		status("o-5", store.StatusDone)

		for i := range 4 {
			f.Send("order", fmt.Sprint("p-", i), "placed", order{})
		}
		v.post("do=suspend&id=p-0")
		status("p-0", store.StatusSuspended)
		v.post("do=resume&id=p-0")
		status("p-0", store.StatusRunning)
		wants(t, v.ask(form("/", "do=cancel&id=p-0"), 200).Body.String(), "Cancel order p-0?")
		v.post("do=cancel&id=p-0&sure=yes")
		status("p-0", store.StatusCancelled)
		v.ask(form("/", "do=cancel&id=p-0&sure=yes"), http.StatusConflict)
		wants(t, v.ask(form("/", "do=terminate&definition=order&label=customer%3Dann"), 200).Body.String(), "Terminate 3 executions?")
		v.post("do=terminate&definition=order&label=customer%3Dann&sure=yes")
		status("p-3", store.StatusCancelled)
		v.post("do=delete&id=p-3&sure=yes")
		v.ask(httptest.NewRequest("GET", "/?id=p-3", nil), http.StatusNotFound)
		broken.Store(true)
		f.Send("order", "q-0", "paid", nil)
		wants(t, v.get("?id=q-0"), "has not been handled yet", `value="cancel"`, `value="terminate"`) // its first event was parked
		v.post("do=cancel&id=q-0&sure=yes")
		status("q-0", store.StatusCancelled)
		f.Waiting("q-0")
		v.ask(form("/", "do=polish&id=p-2"), http.StatusBadRequest)
		v.ask(form("/", "do=cancel&label=ann"), http.StatusBadRequest)
	})
}

// fieldsOf returns the fields of the form that a question has.
func fieldsOf(page string) string {
	fields := make(url.Values)
	for _, m := range regexp.MustCompile(`name="([^"]+)" value="([^"]*)"`).FindAllStringSubmatch(page, -1) {
		fields.Set(m[1], html.UnescapeString(m[2]))
	}
	return fields.Encode()
}

// Whoever answers a question changes what he was asked about, and nothing that came to match
// since: neither a new one, nor an old one that has failed or finished meanwhile.
func TestOnlyWhatWasAskedAbout(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		ask := func(fields, question string) string {
			t.Helper()
			page := v.ask(form("/", fields), 200).Body.String()
			wants(t, page, question)
			f.Advance(time.Second)
			return fieldsOf(page)
		}
		parked := func() int {
			t.Helper()
			f.Wait()
			events, err := f.Parked(t.Context(), 0, 10)
			if err != nil {
				t.Fatal(err)
			}
			return len(events)
		}
		for _, id := range []string{"a", "b", "c"} {
			f.Send("order", id, "placed", order{})
		}
		f.Send("order", "a", "paid", nil, fleet.At(time.Now().Add(time.Minute))) // older than the next one, and parked later
		f.Send("order", "b", "paid", nil)
		parked()
		discard := ask("do=discard&state=parked", "Discard 1 event?")
		f.Advance(time.Minute)
		wants(t, v.get(v.post(discard)), "Discarded: 1 event.")
		if n := parked(); n != 1 {
			t.Errorf("%d events are parked, want the one that was parked after the question", n)
		}

		f.Send("order", "a", "lost", nil)
		f.Wait()
		remove := ask("do=delete&definition=order", "Delete 1 execution?")
		f.Send("order", "b", "lost", nil)
		f.Wait()
		wants(t, v.get(v.post(remove)), "Deleted: 1 execution.")

		terminate := ask("do=terminate&definition=order", "Terminate 1 execution?")
		f.Send("order", "d", "placed", order{})
		f.Wait()
		wants(t, v.get(v.post(terminate)), "Terminated: 1 execution.")
		for id, want := range map[string]store.Status{"b": store.StatusFailed, "c": store.StatusCancelled, "d": store.StatusRunning} {
			if got := f.Execution(id).Status; got != want {
				t.Errorf("%s is %s, not %s", id, got, want)
			}
		}
	})
}

// The box finds ids and labels. A child knows its parent, and the parent its child.
func TestFind(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		f.Send("order", "o-1", "placed", order{})
		f.Send("order", "o-1", "ship", nil)
		f.Waiting("o-1")
		find := func(text string) string {
			return v.ask(httptest.NewRequest("GET", "/?find="+url.QueryEscape(text), nil), http.StatusSeeOther).Header().Get("Location")
		}
		page := v.get(find(" o-1 "))
		wants(t, page, `<h2 id="children">`, "timer:expire", "It waits for its timer")
		wants(t, v.get(find("customer=ann")), "<b>1 execution</b>", `href="?id=o-1"`)
		if _, err := f.Store().AppendTrace(t.Context(), "o-1", f.Execution("o-1").Context).Await(t.Context()); err != nil {
			t.Fatal(err)
		}
		wants(t, v.get("?id=o-1"), `<li value="0">`)
		child := regexp.MustCompile(`\?id=[0-9a-f]{32}`).FindString(page)
		wants(t, v.get(child), `href="?id=o-1"`)
		if to := find("o-7"); !strings.Contains(v.ask(httptest.NewRequest("GET", "/"+to, nil), 404).Body.String(), "no execution with the id “o-7”") {
			t.Error(to)
		}
	})
}

// What cannot be read hides nothing else on a page.
func TestUnreadableData(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		f.Send("order", "o-1", "placed", order{})
		f.Send("order", "o-1", "ship", nil)
		f.Waiting("o-1")
		child := regexp.MustCompile(`\?id=[0-9a-f]{32}`).FindString(v.get("?id=o-1"))
		for _, sql := range []string{
			`INSERT INTO trace(execution_id,idx,entry) VALUES('o-1',0,'{"at":"packing"}'),('o-1',1,'{"at":')`,
			`INSERT INTO trace(execution_id,idx,entry) SELECT id,0,'{"at":"quay"}' FROM executions WHERE id<>'o-1'`,
		} {
			if _, err := f.Store().Sync().Engine().Exec(t.Context(), []engine.Statement{{SQL: sql}}); err != nil {
				t.Fatal(err)
			}
		}
		wants(t, v.get("?id=o-1"), "packing", "trace step 1")
		if _, err := f.Store().Sync().Engine().Exec(t.Context(), []engine.Statement{{SQL: `UPDATE executions SET data='{' WHERE id='o-1'`}}); err != nil {
			t.Fatal(err)
		}
		wants(t, v.get(child), "quay", `href="?id=o-1"`)
	})
}

// A program decides what of its data is shown.
func TestHiddenData(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		f.Send("order", "o-1", "placed", order{Note: "secret"})
		f.Send("order", "o-1", "paid", map[string]string{"card": "secret"})
		f.Waiting("o-1")
		if page := v.get("?id=o-1"); strings.Contains(page, "secret") || !strings.Contains(page, "This data is hidden.") {
			t.Error(page)
		}
		v.ask(httptest.NewRequest("GET", "/?id=o-1&raw=1", nil), http.StatusForbidden)
	}, monitor.WithData(func(*http.Request, string, string) string { return "" }))
}

// The chart shows what came in since the page was made.
func TestTraffic(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		wants(t, v.get(""), "no data yet")
		synctest.Wait() // for the first count
		for i := range 50 {
			f.Fleet.Send(t.Context(), "order", fmt.Sprint("o-", i), "lost", nil)
		}
		f.Advance(7 * time.Second)
		page := v.get("")
		if n := strings.Count(page, "<rect"); n != 1 {
			t.Errorf("%d bars:\n%s", n, page)
		}
		wants(t, page, "<b>50</b>", "now 10 per second")
	})
}
