package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/ops/oncall"
	"github.com/quorate/quorate/internal/ops/words"
)

// showJob prints the attempts and the input of a job. job may be nil.
func (c *call) showJob(id string, job *fleet.JobInfo) {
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
	if job.Error != "" {
		fmt.Fprintf(c.out, "  last error: %s\n", errorLine(job.Error, 200))
	}
	for _, earlier := range slices.Backward(job.EarlierErrors) {
		fmt.Fprintf(c.out, "  before:     %s\n", errorLine(earlier, 200))
	}
	if job.Input == nil {
		return
	}
	input, cut := words.Indent(string(job.Input), 64<<10)
	fmt.Fprintf(c.out, "\nInput\n  %s\n", strings.ReplaceAll(input, "\n", "\n  "))
	if cut {
		fmt.Fprintf(c.out, "  … and more: %s show -json %s\n", c.self, argument(id))
	}
}

// printJobCounts prints a table of the definitions that are jobs, if there are any.
func printJobCounts(out io.Writer, all []fleet.Status) {
	t := newTable("", "JOBS", " SCHEDULED", " QUEUED", " RUNNING", " RETRYING", " PARKED", " DONE", " FAILED", " CANCELLED")
	hasJobs := false
	for i := range all {
		counts := oncall.JobCounts(&all[i])
		if counts == nil {
			continue
		}
		row := []string{line(all[i].DefinitionID, 30)}
		for _, c := range counts {
			row = append(row, words.Count(c.Count))
		}
		t.add(row...)
		hasJobs = true
	}
	if hasJobs {
		t.print(out)
		fmt.Fprintln(out)
	}
}
