//go:build extra

package monitor_test

import (
	"html"
	"regexp"
	"testing"
)

func TestTheMenuLeadsToFailedJobsAndToEachView(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.send("mail", "a", "bad and parked")
		p.send("hook", "b", "bad and failed")
		p.send("mail", "c", "delivered")
		follow := func(page, text string) string {
			item := regexp.MustCompile(`<a href="([^"]*)"[^>]*>` + text + `</a>`).FindStringSubmatch(page)
			if item == nil {
				t.Fatalf("the menu lacks %s:\n%s", text, page)
			}
			next := p.get(html.UnescapeString(item[1]))
			wants(t, next, `aria-current="page">`+text)
			return next
		}

		failures := follow(p.get(""), "Failures")
		wants(t, failures, "bad and parked", "bad and failed", "Retry all")
		lacks(t, failures, "delivered", ">Audit<")
		more := follow(failures, "More")
		for _, text := range []string{"Overview", "Jobs", "Schedules", "Workers", "Throughput", "Steps", "Executions", "Events", "Limits", "Audit"} {
			follow(more, text)
		}
	})
}
