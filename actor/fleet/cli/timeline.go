package cli

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/report/timeline"
	"github.com/quorate/quorate/store"
)

// history is what show adds to an inspection.
type history struct {
	labels      map[string]string
	keys        map[string]string
	timeline    timeline.Timeline
	changes     []oncall.Change
	moreChanges bool
}

func (c *call) readHistory(id string) (h history, err error) {
	s := c.Store().Sync()
	steps, err := s.ReadTrace(c, id)
	if errors.Is(err, store.ErrInvalidData) {
		c.note("The timeline is incomplete: %v", err)
	} else if err != nil {
		return h, err
	}
	h.timeline = timeline.New(steps, c.limit)
	if h.labels, err = oncall.Labels(c, s, id); err != nil {
		return h, err
	}
	if h.keys, err = c.keysOf(id); err != nil {
		return h, err
	}
	h.changes, h.moreChanges, err = oncall.Audit.Read(c, s, oncall.Query{Execution: id, Limit: c.limit})
	return h, err
}

// pairsOf returns labels as name=value, in the order of their names.
func pairsOf(labels map[string]string) (pairs []string) {
	for _, name := range slices.Sorted(maps.Keys(labels)) {
		pairs = append(pairs, strings.ReplaceAll(name+"="+labels[name], "\n", " "))
	}
	return pairs
}

func (c *call) printPairs(title string, labels map[string]string) {
	if pairs := pairsOf(labels); len(pairs) > 0 {
		fmt.Fprintf(c.out, "\n%s\n  %s\n", title, strings.Join(pairs, "\n  "))
	}
}

func (c *call) printHistory(id string, h history) {
	if len(h.timeline.Rows) > 0 {
		c.printTimeline(h.timeline)
	}
	if n := len(h.timeline.Foreign); n > 0 {
		fmt.Fprintf(c.out, "\nIts trace has %s in another format: %s trace %s\n", number(n, "step"), c.self, argument(id))
	}
	if len(h.changes) > 0 {
		fmt.Fprintln(c.out, "\nChanges by operators")
		tableOf("  ", oncall.Audit, h.changes).print(c.out)
	}
	if h.moreChanges {
		fmt.Fprintln(c.out, "  … and earlier ones: add -limit all")
	}
}

func (c *call) printTimeline(all timeline.Timeline) {
	fmt.Fprintln(c.out, "\nTimeline")
	if all.Omitted > 0 {
		fmt.Fprintf(c.out, "  … %s: add -limit all\n", number(all.Omitted, "earlier event"))
	} else if all.Trimmed {
		fmt.Fprintln(c.out, "  … earlier events are no longer kept")
	}
	t := newTable("  ", "TIME (UTC)", "EVENT", " WAIT", " TOOK", " TRIES", "░ WAIT █ HANDLER")
	for _, r := range all.Rows {
		t.add(r.At.UTC().Format("2006-01-02 15:04:05"), line(r.Name(), 30), r.Wait(), r.Duration(), fmt.Sprint(r.Attempts()), bar(r))
	}
	lines := t.lines()
	fmt.Fprintln(c.out, lines[0])
	for i, r := range all.Rows {
		fmt.Fprintln(c.out, lines[i+1])
		if r.Payload != "" {
			fmt.Fprintln(c.out, "      payload", line(unwrapped(r.Payload), 200))
		}
		c.printNotes(r.Notes())
	}
}

func (c *call) printNotes(notes []timeline.Note) {
	for _, n := range notes {
		fmt.Fprintln(c.out, "     ", strings.TrimSpace(line(n.Text, 300)+" "+line(n.Execution, idWidth)))
		for text := range strings.Lines(n.Whole) {
			fmt.Fprintln(c.out, "       ", strings.TrimRight(text, "\r\n"))
		}
	}
}

const barWidth = 20

func bar(r timeline.Row) string {
	column := func(at float64) int { return min(int(at*barWidth), barWidth-1) }
	due, began, mark := column(r.Bar.Due), column(r.Bar.Began), "█"
	if r.Parked {
		mark = "×"
	}
	return strings.Repeat(" ", due) + strings.Repeat("░", began-due) + strings.Repeat(mark, max(1, int(r.Bar.Ended*barWidth)-began))
}
