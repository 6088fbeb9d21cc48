package cli

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/sql/jobrows"
)

// listedJob is a job or a run as jobs prints it in JSON.
type listedJob struct {
	ID, DefinitionID string
	fleet.JobInfo
	Step string `json:",omitempty"`
}

// jobs lists jobs and runs, the newest first.
func jobs(c *call) error {
	const mostPerPage = 1000
	q := joblist.Query{State: jobrows.State(c.state), Definition: c.definition, Prefix: c.prefix, Labels: c.labels, Error: c.contains, Search: strings.Join(c.args, " ")}
	t := newTable("", "ID", "DEFINITION", "STATE", " ATTEMPTS", " WHEN", "INPUT", "ERROR")
	var page joblist.Page
	shown := 0
	for {
		q.Limit, q.Cursor = min(c.limit-shown, mostPerPage), page.Next
		var err error
		if page, err = joblist.Read(c, c.Store().Sync(), q); err != nil {
			return err
		}
		for _, row := range page.Rows {
			if !c.json {
				t.add(jobRow(&row)...)
			} else if err := c.print(listedJob{row.ID, row.Definition, infoOf(&row), row.Step.Step}); err != nil {
				return err
			}
		}
		shown += len(page.Rows)
		givesUp := page.Stopped && c.limit < many
		if page.Next == "" || shown >= c.limit || givesUp {
			break
		}
	}
	if shown == 0 && !page.Stopped {
		return c.noneFound("There is no such job or run.")
	}
	if shown > 0 && !c.json {
		t.print(c.out)
	}
	switch {
	case page.Next != "" && shown >= c.limit:
		c.footer("These are the newest %d: add filters, or -limit %d.", shown, 10*c.limit)
	case page.Stopped && !page.BackTo.IsZero():
		c.footer("The search has stopped at %s, with %d found. Add filters, or -limit all.", words.Stamp(page.BackTo), shown)
	case page.Stopped:
		c.footer("The search has stopped after %s, with %d found. Add filters, or -limit all.", number(page.Read, "row"), shown)
	}
	return nil
}

func infoOf(row *joblist.Row) fleet.JobInfo {
	return fleet.JobInfo(joblist.Convert[fleet.JobState](row.Info))
}

func jobRow(row *joblist.Row) []string {
	attempts := "-"
	if row.Attempts > 0 {
		attempts = fmt.Sprint(row.Attempts)
	}
	return []string{line(row.ID, idWidth), line(row.Definition, 30), string(row.State), attempts, words.Ago(row.At), inputCell(new(infoOf(row))), errorLine(row.Error, 60)}
}

// inputCell returns the beginning of a job's input.
func inputCell(job *fleet.JobInfo) string {
	return cmp.Or(line(strings.ReplaceAll(string(job.Input), "\n", " "), 40), "-")
}
