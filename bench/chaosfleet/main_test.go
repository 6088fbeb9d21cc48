package main

import (
	"io"
	"runtime"
	"strings"
	"testing"

	"github.com/quorate/quorate/bench/internal/trouble"
	"go.uber.org/goleak"
)

func TestMain(m *testing.M) {
	trouble.Serve(work)
	goleak.VerifyTestMain(m)
}

func TestShortRun(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("processes cannot be stopped on this system: run this on a Unix")
	}
	var out strings.Builder
	if status := command([]string{"-engine", "sqlite", "-duration", "2s", "-lease", "300ms", "-patience", "20s", "-seed", "1", "-handlers", "long,hanging"}, &out, io.Discard); status != 0 {
		t.Errorf("exit status %d", status)
	}
	t.Logf("\n%s", out.String())
}
