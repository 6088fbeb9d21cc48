//go:build extra

package examples

import (
	"regexp"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
)

// repository returns the files whose names end in one of the suffixes, by their paths.
func repository(t *testing.T, suffixes ...string) map[string]string {
	t.Helper()
	return testkit.ReadFiles(t, "..", suffixes...)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// fenced matches a code block: its language and its text.
var fenced = regexp.MustCompile("(?s)```(\\w*)\n(.*?)```")
