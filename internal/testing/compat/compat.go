// Package compat lets tests compare this tree with earlier releases.
//
// testdata has a directory for each release, with what "make baseline" recorded on it: its DDL,
// and databases that it wrote. Those files never change. The newest release also has its API, and
// facts about its commands. See CONTRIBUTING.md.
package compat

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// recordVariable names the release whose baseline is being recorded.
const recordVariable = "QUORATE_RECORD"

// Recording reports whether the tests run to record a baseline.
func Recording() bool { return os.Getenv(recordVariable) != "" }

// Record adds a file to the baseline that is being recorded.
func Record(t testing.TB, name, text string) {
	t.Helper()
	dir := filepath.Join(testdata(t), os.Getenv(recordVariable))
	check(t, os.MkdirAll(dir, 0o755))
	writeFile(t, filepath.Join(dir, storedName(name)), text)
}

// Recorded returns the file with this name of each release that has it, by release. It fails
// the test if none has.
func Recorded(t testing.TB, name string) map[string]string {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(testdata(t), "*", storedName(name)))
	check(t, err)
	if len(paths) == 0 {
		t.Fatalf("no release has recorded %s", name)
	}
	files := make(map[string]string)
	for _, path := range paths {
		files[filepath.Base(filepath.Dir(path))] = readFile(t, path)
	}
	return files
}

// Keeps fails the test unless facts includes all that the newest release has recorded for a check, apart from
// what breaks.txt lists. A fact is one line, such as "list -limit VALUE". New facts are always allowed.
func Keeps(t testing.TB, c Check, facts []string) {
	t.Helper()
	if len(facts) == 0 {
		t.Fatalf("found no facts about %s", c)
	}
	facts = slices.Compact(slices.Sorted(slices.Values(facts)))
	name := string(c) + ".txt"
	if Recording() {
		Record(t, name, strings.Join(facts, "\n")+"\n")
	}
	var lost []Difference
	for line := range strings.Lines(readFile(t, filepath.Join(testdata(t), Newest, name))) {
		fact := strings.TrimSpace(line)
		if !slices.Contains(facts, fact) {
			lost = append(lost, Difference{Name: fact, Detail: "This was true of the release, and no longer is."})
		}
	}
	Judge(t, Pair{Newest, ThisTree}, c, lost)
}

var flagLine = regexp.MustCompile(`(?m)^  (-[\w-]+)( \S)?`)

// Flags returns a fact for each flag in a command's help: its name, and whether it takes a value.
func Flags(command, help string) []string {
	var facts []string
	for _, m := range flagLine.FindAllStringSubmatch(help, -1) {
		fact := command + " " + m[1]
		if m[2] != "" {
			fact += " VALUE"
		}
		facts = append(facts, fact)
	}
	return facts
}

// Fields returns a fact for each field in lines of JSON: its path and its type.
func Fields(t testing.TB, command, lines string) []string {
	t.Helper()
	var facts []string
	var walk func(path string, v any)
	walk = func(path string, v any) {
		facts = append(facts, path)
		switch v := v.(type) {
		case map[string]any:
			for name, field := range v {
				walk(path+"."+name, field)
			}
		case []any:
			for _, element := range v {
				walk(path+"[]", element)
			}
		case string, float64, bool:
			facts = append(facts, fmt.Sprintf("%s is a %T", path, v))
		}
	}
	for line := range strings.Lines(lines) {
		var v any
		if err := json.Unmarshal([]byte(line), &v); err != nil {
			t.Fatalf("%s prints %q: %v", command, line, err)
		}
		walk(command+": $", v)
	}
	return facts
}

// testdata returns the directory of the baselines, relative to the package under test.
func testdata(t testing.TB) string {
	t.Helper()
	const maxDepth = 8
	dir := filepath.Join("internal", "testing", "compat", "testdata")
	for range maxDepth {
		if _, err := os.Stat(dir); err == nil {
			return dir
		}
		dir = filepath.Join("..", dir)
	}
	t.Fatal("cannot find internal/testing/compat/testdata")
	return ""
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
