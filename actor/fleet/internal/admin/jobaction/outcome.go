package jobaction

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/sql/jobrows"
)

// These bound an outcome, however many jobs it is about.
const (
	mostIDs      = 100
	mostExamples = 10
	mostReasons  = 20 // a reason may name a step or a child
)

// Outcome is what an action has done, or would do.
type Outcome struct {
	// Changed counts the jobs, and Early those among them that a retry runs before their time.
	Changed, Early int
	// IDs are the first hundred at which jobs were changed.
	IDs     []string
	LeftOut []LeftOut
	// More tells that a preview has stopped counting.
	More bool
}

// LeftOut is fleet.JobsLeftOut.
type LeftOut struct {
	Reason string
	Count  int
	IDs    []string
}

// CountLeftOut returns how many jobs were left out.
func (o Outcome) CountLeftOut() (n int) {
	for _, l := range o.LeftOut {
		n += l.Count
	}
	return n
}

// Remarks returns a sentence for each reason.
func (o Outcome) Remarks() (remarks []string) {
	for _, l := range o.LeftOut {
		which := l.IDs[0]
		if l.Count > 1 {
			which = words.Thousands(l.Count) + " jobs like " + which
		}
		remarks = append(remarks, "Left out "+which+": "+l.Reason+".")
	}
	return remarks
}

// LeaveOut counts a job at an id.
func (o *Outcome) LeaveOut(id, reason string) {
	i := slices.IndexFunc(o.LeftOut, func(l LeftOut) bool { return l.Reason == reason })
	if i < 0 {
		i = min(len(o.LeftOut), mostReasons)
	}
	if i == mostReasons {
		reason = "other reasons, which a narrower query shows"
	}
	if i == len(o.LeftOut) {
		o.LeftOut = append(o.LeftOut, LeftOut{Reason: reason})
	}
	o.LeftOut[i].Count++
	o.LeftOut[i].IDs = addID(o.LeftOut[i].IDs, id, mostExamples)
}

func (w *work) countChanged(jobs []joblist.Row) {
	for _, job := range jobs {
		w.outcome.Changed++
		w.outcome.IDs = addID(w.outcome.IDs, job.ID, mostIDs)
		if w.Verb == Retry && job.State == jobrows.Scheduled {
			w.outcome.Early++
		}
	}
}

func addID(ids []string, id string, most int) []string {
	if len(ids) == most || slices.Contains(ids, id) {
		return ids
	}
	return append(ids, id)
}
