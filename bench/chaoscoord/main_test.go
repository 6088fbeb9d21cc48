//go:build extra

package main

import (
	"io"
	"runtime"
	"strings"
	"testing"

	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/testing/testkit"
	"go.uber.org/goleak"
)

func TestMain(m *testing.M) {
	trouble.Serve(work)
	goleak.VerifyTestMain(m)
}

func TestShortRun(t *testing.T) {
	testkit.LongOnly(t)
	if runtime.GOOS == "windows" {
		t.Skip("processes cannot be stopped on this system: run this on a Unix")
	}
	for _, mode := range []string{"-no-shared-clock=false", "-no-shared-clock"} {
		var out strings.Builder
		args := []string{"-sqlite", "-duration", "5s", "-lease", "300ms", "-seed", "1", mode}
		if status := command(args, &out, io.Discard); status != 0 {
			t.Errorf("%s: exit status %d\n%s", mode, status, out.String())
		}
		t.Log(out.String())
	}
}
