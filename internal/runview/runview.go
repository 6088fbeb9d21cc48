// Package runview prepares the runs of workflows for the CLI and the web UI.
package runview

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/errortext"
	"github.com/quorate/quorate/internal/timeline"
	"github.com/quorate/quorate/internal/words"
	"github.com/quorate/quorate/store"
)

// Row is an entry of a journal, laid out.
type Row struct {
	fleet.JournalEntry
	// Took is how long it took, or has taken so far; "-" if that is not known.
	Took string
	// From and To are the ends of its bar, on an axis from 0 to 1.
	From, To float64
}

// Rows lays out a journal in order of time. Waits count as idle time, so that a long sleep does not shrink the other bars.
func Rows(j *fleet.Journal) []Row {
	rows, now := make([]Row, len(j.Entries)), time.Now()
	marks := make([]timeline.Row, 0, 2*len(rows)) // the start and the end of each
	// A compensation has its place in the journal long before it runs.
	for i, e := range slices.SortedStableFunc(slices.Values(j.Entries), func(a, b fleet.JournalEntry) int { return a.Began.Compare(b.Began) }) {
		rows[i] = Row{JournalEntry: e, Took: "-"}
		var took time.Duration
		if e.State != "registered" && e.State != "abandoned" {
			took = max(0, cmp.Or(e.Ended, now).Sub(e.Began))
			rows[i].Took = timeline.Duration(took)
		}
		start := timeline.Row{At: e.Began}
		if !rows[i].IsWait() {
			start.Took = took
		}
		marks = append(marks, start, timeline.Row{At: e.Began.Add(took)})
	}
	timeline.PlaceBars(marks)
	for i := range rows {
		rows[i].From, rows[i].To = marks[2*i].Bar.Began, marks[2*i+1].Bar.Began
	}
	return rows
}

// Title is its name; the input has none of its own.
func (r Row) Title() string { return cmp.Or(r.Name, r.Kind) }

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
	if r.Error != "" {
		notes = append(notes, timeline.Note{Text: "last error: " + errortext.FirstLine(r.Error), IsError: true})
	}
	if !r.Due.IsZero() {
		what := cmp.Or(map[string]string{"sleep": "wake-up", "receive": "timeout"}[r.Kind], "next attempt")
		notes = append(notes, timeline.Note{Text: what + " due " + words.Ago(r.Due)})
	}
	if r.Child != "" {
		notes = append(notes, timeline.Note{Text: "execution", Execution: r.Child})
	}
	return notes
}

// NoRetry says why [fleet.ActionRetryStep] would be refused, or returns "".
func NoRetry(ctx context.Context, f *fleet.Fleet, id string) (string, error) {
	switch j, err := f.Journal(ctx, id, 0); {
	case j != nil:
		return j.NoRetry, nil
	case err != nil && !errors.Is(err, store.ErrNotFound):
		return "", err
	}
	return "it has no workflow steps; if one of its events has failed, retry that event", nil
}
