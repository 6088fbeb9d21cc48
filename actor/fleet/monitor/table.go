package monitor

import (
	"net/http"

	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
)

// mostRows is how many rows the lists of workers, schedules, limits and changes show.
const mostRows = 1000

// table is the view of one of these lists.
type table struct {
	About, Empty string
	Headings     []string
	Rows         []oncall.Row
	More         bool
	Definitions  []string
	Named        *namedLimits  // on the page of limits, if there are any
	Schedules    []scheduleRow // on their page
}

func readTable[R oncall.Row](r *request, l oncall.List[R], q oncall.Query) (table, error) {
	rows, more, err := l.Read(r.Context(), r.h.fleet.Store().Sync(), q)
	t := table{About: l.About, Empty: l.Empty, Headings: l.Headings, More: more}
	for _, row := range rows {
		t.Rows = append(t.Rows, row)
	}
	return t, err
}

// showTable shows a list, which filter may narrow.
func showTable[R oncall.Row](r *request, w http.ResponseWriter, l oncall.List[R], filter string) error {
	t, err := filteredTable(r, l, filter)
	if err != nil {
		return err
	}
	r.Title, r.Page, r.Body = l.Title, r.Get("view"), t
	return r.show(w, http.StatusOK, "table.html")
}

func (r *request) checkOnlyFilter(filter string) error {
	for _, name := range []string{"definition", "execution"} {
		if name != filter && r.Get(name) != "" {
			return badRequest("The filter “%s” does not apply here.", name)
		}
	}
	return r.checkFilters([]string{filter})
}

func filteredTable[R oncall.Row](r *request, l oncall.List[R], filter string) (table, error) {
	if err := r.checkOnlyFilter(filter); err != nil {
		return table{}, err
	}
	t, err := readTable(r, l, oncall.Query{Definition: r.Get("definition"), Execution: r.Get("execution"), Limit: mostRows})
	if err == nil && filter == "definition" {
		t.Definitions, err = r.definitions()
	}
	if r.Get(filter) != "" {
		t.Empty = "Nothing matches the filter."
	}
	return t, err
}
