package joblist

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// filter decides whether a row matches a query, regardless of how the row was found.
type filter struct {
	Query
	terms []term
	// cancelled has the hashes of the jobs that Undo selects, sorted.
	cancelled []uint64
}

func newFilter(q Query) filter {
	q.Search = strings.TrimSpace(q.Search)
	return filter{Query: q, terms: parseSearch(q.Search)}
}

// isSearch reports whether the filter may reject most of the rows that are read.
func (f filter) isSearch() bool {
	return f.Prefix+f.Error+f.Cause+f.Search != "" || len(f.Labels) > 0 || !f.Since.IsZero()
}

// wants reports whether the filter accepts rows in any of states.
func (f filter) wants(states ...jobrows.State) bool {
	return len(f.States) == 0 || slices.ContainsFunc(states, func(s jobrows.State) bool { return slices.Contains(f.States, s) })
}

// namesIDs reports whether the ids of the matching rows are known without a search.
func (f filter) namesIDs() bool { return len(f.IDs) > 0 || f.Parent != "" }

// movedSince returns the earliest time that an index can have for a matching row, or zero. It is ten minutes before
// Since, because commits that do not change an execution's status update its time in the index only that often.
func (f filter) movedSince() time.Time {
	if f.Since.IsZero() {
		return time.Time{}
	}
	return f.Since.Add(-10 * time.Minute)
}

// keeps reports whether a row matches. It also replaces the row's input by the part that may be shown.
func (f filter) keeps(row *Row) bool {
	labels := row.Labels
	lacks := func(l store.Label) bool { return !slices.Contains(labels, l) }
	switch {
	case !f.wants(row.State), row.ActiveAt.Before(f.Since), f.Undo != "" && !f.isOfCancellation(row):
		return false
	case len(f.IDs) > 0 && !slices.Contains(f.IDs, row.ID), f.Parent != "" && row.Parent != f.Parent:
		return false
	case !strings.HasPrefix(row.ID, f.Prefix), slices.ContainsFunc(f.Labels, lacks), !errortext.Contains(row.Error, f.Error):
		return false
	case f.Cause != "" && (!row.hasFailure() || !errortext.Matches(f.Cause, row.failure)):
		return false
	}
	row.Input = f.shown(row)
	if len(f.terms) == 0 || hasLabel(labels, f.Search) { // a value may have several words
		return true
	}
	if row.Error != "" && isErrorOf(row, f.Search) {
		return true
	}
	texts := append([]string{row.ID, row.Definition, row.Error, readable(row.Input)}, row.EarlierErrors...)
	for i := range texts {
		texts[i] = folded(texts[i])
	}
	text := strings.Join(texts, "\n")
	for rest := f.terms; len(rest) > 0; {
		matched := rest[0].longestLabel(labels)
		if matched == 0 && !rest[0].matches(row, labels, text) {
			return false
		}
		rest = rest[max(matched, 1):]
	}
	return true
}

func (row *Row) hasFailure() bool {
	return row.State == jobrows.Failed || row.State == jobrows.Parked || row.State == jobrows.Retrying
}

var (
	// shortNumber is a word that generated ids often contain by chance.
	shortNumber = regexp.MustCompile(`^[0-9]{1,5}$`)
	generatedID = regexp.MustCompile(`[0-9a-f]{32}\b`)
)

// textWithoutGeneratedIDs returns the text in which a short number is searched. An error can quote an id too.
func textWithoutGeneratedIDs(row *Row) string {
	texts := append([]string{row.ID, row.Definition, row.Error}, row.EarlierErrors...)
	text := generatedID.ReplaceAllString(strings.Join(texts, "\n"), "\n") + "\n" + readable(row.Input)
	if record.IsSubjectID(row.ID, row.Prefix, row.Definition) && !record.HasHashedSubject(row.ID) {
		return text + "\n" + row.ID
	}
	return text
}

// hasLabel reports whether text is a whole label or its whole value. Matching parts would let a user spell out a label
// that is not shown.
func hasLabel(labels []store.Label, text string) bool {
	return slices.ContainsFunc(labels, func(l store.Label) bool { return text == l.Value || text == l.Name+"="+l.Value })
}

func (f filter) shown(row *Row) json.RawMessage {
	if f.Show == nil || row.Input == nil {
		return row.Input
	}
	var data string
	if row.IsRun {
		data = f.Show(row.Definition, string(row.Input))
	} else {
		data = ShownOfJob(f.Show, row.Definition, row.Input)
	}
	if data == "" {
		return nil
	}
	return json.RawMessage(data)
}

// ShownOfJob returns what may be shown of a job's input or result. show gets an object, as it does for an event or a
// state, and so sees the same members before and after the job's end.
func ShownOfJob(show func(definition, data string) string, definition string, value json.RawMessage) string {
	if value == nil {
		return ""
	}
	packed, _ := record.Pack(value) // it has come from an object
	return Unpacked(show(definition, packed.Raw()))
}

// Unpacked returns the value that is packed in data. If data is not an object, it is returned unchanged.
func Unpacked(data string) string {
	if object, err := store.ParseObject(data); err == nil && data != "" {
		return record.Unpack(object)
	}
	return data
}

// readable returns JSON as searchable text. If the JSON has escapes, its decoded strings are appended, so that "R&D"
// finds "R\u0026D".
func readable(data json.RawMessage) string {
	text := string(data)
	if !strings.Contains(text, `\`) {
		return text
	}
	all := []string{text}
	for tokens := json.NewDecoder(strings.NewReader(text)); ; {
		token, err := tokens.Token()
		if err != nil {
			return strings.Join(all, "\n")
		}
		if s, isText := token.(string); isText {
			all = append(all, s)
		}
	}
}
