// Package runview prepares the runs of workflows for the CLI and the web UI.
package runview

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/actor/fleet/internal/report/timeline"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/base/errortext"
)

// Row is an entry of a journal, laid out.
type Row struct {
	fleet.JournalEntry
	// Took is how long it took, or has taken so far; "-" if that is not known.
	Took string
	// From and To are the ends of its bar, on an axis from 0 to 1.
	From, To float64

	took  time.Duration
	tally string // how many have ended, if it stands for many entries
}

// Chart is a journal, laid out.
type Chart struct {
	// Rows are in order of time.
	Rows []Row
	// Axis names the start, the middle and the end of the time that the bars divide.
	Axis [3]string
	// Shortened are the parts of the axis that stand for more time than they show.
	Shortened []Span
}

// New lays out a journal.
func New(j *fleet.Journal) (c Chart) {
	if len(j.Entries) == 0 {
		return c
	}
	// A compensation has its place in the journal long before it runs.
	entries := slices.SortedStableFunc(slices.Values(j.Entries), func(a, b fleet.JournalEntry) int { return a.Began.Compare(b.Began) })
	now, length := time.Now(), time.Millisecond
	for _, e := range entries {
		r, from := Row{JournalEntry: e, Took: "-"}, e.Began.Sub(entries[0].Began)
		var took time.Duration
		waitsForWorker := e.State == "waiting" && !r.IsWait() && e.Due.IsZero()
		if e.State != "registered" && e.State != "abandoned" && !waitsForWorker {
			took = max(0, cmp.Or(e.Ended, now).Sub(e.Began))
			r.Took, r.took = timeline.Duration(took), took
		}
		r.From, r.To = from.Seconds(), (from + took).Seconds()
		c.Rows, length = append(c.Rows, r), max(length, from+took)
	}
	for i := range c.Rows {
		c.Rows[i].From /= length.Seconds()
		c.Rows[i].To /= length.Seconds()
	}
	c.Axis = [3]string{"0", timeline.Duration(length / 2), timeline.Duration(length)}
	return c
}

// Title is its name; the input has none of its own.
func (r Row) Title() string { return cmp.Or(r.Name, r.Kind) }

// StateName returns its state as pages and commands show it.
func (r Row) StateName() string { return standing.StateOfStep(runlog.Kind(r.Kind), r.State) }

// IsWork reports whether the chart shows it as work: that of the run itself, or of a child.
func (r Row) IsWork() bool { return !r.IsWait() || r.Kind == "child" }

// IsWait reports whether no code of the run works for it.
func (r Row) IsWait() bool { return r.Kind != "step" && r.Kind != "undo" || r.State == "registered" }

// GaveUp reports whether it has failed and gets no further attempt by itself.
func (r Row) GaveUp() bool { return r.State == "failed" || r.State == "parked" }

// Tries counts its attempts, with one that is running.
func (r Row) Tries() string {
	switch {
	case r.IsWait():
		return "-"
	case r.State == "running":
		return strconv.Itoa(r.Attempts + 1)
	}
	return strconv.Itoa(r.Attempts)
}

// JSON is its value, or empty.
func (r Row) JSON() string { return string(r.Value) }

// Notes are the lines under it.
func (r Row) Notes() (notes []timeline.Note) {
	if r.tally != "" {
		notes = append(notes, timeline.Note{Text: r.tally})
	}
	if r.Error != "" {
		brief := errortext.Brief(r.Error)
		note := timeline.Note{Text: "last error: " + brief, IsError: true}
		if whole := strings.TrimSpace(r.Error); whole != brief {
			note.Whole = whole
		}
		notes = append(notes, note)
	}
	if !r.Due.IsZero() {
		what := cmp.Or(map[string]string{"sleep": "wake-up", "receive": "timeout", "answer": "timeout"}[r.Kind], "next attempt")
		notes = append(notes, timeline.Note{Text: what + " due " + words.Ago(r.Due)})
	}
	if r.Child != "" {
		notes = append(notes, timeline.Note{Text: "execution", Execution: r.Child})
	}
	return notes
}
