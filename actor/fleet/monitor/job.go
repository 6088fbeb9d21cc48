package monitor

import (
	"html/template"
	"net/http"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/jobrows"
)

// mostEarlier is how many of the jobs that have ended at an id its page shows.
const mostEarlier = 200

// earlierJob is one that has ended before the job of a page.
type earlierJob struct {
	jobItem
	InputText, ResultText template.HTML
}

// readJob adds what is known of the jobs at an id.
func (r *request) readJob(v *one) (err error) {
	if v.Job == nil {
		return nil
	}
	definition := v.Definition.DefinitionID
	if v.isSurelyJob, err = r.isJob(definition); err != nil {
		return err
	}
	row := rowOf(definition, v.ID, *v.Job)
	row.FailedAt = v.Times.FailedAt
	labels, err := selection.ParkedLabelsOf(r.Context(), r.h.fleet, v.Inspection)
	if err != nil {
		return err
	}
	row.ParkedLabels = r.visible(definition, labels)
	for i := range v.Waiting {
		if row.State == jobrows.Running && row.BeganAt.IsZero() {
			row.NoteAttempt(&v.Waiting[i])
		}
	}
	v.Own = &jobItem{row}
	if v.Job.Input != nil {
		v.Input, v.InputCut = pretty(joblist.ShownOfJob(r.shower(), definition, v.Job.Input), longData)
	}
	v.Earlier, err = r.earlierJobs(definition, v.ID, v.Job)
	return err
}

func rowOf(definition, id string, info fleet.JobInfo) joblist.Row {
	return joblist.Row{ID: id, Definition: definition, Info: joblist.Convert[jobrows.State](joblist.Info[fleet.JobState](info))}
}

// isJob reports whether a definition is known to be a job's.
func (r *request) isJob(definition string) (bool, error) {
	o, err := r.h.recent.get(r.Context(), time.Minute, r.h.look)
	return err == nil && slices.Contains(jobsAmong(o.Status), definition), err
}

func (r *request) shower() func(definition, data string) string {
	return func(definition, data string) string { return r.h.data(r.Request, definition, data) }
}

// earlierJobs returns those that have ended at an id, the latest first, without the one that is shown above them.
func (r *request) earlierJobs(definition, id string, shown *fleet.JobInfo) (jobs []earlierJob, _ error) {
	const longValue = 4 << 10
	ended, err := hidden.Of(r.h.fleet).JobHistory(r.Context(), definition, id, mostEarlier)
	for _, info := range selection.Beside(ended, shown) {
		input := joblist.ShownOfJob(r.shower(), definition, info.Input)
		var job earlierJob
		job.InputText = prettyPart(input, longValue)
		job.ResultText = prettyPart(joblist.ShownOfJob(r.shower(), definition, info.Result), longValue)
		info.Input = []byte(input)
		job.Row = rowOf(definition, id, info)
		jobs = append(jobs, job)
	}
	return jobs, err
}

// showEarlierJobs is the page of an id that has nothing else left. It returns false if there are none.
func (r *request) showEarlierJobs(w http.ResponseWriter, id string) (shown bool, _ error) {
	definition, err := joblist.DefinitionOfEarlier(r.Context(), r.h.fleet.Store().Sync(), id)
	if err != nil || definition == "" {
		return false, err
	}
	v := &one{ID: id}
	if v.Earlier, err = r.earlierJobs(definition, id, nil); err != nil {
		return false, err
	}
	r.Title, r.Page, r.Body = id, "", v
	return true, r.show(w, http.StatusOK, "earlier.html")
}
