package compat

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestOnlyListedDifferencesPass(t *testing.T) {
	corrections, err := parseCorrections("# A comment.\n\nabc commands trace -json (*): exit code\n\tIt said\n\tnot found.\n")
	check(t, err)
	listed := Difference{Name: "trace -json (queued): exit code"}
	other := Difference{Name: "trace -json (queued): exit code and rows", Detail: "3, then 0"}
	for name, c := range map[string]struct {
		pair  Pair
		check Check
		found []Difference
		want  []string
	}{
		"listed":          {Pair{"abc", ThisTree}, Commands, []Difference{listed}, nil},
		"not listed":      {Pair{"abc", ThisTree}, Commands, []Difference{listed, other}, []string{"abc..tree differ in: " + other.Name + "\n3, then 0"}},
		"gone":            {Pair{"abc", ThisTree}, Commands, nil, []string{"corrected.txt lists a difference that does not occur: trace -json (*): exit code"}},
		"another check":   {Pair{"abc", ThisTree}, Programs, []Difference{listed}, []string{"abc..tree differ in: " + listed.Name}},
		"another release": {Pair{"def", ThisTree}, Commands, []Difference{listed}, []string{"def..tree differ in: " + listed.Name}},
		"two commits":     {Pair{"abc", "def"}, Commands, []Difference{listed}, []string{"abc..def differ in: " + listed.Name}},
		"the same commit": {Pair{"abc", "abc"}, Commands, nil, nil},
	} {
		if got := complaints(corrections, c.pair, c.check, c.found); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestMalformedCorrectionsAreRefused(t *testing.T) {
	for _, file := range []string{"abc commands no reason\n", "abc flags a name\n\tA reason.\n", "abc commands\n\tA reason.\n", "\tA reason.\n"} {
		if _, err := parseCorrections(file); err == nil {
			t.Errorf("%q was accepted", file)
		}
	}
}

// An entry with a mistyped release would never apply, and so never be found stale.
func TestCorrectionsNameReleases(t *testing.T) {
	corrections, err := parseCorrections(correctedFile)
	check(t, err)
	for _, entry := range corrections {
		if _, err := os.Stat(filepath.Join(testdata(t), entry.release)); err != nil && entry.release != Newest {
			t.Errorf("corrected.txt: %s is no release", entry.release)
		}
	}
}
