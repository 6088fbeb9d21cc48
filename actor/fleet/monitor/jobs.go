package monitor

import (
	"net/http"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/jobtally"
)

// throughput is the view of all definitions that are jobs.
type throughput struct {
	Jobs []jobSheet
	// LacksIndexes tells that jobs cannot be counted.
	LacksIndexes bool
}

// jobSheet is how the jobs of one definition stand, and what they have done lately.
type jobSheet struct {
	Name      string
	Counts    []oncall.JobCount
	Hour, Day attempts
	Durations plot
	Partial   bool
}

// jobsAmong returns the names of the definitions that are jobs.
func jobsAmong(all []fleet.Status) (names []string) {
	for _, s := range all {
		if s.Jobs != nil {
			names = append(names, s.DefinitionID)
		}
	}
	return names
}

func (r *request) throughput(w http.ResponseWriter) error {
	o, err := r.recounted()
	if err != nil {
		return err
	}
	s := r.h.fleet.Store().Sync()
	days, err := jobtally.Read(r.Context(), s, jobsAmong(o.Status))
	if err != nil {
		return err
	}
	view := throughput{LacksIndexes: !hidden.Of(s).Searches().Jobs}
	for i := range o.Status {
		status := &o.Status[i]
		if status.Jobs == nil {
			continue
		}
		name, day := status.DefinitionID, &days[len(view.Jobs)]
		view.Jobs = append(view.Jobs, jobSheet{
			Name:      name,
			Counts:    oncall.JobCounts(status),
			Hour:      plotAttempts("Attempts of "+name+" in each of the last 60 minutes", day.Minutes[:], lastHour),
			Day:       plotAttempts("Attempts of "+name+" in each of the last 24 hours", day.Hours[:], lastDay),
			Durations: plotDurations("Mean duration of an attempt of "+name+" in each of the last 24 hours", day.Hours[:], lastDay),
			Partial:   day.Partial,
		})
	}
	r.Title, r.Page, r.Body = "Throughput", "jobs", view
	return r.show(w, http.StatusOK, "jobs.html")
}
