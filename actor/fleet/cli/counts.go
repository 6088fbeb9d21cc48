package cli

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/sql/jobrows"
)

// counted is the jobs and runs of all definitions by state.
type counted struct {
	census joblist.CountsByDefinition
	age    time.Duration // of the large counts
	// inexact is why those have stopped early, or nil.
	inexact error
	// These counts are shown beside the jobs.
	records    oncall.Records
	unattended oncall.Unattended
}

// countRest adds the counts that are shown beside those of the jobs.
func (c *counted) countRest(ctx context.Context, f *fleet.Fleet, all []fleet.Status) (err error) {
	if c.records, err = oncall.CountRecords(ctx, f.Store().Sync(), all); err != nil {
		return err
	}
	c.unattended, err = oncall.CountUnattended(ctx, f.Store().Sync(), all)
	return err
}

// countJobs counts exactly as often as exact allows.
func countJobs(ctx context.Context, f *fleet.Fleet, exact *joblist.ExactCounts) (c counted, _ error) {
	quick, err := joblist.Count(ctx, f.Store().Sync(), "")
	if err != nil {
		return c, err
	}
	c.census, c.age, c.inexact = exact.Refine(ctx, f.Store().Sync(), quick)
	return c, nil
}

func (c counted) recordTable() *table {
	t := newTable("", "RECORDS", " COUNT", " LAST CHANGE")
	for _, r := range c.records {
		t.add(line(r.DefinitionID, 30), words.Count(r.Count), words.Ago(r.ChangedAt))
	}
	return t
}

// isLong reports whether a definition has more work in some open state than a status counts.
func (c counted) isLong(definition string) bool {
	for state, n := range c.census[definition] {
		if state.IsOpen() && n.N > jobrows.MostCounted {
			return true
		}
	}
	return false
}

// hasAtLeast reports whether a definition has n or more jobs or runs in a state.
func (c counted) hasAtLeast(definition string, state jobrows.State, n int) bool {
	return c.census[definition][state].N >= n
}

// printDoubts says why counts may differ from the present ones.
func (c counted) printDoubts(out io.Writer) {
	if c.inexact != nil {
		fmt.Fprintf(out, "Counting has stopped early: %s\n\n", line(c.inexact.Error(), 200))
	} else if c.age > 2*topInterval {
		fmt.Fprintf(out, "Counts above 1,000 are %s old.\n\n", words.Short(c.age))
	}
}

// writeExactCounts leaves the metric out if jobs could not be counted, since a 0 would read as an empty queue.
func (m *metrics) writeExactCounts(out *bytes.Buffer) {
	if m.jobsErr != nil {
		fmt.Fprintf(out, "# quorate_jobs_exact cannot be read: %s\n", label(m.jobsErr.Error()))
	}
	if m.jobs.census == nil {
		return
	}
	out.WriteString("# HELP quorate_jobs_exact Jobs and runs by state, counted to 100000. Counts above 1000 are renewed less often.\n")
	out.WriteString("# TYPE quorate_jobs_exact gauge\n")
	for _, s := range m.all {
		counts := m.jobs.census[s.DefinitionID]
		if s.Jobs == nil && counts.All().N == 0 {
			continue
		}
		for _, state := range joblist.States {
			fmt.Fprintf(out, "quorate_jobs_exact{quorate_definition=\"%s\",quorate_state=\"%s\"} %d\n", label(s.DefinitionID), state, counts[state].N)
		}
	}
}

// listCommand returns the command that lists a definition's jobs or runs in some states. If it has none, the trouble is with
// handlers or other events, which only the command otherwise can show.
func (c counted) listCommand(definition, otherwise string, states []jobrows.State) string {
	var found []string
	for _, state := range states {
		if c.census[definition][state].N > 0 {
			found = append(found, string(state))
		}
	}
	if len(found) == 0 {
		return otherwise
	}
	return "jobs -state " + strings.Join(found, ",") + " -definition " + quote(definition)
}
