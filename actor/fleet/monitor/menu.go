package monitor

import (
	"html/template"
	"slices"
)

// menuItem leads to a view.
type menuItem struct {
	Page, Text string
	Link       template.URL
	IsCurrent  bool
}

// failedStates are those that the item Failures lists.
const failedStates = "parked,failed"

// The first row of the menu has what a user of jobs needs. The second is shown only under More.
var (
	firstRow = []menuItem{
		{Page: "overview", Text: "Overview", Link: "?"},
		{Page: "list", Text: "Jobs", Link: "?view=list"},
		{Page: "failures", Text: "Failures", Link: "?view=list&state=" + failedStates},
		{Page: "schedules", Text: "Schedules", Link: "?view=schedules"},
		{Page: "workers", Text: "Workers", Link: "?view=workers"},
		{Page: "more", Text: "More", Link: "?view=jobs"},
	}
	secondRow = []menuItem{
		{Page: "jobs", Text: "Throughput", Link: "?view=jobs"},
		{Page: "steps", Text: "Steps", Link: "?view=steps"},
		{Page: "executions", Text: "Executions", Link: "?view=executions&order=newest"},
		{Page: "events", Text: "Events", Link: "?view=events"},
		{Page: "outbox", Text: "Outbox", Link: "?view=outbox"},
		{Page: "limits", Text: "Limits", Link: "?view=limits"},
		{Page: "audit", Text: "Audit", Link: "?view=audit"},
	}
)

// ShowsFailures reports whether the page is the list of jobs with just those states.
func (r *request) ShowsFailures() bool { return r.Page == "list" && r.Get("state") == failedStates }

// Menu returns its rows.
func (r *request) Menu() [][]menuItem {
	switch {
	case r.ShowsFailures():
		return [][]menuItem{withCurrent(firstRow, "failures")}
	case slices.ContainsFunc(secondRow, func(it menuItem) bool { return it.Page == r.Page }):
		return [][]menuItem{withCurrent(firstRow, "more"), withCurrent(secondRow, r.Page)}
	}
	return [][]menuItem{withCurrent(firstRow, r.Page)}
}

func withCurrent(row []menuItem, page string) []menuItem {
	row = slices.Clone(row)
	for i := range row {
		row[i].IsCurrent = row[i].Page == page
	}
	return row
}
