package selection

import (
	"cmp"
	"maps"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/store"
)

// Texts counts the different errors that an action covers, so that a confirmation can name them.
type Texts map[string]int

// EventTexts counts the errors of groups that a query with ByText has returned.
func EventTexts(groups []tables.FailedGroup) Texts {
	t := make(Texts)
	for _, g := range groups {
		t.add(WholeError(g), len(g.Seqs))
	}
	return t
}

// ExecutionTexts counts the errors of executions.
func ExecutionTexts(found []store.Summary) Texts {
	t := make(Texts)
	for _, it := range found {
		t.add(it.Error, 1)
	}
	return t
}

func (t Texts) add(text string, n int) {
	if line := errortext.OneLine(text); line != "" {
		t[line] += n
	}
}

// Frequent returns the lines of a confirmation, the most frequent text first.
func (t Texts) Frequent() []string {
	var tally errortext.Tally
	for _, text := range slices.Sorted(maps.Keys(t)) {
		tally.Add(text, t[text])
	}
	return words.Errors(tally)
}

// Seqs returns the events of some groups, in order.
func Seqs(groups []tables.FailedGroup) (seqs []int64) {
	for _, g := range groups {
		seqs = append(seqs, g.Seqs...)
	}
	slices.Sort(seqs)
	return seqs
}

// ErrorFilter returns the filter that selects a group by its first line. An empty one would select every group.
func ErrorFilter(g tables.FailedGroup) string { return cmp.Or(g.Error, " ") }

// WholeError returns all lines of a group's error. Like [ErrorFilter], it is never empty.
func WholeError(g tables.FailedGroup) string {
	if g.Details == "" {
		return ErrorFilter(g)
	}
	return g.Error + "\n" + g.Details
}

// Captions returns what a list shows of the errors of some groups.
func Captions(groups []tables.FailedGroup) []errortext.Caption {
	patterns := make([]string, len(groups))
	for i, g := range groups {
		patterns[i] = g.Pattern
	}
	return errortext.Captions(patterns)
}
