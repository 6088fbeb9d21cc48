//go:build extra

package compat

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const sampleBreaks = `# A comment.

changelog: trace now succeeds
reason: It said
reason: not found.
programs: trace -json (*): exit code

changelog: Counters
reason: It was a second name.
api: store: Counters: removed
`

func TestOnlyListedDifferencesPass(t *testing.T) {
	breaks, err := parseBreaks(sampleBreaks)
	check(t, err)
	listed := Difference{Name: "trace -json (queued): exit code"}
	other := Difference{Name: "trace -json (queued): exit code and rows", Detail: "3, then 0"}
	newest := Pair{Newest, ThisTree}
	const unlisted = " differ, and breaks.txt does not list it: "
	for name, c := range map[string]struct {
		pair  Pair
		check Check
		found []Difference
		want  []string
	}{
		"listed":          {newest, Programs, []Difference{listed}, nil},
		"a listed name":   {newest, API, []Difference{{Name: "store: Counters: removed"}}, nil},
		"not listed":      {newest, Programs, []Difference{listed, other}, []string{newest.String() + unlisted + "programs: " + other.Name + "\n3, then 0"}},
		"gone":            {newest, Programs, nil, []string{"breaks.txt lists a difference that does not occur: programs: trace -json (*): exit code"}},
		"another check":   {newest, CLIOutput, []Difference{listed}, []string{newest.String() + unlisted + "quorate-output: " + listed.Name}},
		"another release": {Pair{"def", ThisTree}, Programs, []Difference{listed}, []string{"def..tree" + unlisted + "programs: " + listed.Name}},
		"two commits":     {Pair{Newest, "def"}, Programs, []Difference{listed}, []string{Newest + "..def" + unlisted + "programs: " + listed.Name}},
		"the same commit": {Pair{Newest, Newest}, Programs, nil, nil},
	} {
		if got := complaints(breaks, c.pair, c.check, c.found); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestMalformedBreaksAreRefused(t *testing.T) {
	for name, file := range map[string]string{
		"no reason":        "changelog: a\napi: b\n",
		"an empty reason":  "changelog: a\nreason:\napi: b\n",
		"no changelog":     "reason: a\napi: b\n",
		"no difference":    "changelog: a\nreason: b\n",
		"an unknown check": "changelog: a\nreason: b\napi: c\nflags: d\n",
		"no key":           "changelog: a\nreason: b\napi: c\nd\n",
	} {
		if _, err := parseBreaks(file); err == nil {
			t.Errorf("a break with %s was accepted", name)
		}
	}
}

func TestChangelogNamesEachBreak(t *testing.T) {
	breaks, err := parseBreaks(breaksFile)
	check(t, err)
	for _, words := range missingFromUnreleased(breaks, readFile(t, filepath.Join(root(t), "CHANGELOG.md"))) {
		t.Errorf("breaks.txt lists a break, but the section Unreleased of CHANGELOG.md does not say: %s", words)
	}
}

func TestAnEarlierSectionNamesNoBreak(t *testing.T) {
	breaks, err := parseBreaks(sampleBreaks)
	check(t, err)
	got := missingFromUnreleased(breaks, "# Changelog\n\n## Unreleased\n\n### Fixed\n\n- trace now\n  succeeds.\n\n## 0.2\n\n- Counters\n")
	if !slices.Equal(got, []string{"Counters"}) {
		t.Errorf("missing: %q", got)
	}
}

func missingFromUnreleased(breaks []listedBreak, changelog string) []string {
	_, section, _ := strings.Cut(changelog, "\n## Unreleased\n")
	section, _, _ = strings.Cut(section, "\n## ")
	section = strings.Join(strings.Fields(section), " ") // a line may end within the words
	var missing []string
	for _, b := range breaks {
		for _, words := range b.changelogWords {
			if !strings.Contains(section, words) {
				missing = append(missing, words)
			}
		}
	}
	return missing
}
