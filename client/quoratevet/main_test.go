package main

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestMain(m *testing.M) {
	if os.Getenv("QUORATEVET_MAIN") != "" {
		main()
	}
	os.Exit(m.Run())
}

func TestFileBehindATagIsChecked(t *testing.T) {
	testkit.LongOnly(t) // it loads package flow
	cmd := exec.CommandContext(t.Context(), os.Args[0], "-shallow", "-tags", "other paid", "./testdata/tagged")
	cmd.Env = append(os.Environ(), "QUORATEVET_MAIN=1")
	out, err := cmd.CombinedOutput()
	if err == nil || !strings.Contains(string(out), "paid.go:12") {
		t.Errorf("%v:\n%s", err, out)
	}
}

func TestTagsReachTheGoCommand(t *testing.T) {
	for args, want := range map[string]string{
		"./...":                      "-trimpath",
		"-tags":                      "-trimpath",
		"-tags|a b|./...":            "-trimpath -tags=a,b",
		"-shallow|--tags=a,b|./...":  "-trimpath -tags=a,b",
		"-tags=a|-c|2|-tags|b|./...": "-trimpath -tags=b",
	} {
		t.Setenv("GOFLAGS", "-trimpath")
		if err := passOnTags(strings.Split(args, "|")); err != nil || os.Getenv("GOFLAGS") != want {
			t.Errorf("%s: %q, %v; want %q", args, os.Getenv("GOFLAGS"), err, want)
		}
	}
}
