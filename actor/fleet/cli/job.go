package cli

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/store"
)

// errorWidth is how much of a job's error fits into a line of show.
const errorWidth = 200

// showJob prints the attempts and the input of a job. job may be nil.
func (c *call) showJob(id string, job *fleet.JobInfo, failedAt time.Time) {
	if job == nil {
		return
	}
	fmt.Fprintf(c.out, "\nJob\n  %s after %s", job.State, number(job.Attempts, "attempt"))
	if job.AttemptsLeft > 0 {
		fmt.Fprintf(c.out, ", %s left", words.Thousands(job.AttemptsLeft))
	}
	if !job.NextAttempt.IsZero() {
		fmt.Fprintf(c.out, ", next %s", words.Ago(job.NextAttempt))
	}
	if !job.SentAt.IsZero() {
		fmt.Fprintf(c.out, ", sent %s", words.Stamp(job.SentAt))
	}
	fmt.Fprintln(c.out)
	if !failedAt.IsZero() {
		fmt.Fprintf(c.out, "  last attempt: failed %s (%s)\n", words.Stamp(failedAt), words.Ago(failedAt))
	}
	if !job.BeganAt.IsZero() {
		fmt.Fprintf(c.out, "  last attempt: began %s, took %s", words.Stamp(job.BeganAt), job.Took.Round(time.Millisecond))
		if job.Process != "" {
			fmt.Fprintf(c.out, ", in %s", line(job.Process, 100))
		}
		fmt.Fprintln(c.out)
	}
	if job.Error != "" {
		fmt.Fprintf(c.out, "  last error: %s\n", errorLine(job.Error, errorWidth))
	}
	omitted := joblist.Info[fleet.JobState](*job).OmittedErrors()
	for i, earlier := range slices.Backward(job.EarlierErrors) {
		if i == 0 && omitted != "" { // The first error is always kept.
			fmt.Fprintf(c.out, "              (%s)\n", omitted)
		}
		fmt.Fprintf(c.out, "  before:     %s\n", errorLine(earlier, errorWidth))
	}
	c.showWholeError(job)
	if job.Input == nil {
		return
	}
	input, cut := words.Indent(string(job.Input), 64<<10)
	fmt.Fprintf(c.out, "\nInput\n  %s\n", strings.ReplaceAll(input, "\n", "\n  "))
	if cut {
		fmt.Fprintf(c.out, "  … and more: %s show -json %s\n", c.self, argument(id))
	}
}

// showWholeError prints an error that needs more than a line. Until a job has ended, one of several lines is printed with
// its event instead.
func (c *call) showWholeError(job *fleet.JobInfo) {
	text := strings.TrimSpace(job.Error + "\n" + job.Stack)
	hasLines := strings.Contains(text, "\n")
	fitsInLine := !hasLines && len(text) <= errorWidth
	isWithEvent := hasLines && job.FinishedAt.IsZero()
	if !fitsInLine && !isWithEvent {
		fmt.Fprintf(c.out, "\nThe last error\n  %s\n", indented(text))
	}
}

func indented(text string) string {
	return strings.NewReplacer("\r\n", "\n  ", "\n", "\n  ").Replace(text)
}

// showLongError prints the error of an execution that is no job, if the sentence about it has only a part. x may be nil.
func (c *call) showLongError(x *store.Execution) {
	if x == nil || !x.Status.Finished() {
		return
	}
	if text := strings.TrimSpace(x.Error); text != errortext.Brief(text) {
		fmt.Fprintf(c.out, "\nThe error\n  %s\n", indented(text))
	}
}

// newJobTable returns the table of status for the definitions that are jobs.
func newJobTable() *table {
	return newTable("", "JOBS", " LATE", " SCHEDULED", " QUEUED", " RUNNING", " RETRYING", " PARKED", " DONE", " FAILED", " CANCELLED", "RUN BY")
}

func jobCells(counts *fleet.JobCounts) (cells []string) {
	for _, c := range oncall.JobCounts(&fleet.Status{Jobs: counts}) {
		cells = append(cells, words.Count(c.Count))
	}
	return cells
}

// countedAs returns what to call the things of a count: jobs, if they are as many as the jobs in that state.
func countedAs(s *fleet.Status, n store.Count, state fleet.JobState, otherwise string) string {
	if slices.Contains(oncall.JobCounts(s), oncall.JobCount{State: state, Count: n}) {
		return "job"
	}
	return otherwise
}

// showState prints the state of an execution. That of a job is its result, and only one that is done has any.
func (c *call) showState(id string, x *store.Execution) {
	title := "State"
	if _, isJob := record.JobOf(x); isJob {
		if x.Status != store.StatusDone {
			return
		}
		title = "Result"
	}
	state, cut := words.Indent(record.Unpack(x.Context), 1<<20)
	fmt.Fprintf(c.out, "\n%s\n  %s\n", title, strings.ReplaceAll(state, "\n", "\n  "))
	if cut {
		fmt.Fprintf(c.out, "  … and more: %s show -json %s\n", c.self, argument(id))
	}
	if shown := record.ShownBeforeResult(x); shown != "" {
		shown, _ = words.Indent(unwrapped(shown), 1<<20) // its limit
		fmt.Fprintf(c.out, "\nLast shown\n  %s\n", strings.ReplaceAll(shown, "\n", "\n  "))
	}
}

// unwrapped returns the JSON value that a stored text stands for.
func unwrapped(text string) string {
	if object, err := store.ParseObject(text); err == nil {
		return record.Unpack(object)
	}
	return text
}
