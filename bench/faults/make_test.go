//go:build extra

package faults

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// The race detector needs a C compiler, which a machine with Go may lack.
func TestMakeTestNeedsNoCompilerButGo(t *testing.T) {
	if _, err := exec.LookPath("make"); err != nil {
		t.Skip("no make: install it to run this")
	}
	for cgo, want := range map[string]string{"0": "test -timeout", "1": "test -race -timeout"} {
		fake := filepath.Join(t.TempDir(), "go")
		if err := os.WriteFile(fake, []byte("#!/bin/sh\n[ \"$1\" = env ] && echo "+cgo+" || echo \"ran $*\"\n"), 0o700); err != nil {
			t.Fatal(err)
		}
		cmd := exec.Command("make", "test", "GO="+fake)
		cmd.Dir = filepath.Join("..", "..")
		out, err := cmd.CombinedOutput()
		if err != nil || !strings.Contains(string(out), "ran "+want) || strings.Contains(string(out), "without the race detector") != (cgo == "0") {
			t.Errorf("with CGO_ENABLED=%s: %v\n%s", cgo, err, out)
		}
	}
}
