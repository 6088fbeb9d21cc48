package errortext

import (
	"cmp"
	"slices"
	"strings"
)

// mostTallied bounds the memory of a [Tally].
const mostTallied = 1000

// Tally counts errors for a short list, with the rows of [Patterns]. The zero value is empty.
type Tally struct {
	// rows counts the texts under each masked one. Once those are too many, the masked text counts them all.
	rows  map[string]map[string]int
	total int
}

// Counted is a line of such a list.
type Counted struct {
	Text  string
	Count int
}

// Add counts an error, as [OneLine] returns it, n times.
func (t *Tally) Add(line string, n int) {
	if t.rows == nil {
		t.rows = make(map[string]map[string]int)
	}
	t.total += n
	masked := Mask(line)
	counts := t.rows[masked]
	switch {
	case counts == nil && len(t.rows) == mostTallied: // The tally is full, so only the total counts it.
	case counts == nil:
		t.rows[masked] = map[string]int{strings.Clone(line): n} // It may be a part of a large response.
	case counts[masked] > 0: // The texts have been merged.
		counts[masked] += n
	case counts[line] > 0 || len(counts) < mostTexts: // The text has a row, or there is room for one.
		counts[strings.Clone(line)] += n
	default: // It is one text too many, so all are merged.
		for _, count := range counts {
			n += count
		}
		t.rows[masked] = map[string]int{masked: n}
	}
}

// List returns the lines, the most frequent first, and how many errors they do not cover. If there are many, it keeps the
// most frequent lines and the rarest.
func (t Tally) List() (list []Counted, rest int) {
	const mostLines = 20
	for _, counts := range t.rows {
		for text, n := range counts {
			list = append(list, Counted{text, n})
		}
	}
	slices.SortFunc(list, func(a, b Counted) int { return cmp.Or(b.Count-a.Count, cmp.Compare(a.Text, b.Text)) })
	if len(list) > mostLines {
		list = slices.Delete(list, mostLines/2, len(list)-mostLines/2)
	}
	rest = t.total
	for _, it := range list {
		rest -= it.Count
	}
	return list, rest
}
