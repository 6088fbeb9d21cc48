package compat

import (
	_ "embed"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
)

//go:embed corrected.txt
var correctedFile string

// A Check is one of the comparisons of behavior.
type Check string

const (
	Programs Check = "programs"
	Commands Check = "commands"
)

// A Difference is something that the two trees of a pair do differently.
type Difference struct {
	// Name is one line that is the same in each run. corrected.txt refers to it.
	Name string
	// Detail helps whoever has to look into it.
	Detail string
}

// A correction is an entry of corrected.txt.
type correction struct {
	release string
	check   Check
	pattern string
	reason  string
}

// Judge fails the test for each difference that corrected.txt does not list, and for each entry that matches none.
// So it needs all differences of a check at once. The file tells how this tree differs from releases, and
// between two commits it excuses nothing.
func Judge(t testing.TB, pair Pair, c Check, differences []Difference) {
	t.Helper()
	corrections, err := parseCorrections(correctedFile)
	check(t, err)
	for _, complaint := range complaints(corrections, pair, c, differences) {
		t.Error(complaint)
	}
}

func complaints(corrections []correction, pair Pair, c Check, differences []Difference) []string {
	var all []string
	unlisted := slices.Clone(differences)
	for _, entry := range corrections {
		applies := pair == Pair{entry.release, ThisTree} && entry.check == c
		if !applies {
			continue
		}
		if !slices.ContainsFunc(differences, entry.matches) {
			all = append(all, "corrected.txt lists a difference that does not occur: "+entry.pattern)
		}
		unlisted = slices.DeleteFunc(unlisted, entry.matches)
	}
	for _, d := range unlisted {
		all = append(all, strings.TrimSpace(fmt.Sprintf("%v differ in: %s\n%s", pair, d.Name, d.Detail)))
	}
	return all
}

func (c correction) matches(d Difference) bool {
	expression := strings.ReplaceAll(regexp.QuoteMeta(c.pattern), `\*`, ".*")
	return regexp.MustCompile("^" + expression + "$").MatchString(d.Name)
}

var entryLine = regexp.MustCompile(`^(\S+) +(` + string(Programs) + `|` + string(Commands) + `) +(\S.*)$`)

func parseCorrections(file string) ([]correction, error) {
	var all []correction
	for line := range strings.Lines(file) {
		text := strings.TrimSpace(line)
		if text == "" || strings.HasPrefix(line, "#") {
			continue
		}
		if indented := !strings.HasPrefix(line, text); indented && len(all) > 0 {
			last := &all[len(all)-1]
			last.reason = strings.TrimSpace(last.reason + " " + text)
			continue
		}
		parts := entryLine.FindStringSubmatch(text)
		if parts == nil {
			return nil, fmt.Errorf("corrected.txt: %q is not a release, a check and a difference", text)
		}
		all = append(all, correction{release: parts[1], check: Check(parts[2]), pattern: parts[3]})
	}
	for _, entry := range all {
		if entry.reason == "" {
			return nil, fmt.Errorf("corrected.txt: %q has no reason below it", entry.pattern)
		}
	}
	return all, nil
}
