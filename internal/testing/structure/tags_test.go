package structure

import (
	"path"
	"slices"
	"strings"
	"testing"
)

// taggedFolders hold the tests that a plain "go test ./..." leaves out.
var taggedFolders = []string{
	"actor/fleet/cli/",
	"actor/fleet/internal/admin/",
	"actor/fleet/internal/erasure/",
	"actor/fleet/internal/ops/",
	"actor/fleet/internal/tables/",
	"actor/fleet/internal/testing/",
	"actor/fleet/internal/worker/workertest/",
	"actor/fleet/monitor/",
	"bench/",
	"examples/",
	"internal/testing/compat/",
}

// A test file without the tag would make "go test ./..." link its package, or fail for lack of the tagged files beside it.
func TestExtraTestsHaveTheirBuildTag(t *testing.T) {
	files := repository(t, "_test.go", "go.mod")
	checked := 0
	for name, source := range files {
		holdsFile := func(folder string) bool { return strings.HasPrefix(name, folder) }
		if !slices.ContainsFunc(taggedFolders, holdsFile) || isInNestedModule(files, name) {
			continue
		}
		if name == "actor/fleet/cli/example_test.go" { // With the tag, the package's documentation would lack the example.
			continue
		}
		checked++
		if !strings.HasPrefix(source, "//go:build extra") {
			t.Errorf("%s must begin with //go:build extra", name)
		}
	}
	if checked < 50 {
		t.Errorf("found only %d files", checked)
	}
}

func isInNestedModule(files map[string]string, name string) bool {
	for dir := path.Dir(name); dir != "."; dir = path.Dir(dir) {
		if files[dir+"/go.mod"] != "" {
			return true
		}
	}
	return false
}
