package monitor

import (
	"fmt"
	"html/template"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/timeline"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
)

// functions are those of the templates.
var functions = template.FuncMap{
	"countsChanges": plan.CountsChanges,
	"count":         words.Count, "number": words.Number, "thousands": words.Thousands[int], "thousands64": words.Thousands[int64], "ago": words.Ago, "short": words.Short,
	"link": link, "stamp": words.Stamp, "version": func() string { return version },
	"kind":        func(e store.InboxEntry) string { return words.Kind(&e) },
	"lower":       func(s any) string { return strings.ToLower(fmt.Sprint(s)) },
	"waitsSince":  func(e store.InboxEntry) time.Time { return words.WaitsSince(&e) },
	"first":       errortext.Brief,
	"long":        func(text string) bool { return errortext.Brief(text) != strings.TrimSpace(text) },
	"readable":    inboxrow.Readable,
	"runs":        func(stored string) bool { _, note := inboxrow.SplitNote(stored); return note != "" },
	"future":      func(t time.Time) bool { return t.After(time.Now()) },
	"button":      func(name any) *deed { return deedOf(fmt.Sprint(name)) },
	"publisher":   func(definition string) bool { return strings.HasPrefix(definition, record.PublisherPrefix) }, // it has no executions
	"duration":    timeline.Duration,
	"slots":       func() int { return store.Slots },
	"share":       func(slots int) int { return 100 * slots / store.Slots },
	"states":      selection.StateNames,
	"haveSteps":   selection.HaveSteps,
	"stateOf":     oncall.StateOf,
	"outlook":     oncall.Outlook,
	"since":       func(t time.Time) string { return words.Short(time.Since(t)) },
	"statuses":    statusChoices,
	"outcome":     outcomeOf,
	"span":        spanOf,
	"labelFilter": labelFilter,
	"times":       timeChoices,
}

// outcomeOf returns an outcome that says more than the status.
func outcomeOf(it store.Summary) string {
	if strings.EqualFold(it.Outcome, string(it.Status)) {
		return ""
	}
	return it.Outcome
}

// choice is one of a list to choose from.
type choice struct{ Value, Text string }

var times = []choice{
	{"since 15m", "updated in the last 15 minutes"}, {"since 1h", "updated in the last hour"}, {"since 24h", "updated in the last day"},
	{"idle 1h", "idle for an hour"}, {"idle 24h", "idle for a day"}, {"idle 168h", "idle for a week"},
	{"finished 1h", "finished an hour ago"}, {"finished 24h", "finished a day ago"}, {"finished 720h", "finished 30 days ago"},
}

// statusChoices and timeChoices include the current value, which an address may have set to something
// that is not on offer. Otherwise the form would drop that filter.
func statusChoices(current string) []string {
	if current == "" || slices.Contains(selection.StatusNames, current) {
		return selection.StatusNames
	}
	return append(slices.Clone(selection.StatusNames), current)
}

func timeChoices(current string) []choice {
	if current == "" || slices.ContainsFunc(times, func(c choice) bool { return c.Value == current }) {
		return times
	}
	return append(slices.Clone(times), choice{current, current})
}
