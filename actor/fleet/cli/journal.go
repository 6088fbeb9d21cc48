package cli

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/ops/fanout"
	"github.com/quorate/quorate/actor/fleet/internal/ops/runview"
)

// limitJournal applies -limit to the journal of an inspection.
func (c *call) limitJournal(in *fleet.Inspection) (err error) {
	if j := in.Journal; j != nil && (j.Omitted > 0 || len(j.Entries) > c.limit) {
		in.Journal, err = c.Journal(c, in.Execution.ID, c.limit)
	}
	return err
}

func (c *call) printJournal(j *fleet.Journal, family fanout.Summary) {
	if j == nil {
		return
	}
	title := "Workflow steps"
	if j.Version != 0 {
		title += fmt.Sprint(", version ", j.Version)
	}
	fmt.Fprintln(c.out, "\n"+title)
	if j.Omitted > 0 {
		fmt.Fprintf(c.out, "  … %s left out: add -limit all\n", number(j.Omitted, "step"))
	}
	chart := runview.New(j)
	rows := chart.Rows
	family.MarkSteps(rows)
	t := newTable("  ", " #", "TIME (UTC)", "STEP", "KIND", "STATE", " TOOK", " TRIES", "░ WAIT █ WORK")
	for _, r := range rows {
		t.add(fmt.Sprint(r.Index), r.Began.Format("2006-01-02 15:04:05"), line(r.Title(), 30), r.Kind, r.StateName(), r.Took, r.Tries(), stepBar(r))
	}
	t.add("", "", "", "", "", "", "", "0 "+strings.Repeat("─", max(1, barWidth-3-utf8.RuneCountInString(chart.Axis[2])))+" "+chart.Axis[2])
	lines := t.lines()
	fmt.Fprintln(c.out, lines[0])
	for i, r := range rows {
		fmt.Fprintln(c.out, lines[i+1])
		c.printNotes(r.Notes())
		if r.JSON() != "" {
			fmt.Fprintln(c.out, "      =", line(r.JSON(), 200))
		}
	}
	if len(rows) > 0 {
		fmt.Fprintln(c.out, lines[len(rows)+1])
	}
	if j.Unreadable != "" {
		fmt.Fprintln(c.out, "  … the rest is unreadable:", line(j.Unreadable, 300))
	}
}

func stepBar(r runview.Row) string {
	from, mark := min(int(r.From*barWidth), barWidth-1), "█"
	if r.GaveUp() {
		mark = "×"
	} else if !r.IsWork() {
		mark = "░"
	}
	return strings.Repeat(" ", from) + strings.Repeat(mark, max(1, int(r.To*barWidth)-from))
}
