package monitor

import (
	"net/http"
	"strconv"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/ops/oncall"
	"github.com/quorate/quorate/internal/sql/jobtally"
)

// jobList is the view of all definitions that are jobs.
type jobList struct {
	Jobs []jobSheet
	// LacksIndexes tells that jobs cannot be counted.
	LacksIndexes bool
}

// jobSheet is how the jobs of one definition stand, and what they have done in the last hours.
type jobSheet struct {
	Name    string
	Counts  []oncall.JobCount
	Hours   []hourColumn
	Day     jobtally.Hour // the sum of the hours
	Partial bool
}

// hourColumn is the work of one hour, drawn in a picture that is 100 high.
type hourColumn struct {
	jobtally.Hour
	X int
	// The bar of the failed attempts stands on that of the others. A third one is for the mean duration.
	SucceededBar, FailedBar, MeanBar bar
}

// Began is when the hour began.
func (h hourColumn) Began() time.Time { return time.Unix(h.Start, 0).UTC() }

// columnWidth is that of an hour in the picture.
const columnWidth = 10

func (r *request) jobs(w http.ResponseWriter) error {
	o, err := r.h.recent.get(r.Context(), keptFor, r.h.look)
	if err != nil {
		return err
	}
	s := r.h.fleet.Store().Sync()
	l := jobList{LacksIndexes: !hidden.Of(s).CanSearchJobs()}
	var names []string
	for i := range o.Status {
		if status := &o.Status[i]; status.Jobs != nil {
			names = append(names, status.DefinitionID)
			l.Jobs = append(l.Jobs, jobSheet{Name: status.DefinitionID, Counts: oncall.JobCounts(status)})
		}
	}
	days, err := jobtally.Read(r.Context(), s, names)
	if err != nil {
		return err
	}
	for i := range days {
		l.Jobs[i].draw(&days[i])
	}
	r.Title, r.Page, r.Body = "Jobs", "jobs", l
	return r.show(w, http.StatusOK, "jobs.html")
}

func (j *jobSheet) draw(day *jobtally.Day) {
	j.Partial = day.Partial
	var mostAttempts, longestMean float64
	for _, h := range day.Hours {
		j.Day.Add(h)
		mostAttempts = max(mostAttempts, float64(h.Succeeded+h.Failed))
		longestMean = max(longestMean, float64(h.Mean()))
	}
	for i, h := range day.Hours {
		succeeded := heightOf(float64(h.Succeeded), mostAttempts)
		failed := heightOf(float64(h.Failed), mostAttempts)
		succeeded = min(succeeded, 100-failed)
		j.Hours = append(j.Hours, hourColumn{
			Hour:         h,
			X:            i * columnWidth,
			SucceededBar: barOn(0, succeeded),
			FailedBar:    barOn(succeeded, failed),
			MeanBar:      barOn(0, heightOf(float64(h.Mean()), longestMean)),
		})
	}
}

// heightOf returns the height of a value, which can be seen unless the value is 0.
func heightOf(value, most float64) float64 {
	if value <= 0 {
		return 0
	}
	return max(3, 100*value/most)
}

// barOn returns a bar that stands on another height.
func barOn(base, height float64) bar {
	return bar{Y: strconv.FormatFloat(100-base-height, 'f', 1, 64), Height: strconv.FormatFloat(height, 'f', 1, 64)}
}
