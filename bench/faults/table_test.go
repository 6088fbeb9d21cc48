//go:build extra

package faults

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// sources caches the code of packages, by folder.
var sources = make(map[string]string)

// TestSecurityNamesItsTests keeps SECURITY.md true: each defence that it promises names
// tests, and they are there.
func TestSecurityNamesItsTests(t *testing.T) {
	text, err := os.ReadFile(filepath.Join("..", "..", "SECURITY.md"))
	if err != nil {
		t.Fatal(err)
	}
	promises := 0
	for line := range strings.Lines(string(text)) {
		columns := strings.Split(strings.TrimSpace(line), " | ")
		if len(columns) != 4 || columns[0] == "| what" {
			continue
		}
		promises++
		if tests, quoted := named(t, columns[1], columns[3]); tests+quoted == 0 {
			t.Errorf("%s names no test: %s", columns[1], columns[3])
		}
	}
	if promises < 15 {
		t.Errorf("SECURITY.md makes %d promises", promises)
	}
}

// TestTableOfCases keeps bug-cases.md true: every test that it names is
// there, and so is every promise of the conformance suite that it quotes.
func TestTableOfCases(t *testing.T) {
	table, err := os.ReadFile("bug-cases.md")
	if err != nil {
		t.Fatal(err)
	}
	tests, promises, cases := 0, 0, 0
	for line := range strings.Lines(string(table)) {
		if !regexp.MustCompile(`^\| [A-Z]{2}-\d\d \|`).MatchString(line) {
			continue
		}
		cases++
		columns := strings.Split(strings.TrimSpace(line), " | ")
		cell := strings.TrimSuffix(columns[len(columns)-1], " |")
		inCell, quoted := named(t, columns[0], cell)
		tests, promises = tests+inCell, promises+quoted
		if inCell+quoted == 0 && cell != "none" {
			t.Errorf("%s names no test: %s", columns[0], cell)
		}
	}
	if cases < 60 || tests < 100 || promises < 30 {
		t.Errorf("the table has %d cases, %d tests and %d promises", cases, tests, promises)
	}
}

// named counts the tests that text names and the promises of the conformance suite that it
// quotes, and reports those that are not there.
func named(t *testing.T, what, text string) (tests, promises int) {
	source := func(dir string) string {
		if text, ok := sources[dir]; ok {
			return text
		}
		files, err := filepath.Glob(filepath.Join("..", "..", dir, "*.go"))
		if err != nil || len(files) == 0 {
			t.Errorf("no package %s (%v)", dir, err)
		}
		var b strings.Builder
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			b.Write(text)
		}
		sources[dir] = b.String()
		return sources[dir]
	}
	for _, m := range regexp.MustCompile("`([a-z/]+)\\.((?:Test|Fuzz)\\w+)`").FindAllStringSubmatch(text, -1) {
		dir := m[1]
		if dir == "faults" {
			dir = "bench/faults"
		}
		if !strings.Contains(source(dir), "func "+m[2]+"(") {
			t.Errorf("%s: there is no %s.%s", what, m[1], m[2])
		}
		tests++
	}
	for _, m := range regexp.MustCompile(`"([^"]+)"`).FindAllStringSubmatch(text, -1) {
		if !strings.Contains(source("store/storetest"), `promise: "`+m[1]+`"`) {
			t.Errorf("%s: no promise %q", what, m[1])
		}
		promises++
	}
	return tests, promises
}
