//go:build extra

package monitor_test

import (
	"context"
	"html"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/monitor"
)

func TestTimelineAndLabelsObeyWithData(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		fleet.On(fleet.Define[order](f.Fleet, "cart", fleet.WithTracePayloads()), "<i>add", func(_ context.Context, s *fleet.Step[order], _ order) error {
			time.Sleep(3 * time.Second)
			s.Label("owner", "private")
			s.Send("order", "o-1", "placed", nil)
			return nil
		})
		f.Send("cart", "c", "<i>add", order{Note: "<i>private"})
		f.Advance(time.Minute)
		wants(t, v.get("?id=c"), "&lt;i&gt;add", "&lt;i&gt;private", `"Took">3s<`, `sent placed to order <a href="?id=o-1">`, `<rect class="ran" x="`, "label=owner%3Dprivate")
		if page := v.get("?id=c&guest"); strings.Contains(page, "private") || !strings.Contains(page, "sent placed") {
			t.Error(page)
		}
		wants(t, v.get("?id=o-1"), "No event is recorded")
	}, monitor.WithData(func(r *http.Request, _, data string) string {
		if r.URL.Query().Has("guest") {
			return ""
		}
		return data
	}))
}

func TestSearchAndAudit(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		for _, id := range []string{"a-1", "a-2", "b-1"} {
			f.Advance(time.Hour)
			f.Send("order", id, "placed", nil)
		}
		f.Send("order", "a-2", "paid", nil)
		f.Waiting("a-2")
		f.Advance(time.Minute)
		f.Send("order", "b-2", "lost", nil)
		f.Wait()
		for query, want := range map[string]string{
			"executions&order=newest":                   "b-2 b-1 a-2 a-1 ",
			"executions&when=since+30m":                 "b-1 b-2 ",
			"executions&prefix=a-":                      "a-1 a-2 ",
			"executions&match=contains&error=9+WAS":     "b-2 ",
			"executions&match=contains&error=8+was":     "",
			"events&match=contains&error=7+Refused":     "a-2 ",
			"events&match=contains&error=8+refused":     "",
			"executions&match=contains&error=&prefix=b": "b-1 b-2 ",
		} {
			got := ""
			for _, to := range links(v.get("?view=" + query)) {
				if id, ok := strings.CutPrefix(to, "?id="); ok {
					got += id + " "
				}
			}
			if got != want {
				t.Errorf("%s: %q, want %q", query, got, want)
			}
		}
		wants(t, v.ask(httptest.NewRequest("GET", "/?find=a-", nil), http.StatusSeeOther).Header().Get("Location"), "prefix=a-")

		// a-1 moves after the question, so it was not asked about.
		question := v.ask(form("/", "do=suspend&when=since+30m"), http.StatusOK).Body.String()
		wants(t, v.get("?view=audit"), "No change is recorded")
		f.Advance(time.Second)
		f.Send("order", "a-1", "placed", nil)
		f.Wait()
		v.post("do=suspend&when=since+30m&sure=" + regexp.MustCompile(`name="sure" value="(\d+)"`).FindStringSubmatch(question)[1])
		for _, view := range []string{"?view=audit", "?id=b-1"} {
			wants(t, html.UnescapeString(v.get(view)), "on-call (web UI)", `suspend 1 execution, when "since 30m"`, "1 changed")
		}
		wants(t, v.get("?view=audit&execution=a-1"), "Nothing matches")

		if err := f.Store().Sync().Engine().Define(t.Context(), []string{`CREATE TRIGGER refuse BEFORE INSERT ON trace BEGIN SELECT RAISE(ABORT,'no'); END`}); err != nil {
			t.Fatal(err)
		}
		wants(t, v.get(v.post("do=resume&id=b-1")), "Resumed. This may be missing from the audit log.")
	}, monitor.WithOperator(func(*http.Request) string { return "on-call" }))
}
