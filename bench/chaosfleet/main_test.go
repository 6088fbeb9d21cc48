//go:build extra

package main

import (
	"os"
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
	var out testkit.Buffer
	if status := command([]string{"-engine", "sqlite", "-duration", "2s", "-lease", "1s", "-patience", "1m", "-seed", "1"}, &out, &out); status != 0 {
		t.Errorf("exit status %d", status)
	}
	t.Logf("\n%s", out.String())
}

func TestLongerRuns(t *testing.T) {
	testkit.LongOnly(t)
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	for name, args := range map[string][]string{
		"failover behind PgBouncer": {"-pgbouncer", "-failover"},
		"rolling restart":           {"-engine", "sqlite", "-upgrade-from", self},
	} {
		t.Run(name, func(t *testing.T) {
			var out testkit.Buffer
			if status := command(append(args, "-duration", "20s", "-senders", "1", "-seed", "1"), &out, &out); status != 0 {
				t.Errorf("exit status %d\n%s", status, &out)
			}
		})
	}
}

func TestBadFlagsAreRefused(t *testing.T) {
	for args, want := range map[string]string{
		"-handlers slow":                              "long,hanging,killing",
		"-weather rain":                               "oldprimary",
		"-weather full -failover":                     "does not go with",
		"-failover -engine sqlite":                    "leave out -engine",
		"-engine sqlite -upgrade-from x -processes 1": "at least 2",
	} {
		var out strings.Builder
		if status := command(strings.Fields(args), &out, &out); status != 2 || !strings.Contains(out.String(), want) {
			t.Errorf("%s: exit status %d: %s", args, status, &out)
		}
	}
}
