package monitor

import (
	"html/template"
	"net/http"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/store"
)

// mostSteps is how many rows the picture of a workflow has. A loop may give each of its steps another name.
const mostSteps = 30

// picture is the view of where runs stand.
type picture struct {
	About, Empty string
	Workflows    []*workflowPicture
	Sample       int // how many runs are read from each end
	Definitions  []string
}

type workflowPicture struct {
	Name     string
	Rows     []pictureRow
	Versions []oncall.Version
	Omitted  int
	Runs     store.Count
	most     int // runs in a row
}

type pictureRow struct {
	oncall.Stand
	Width int          // of its bar, in thousandths
	Link  template.URL // empty if no filter finds them
}

func (r *request) steps(w http.ResponseWriter) error {
	if err := r.checkFilters([]string{"definition"}); err != nil {
		return err
	}
	q := oncall.Query{Definition: r.Get("definition"), Limit: 1 << 30}
	p := picture{About: oncall.Steps.About, Empty: oncall.Steps.Empty, Sample: q.Sample()}
	stands, _, err := oncall.Steps.Read(r.Context(), r.h.fleet.Store().Sync(), q)
	if err != nil {
		return err
	}
	for _, s := range stands {
		if !slices.ContainsFunc(p.Workflows, func(w *workflowPicture) bool { return w.Name == s.DefinitionID }) {
			p.Workflows = append(p.Workflows, &workflowPicture{Name: s.DefinitionID})
		}
		p.Workflows[len(p.Workflows)-1].add(s)
	}
	for _, w := range p.Workflows {
		if w.Versions, err = oncall.VersionsOf(r.Context(), r.h.fleet.Store().Sync(), w.Name, 2*p.Sample); err != nil {
			return err
		}
		for i := range w.Rows {
			w.Rows[i].Width = max(4, 1000*w.Rows[i].Runs.N/w.most)
		}
	}
	if p.Definitions, err = r.definitions(); err != nil {
		return err
	}
	r.Title, r.Page, r.Body = oncall.Steps.Title, "steps", p
	return r.show(w, http.StatusOK, "steps.html")
}

func (w *workflowPicture) add(s oncall.Stand) {
	plus(&w.Runs, s.Runs)
	if len(w.Rows) == mostSteps {
		w.Omitted++
		return
	}
	row, order := pictureRow{Stand: s}, "oldest"
	if s.Late { // the list begins at the end where they were found
		order = "newest"
	} else if s.State.HoldsUp() {
		order = ""
	}
	if s.State != "" {
		row.Link = link("view", "executions", "definition", s.DefinitionID, "step", s.Step, "state", s.State.Stored(), "order", order)
	}
	w.Rows, w.most = append(w.Rows, row), max(w.most, s.Runs.N)
}
