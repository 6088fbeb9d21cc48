package monitor

import (
	"html/template"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/store"
)

// A question shows what it is about, since several jobs or events may have the same id and kind.

// jobsAskedAbout returns the rows for a question. It returns none for the answer.
func (r *request) jobsAskedAbout(ids []string, only func(*joblist.Row) bool) (jobs []jobItem, _ error) {
	if r.Get("sure") != "" || len(ids) == 0 {
		return nil, nil
	}
	q := joblist.Query{IDs: ids, Only: only, Show: r.shower(), Limit: pageSize}
	page, err := joblist.ReadByID(r.Context(), r.h.fleet.Store().Sync(), q)
	for _, row := range page.Rows {
		jobs = append(jobs, jobItem{Row: row})
	}
	return jobs, err
}

// PreviewOf returns the beginning of an event's data, as far as that may be shown.
func (r *request) PreviewOf(e store.InboxEntry) []member {
	if e.Event.Data.Len() == 0 {
		return nil
	}
	return preview([]byte(joblist.Unpacked(r.h.data(r.Request, e.DefinitionID, e.Event.Data.Raw()))))
}

// DataOf returns an event's data, as far as that may be shown.
func (r *request) DataOf(e store.InboxEntry) template.HTML {
	return r.Events([]store.InboxEntry{e})[0].Data
}
