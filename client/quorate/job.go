package main

import (
	"fmt"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/ops/words"
)

// showJob prints the attempts and the input of a job. job may be nil.
func (c *call) showJob(id string, job *fleet.JobInfo) {
	if job == nil {
		return
	}
	fmt.Fprintf(c.out, "\nJob\n  %s after %s", job.State, number(job.Attempts, "attempt"))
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
	if job.Input == nil {
		return
	}
	input, cut := words.Indent(string(job.Input), 64<<10)
	fmt.Fprintf(c.out, "\nInput\n  %s\n", strings.ReplaceAll(input, "\n", "\n  "))
	if cut {
		fmt.Fprintf(c.out, "  … and more: %s show -json %s\n", c.self, argument(id))
	}
}
