package store

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/store/engine"
)

func TestCursorGoesWithItsFilters(t *testing.T) {
	at := time.Unix(1, 0)
	filters := []uint64{}
	for _, q := range []ListQuery{
		{}, {RootsOnly: true}, {DefinitionID: "a"}, {ParentID: "a"}, {Error: "a"}, {DefinitionID: "\x00"},
		{Status: []Status{StatusDone}}, {Status: []Status{StatusDone, StatusFailed}}, {Status: []Status{StatusFailed}, DefinitionID: "DONE"},
		{Labels: []Label{{"a", "b c"}}}, {Labels: []Label{{"a b", "c"}}}, {FinishedBefore: at}, {NotMovedSince: at},
	} {
		filters = append(filters, filterHash(&q))
	}
	for i, made := range filters {
		cursor := makeCursor(7, "id", made)
		for j, used := range filters {
			moved, last, err := parseCursor(cursor, used)
			if i == j && (err != nil || last != "id" || moved != 7) || i != j && !errors.Is(err, ErrInvalid) {
				t.Errorf("made with filters %d, used with %d: %q, %v", i, j, last, err)
			}
		}
	}
}

// FuzzCursor checks that a cursor is either one that was made, to the letter, or
// an error.
func FuzzCursor(f *testing.F) {
	filter := filterHash(&ListQuery{DefinitionID: "d"})
	for _, s := range []string{"", "?", "AA", makeCursor(0, "x", filter), makeCursor(0, "", filter), makeCursor(0, "x", 1), makeCursor(0, "x", filter) + "\n", makeCursor(0, "\x00\xff", filter), strings.Repeat("A", 100)} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, cursor string) {
		moved, last, err := parseCursor(cursor, filter)
		switch {
		case err != nil:
			if !errors.Is(err, ErrInvalid) {
				t.Errorf("%q: %v", cursor, err)
			}
		case makeCursor(moved, last, filter) != cursor:
			t.Errorf("%q was taken for the cursor after %q", cursor, last)
		}
	})
}

func TestListStatementBindsEachParameter(t *testing.T) {
	s := fakeStore(&fakeEngine{traits: fakeTraits})
	at := time.Unix(1, 0)
	for _, q := range []ListQuery{
		{}, {RootsOnly: true}, {DefinitionID: "d"}, {DefinitionID: "d", Status: []Status{StatusDone, StatusFailed}}, {ParentID: "p", Error: "e"},
		{Labels: []Label{{"a", "b"}, {"c", "d"}}, DefinitionID: "d", FinishedBefore: at}, {FinishedBefore: at}, {NotMovedSince: at, DefinitionID: "d"},
	} {
		for _, after := range []string{"", "id", "x'41'"} {
			if after != "" {
				q.Cursor = makeCursor(1, after, filterHash(&q))
			}
			for _, counted := range []bool{false, true} {
				l, err := s.newListBuilder(&q, 10)
				if err != nil {
					t.Fatal(err)
				}
				if counted {
					l.countStatement()
				} else {
					l.pageStatement(l.limit)
				}
				if got := strings.Count(l.sql.String(), "?"); got != len(l.args) {
					t.Errorf("%d parameters, %d arguments: %s", got, len(l.args), l.sql.String())
				}
				for _, a := range l.args {
					if text, ok := a.Text(); ok && names.IsBlobLiteral(text) {
						t.Errorf("binds %q, which rqlite takes for a blob", text)
					}
				}
			}
		}
	}
}

func TestListStopsAtAnAnswerItDoesNotUnderstand(t *testing.T) {
	eng := &fakeEngine{traits: fakeTraits}
	s := fakeStore(eng)
	for name, results := range map[string][]engine.Result{"nothing": nil, "no columns": {{}}, "other columns": rowsOf([]string{"id", "version"})} {
		eng.query = func(int, []engine.Statement) ([]engine.Result, error) { return results, nil }
		if page, err := s.List(t.Context(), ListQuery{}); !errors.Is(err, engine.ErrProtocol) || len(page.Items) != 0 {
			t.Errorf("%s: %+v, %v", name, page, err)
		}
	}
}
