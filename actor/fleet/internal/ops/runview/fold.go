package runview

import (
	"cmp"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
)

// mostUnfolded is how many children may each have a row.
const mostUnfolded = 10

// Folded is a chart in which many children share a row.
type Folded struct {
	Chart
	// Omitted counts the entries that have no row, and are in no fold.
	Omitted int
}

// HasChildren reports whether a journal has something that Fold could fold.
func HasChildren(j *fleet.Journal) bool {
	return slices.ContainsFunc(j.Entries, func(e fleet.JournalEntry) bool { return e.Kind == string(runlog.Child) })
}

// Fold lays out a journal with one row for many children, and one for the waits for the first of them. shown is a part of
// whole. If the folds leave more rows than shown has, only its entries get rows of their own.
func Fold(whole, shown *fleet.Journal) Folded {
	folds := foldsOf(whole.Entries, runlog.Child)
	if len(folds) > 0 {
		folds = append(folds, foldsOf(whole.Entries, runlog.First)...)
	}
	isFolded := make(map[int]bool)
	for _, f := range folds {
		for _, e := range f.entries {
			isFolded[e.Index] = true
		}
	}
	source := whole
	if len(whole.Entries)-len(isFolded) > len(shown.Entries) {
		source = shown
	}
	entries := slices.DeleteFunc(slices.Clone(source.Entries), func(e fleet.JournalEntry) bool { return isFolded[e.Index] })
	omitted := whole.Omitted + len(whole.Entries) - len(isFolded) - len(entries)

	tallies := make(map[int]string)
	for _, f := range folds {
		e, tally := f.sum()
		entries = append(entries, e)
		tallies[e.Index] = tally
	}
	slices.SortFunc(entries, func(a, b fleet.JournalEntry) int { return a.Index - b.Index })
	chart := New(&fleet.Journal{Entries: entries})
	for i := range chart.Rows {
		chart.Rows[i].tally = tallies[chart.Rows[i].Index]
	}
	return Folded{chart, omitted}
}

// A fold is entries of one kind that share a row.
type fold struct {
	name    string
	entries []fleet.JournalEntry
}

// foldsOf returns a fold for each name that is used often. Names that come from data are each used once, so if the other
// names are many, they share a fold too.
func foldsOf(entries []fleet.JournalEntry, kind runlog.Kind) (folds []fold) {
	var names []string
	byName := make(map[string][]fleet.JournalEntry)
	for _, e := range entries {
		if e.Kind != string(kind) {
			continue
		}
		name := runlog.BaseName(e.Name)
		if byName[name] == nil {
			names = append(names, name)
		}
		byName[name] = append(byName[name], e)
	}
	var others []fleet.JournalEntry
	for _, name := range names {
		if len(byName[name]) > mostUnfolded && len(folds) < mostUnfolded {
			folds = append(folds, fold{name, byName[name]})
		} else {
			others = append(others, byName[name]...)
		}
	}
	if len(others) > mostUnfolded {
		folds = append(folds, fold{others[0].Name + " and others", others})
	}
	return folds
}

// sum returns an entry that spans the fold, and says how many have ended. It does not say how: the journal has a child that
// was cancelled as failed, and does not hear of a mend.
func (f fold) sum() (sum fleet.JournalEntry, tally string) {
	first := f.entries[0]
	sum = fleet.JournalEntry{Index: first.Index, Name: f.name, Kind: first.Kind, Began: first.Began}
	ended, openState := 0, ""
	for _, e := range f.entries {
		if e.Began.Before(sum.Began) {
			sum.Began = e.Began
		}
		if e.Ended.After(sum.Ended) {
			sum.Ended = e.Ended
		}
		if e.Ended.IsZero() {
			openState = cmp.Or(openState, e.State)
		} else {
			ended++
		}
	}
	sum.State = cmp.Or(openState, "ended")
	if openState != "" {
		sum.Ended = time.Time{}
	}
	return sum, words.Thousands(ended) + " of " + words.Thousands(len(f.entries)) + " have ended"
}
