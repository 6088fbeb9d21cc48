package store

import (
	"errors"
	"testing"

	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

func TestVerdict(t *testing.T) {
	const mine, base, other = "mine", "base", "other"
	for _, c := range []struct {
		name  string
		base  int64
		token string // "?" if not known
		row   versionRow
		want  verdict
	}{
		{"created", 0, "?", versionRow{version: 1, token: mine}, verdictWon},
		{"created and built upon by others who leave the token", 0, "?", versionRow{version: 5, token: mine}, verdictWon},
		{"created by another", 0, "?", versionRow{version: 1, token: other}, verdictLost},
		{"created by others", 0, "?", versionRow{version: 1}, verdictLost},
		{"not created", 0, "?", versionRow{version: NoVersion}, verdictOpen},
		{"created and built upon once", 0, "?", versionRow{version: 2, token: other, previousToken: mine}, verdictWon},
		{"created by another and built upon once", 0, "?", versionRow{version: 2, token: other, previousToken: other}, verdictLost},
		{"created long ago", 0, "?", versionRow{version: 3, token: other, previousToken: other}, verdictUnclear},
		{"created by another at a high version", 0, "?", versionRow{version: 1 << 25, token: other}, verdictLost},
		{"created by another at another time", 0, "?", versionRow{version: 9, token: other, previousToken: other, created: 5000}, verdictLost},
		{"created, deleted and created by another", 0, "?", versionRow{version: 1, token: other, isPossiblyDeleted: true}, verdictUnclear},
		{"created and deleted", 0, "?", versionRow{version: NoVersion, isPossiblyDeleted: true}, verdictUnclear},
		{"replaced by a series of updates", 3, base, versionRow{version: 40, token: other, previousToken: base}, verdictLost},
		{"replaced", 3, base, versionRow{version: 4, token: mine}, verdictWon},
		{"replaced by another", 3, base, versionRow{version: 4, token: other}, verdictLost},
		{"replaced by others, who leave the base's token", 3, base, versionRow{version: 4, token: base}, verdictLost},
		{"as before", 3, base, versionRow{version: 3, token: base}, verdictOpen},
		{"as before, the token not known", 3, "?", versionRow{version: 3, token: other}, verdictOpen},
		{"the base is another's", 3, base, versionRow{version: 3, token: other}, verdictLost},
		{"the base is of others", 3, base, versionRow{version: 3}, verdictLost},
		{"the base had no token, and has one", 3, "", versionRow{version: 3, token: other}, verdictLost},
		{"moved on", 3, base, versionRow{version: 6, token: other}, verdictUnclear},
		{"gone", 3, base, versionRow{version: NoVersion}, verdictUnclear},
		{"older than before", 3, base, versionRow{version: 2, token: other}, verdictUnclear},
		{"no number", 3, base, versionRow{token: base, hasInvalidVersion: true}, verdictUnclear},
		{"no number, but ours", 3, base, versionRow{token: mine, hasInvalidVersion: true}, verdictWon},
		{"no number, from nothing", 0, base, versionRow{hasInvalidVersion: true}, verdictUnclear},
	} {
		w := &Write{encoded: plan.Write{Token: mine, Commit: &plan.Commit{Base: c.base, BaseToken: c.token, BaseKnown: c.token != "?"}}}
		if got := w.verdict(c.row); got != c.want {
			t.Errorf("%s: %d, want %d", c.name, got, c.want)
		}
	}
}

func TestResolveReportsWhatItCannotRead(t *testing.T) {
	eng := &fakeEngine{traits: fakeTraits}
	s := fakeStore(eng)
	ref := fakeWrites(t, s, "a")[0].Ref()
	for name, answer := range map[string]func() ([]engine.Result, error){
		"an error":         func() ([]engine.Result, error) { return nil, fakeRefusal(engine.ErrNoLeader) },
		"no result":        func() ([]engine.Result, error) { return nil, nil },
		"other columns":    func() ([]engine.Result, error) { return rowsOf([]string{"id", "version"}), nil },
		"results too many": func() ([]engine.Result, error) { return append(rowsOf(lookColumns), engine.Result{}), nil },
	} {
		eng.query = func(int, []engine.Statement) ([]engine.Result, error) { return answer() }
		if got, err := s.Resolve(t.Context(), ref); err == nil || got != ResolutionUnclear || errors.Is(err, ErrOutcomeUnknown) {
			t.Errorf("%s: %v, %v", name, got, err)
		}
	}
	for r, want := range map[Resolution]string{ResolutionUnclear: "unclear", ResolutionCommitted: "committed", ResolutionLost: "lost", ResolutionOpen: "open"} {
		if r.String() != want {
			t.Errorf("%d reads %q, want %q", r, r, want)
		}
	}
}
