package analyzer

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/analysis/analysistest"

	"github.com/quorate/quorate/internal/testing/testkit"
)

// The cases are compiled against the real package flow. One run loads it for all of them.
func TestReports(t *testing.T) {
	testkit.LongOnly(t)
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	const cases = "./client/quoratevet/analyzer/testdata/"
	for _, result := range analysistest.Run(t, root, New(), cases+"wrong", cases+"right") {
		if result.Action.Package.IllTyped {
			t.Errorf("%s does not compile: %v", result.Action.Package, result.Action.Package.Errors)
		}
	}
}

func TestOnlyTheChecksImportTheTools(t *testing.T) {
	testkit.Slow(t)
	out, err := exec.CommandContext(t.Context(), "go", "list", "-f", `{{.ImportPath}} {{join .Deps " "}}`, module+"/...").Output()
	if err != nil {
		t.Fatal(err)
	}
	var importers []string
	for line := range strings.Lines(string(out)) {
		if name, deps, _ := strings.Cut(line, " "); strings.Contains(deps, "golang.org/x/tools") {
			importers = append(importers, name)
		}
	}
	want := []string{module + "/client/quoratevet", module + "/client/quoratevet/analyzer", module + "/internal/testing/sourcevet"}
	if !slices.Equal(importers, want) {
		t.Errorf("golang.org/x/tools is compiled for %q", importers)
	}
}
