//go:build extra

package main

import (
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func runInWeather(t *testing.T, flags string) {
	var out testkit.Buffer
	if status := command(strings.Fields(flags+" -senders 1 -processes 2 -seed 1"), &out, &out); status != 0 {
		t.Errorf("exit status %d", status)
	}
	t.Logf("\n%s", &out)
}

func TestWeatherThroughARelay(t *testing.T) {
	testkit.LongOnly(t)
	if _, err := pgcluster.Program("initdb"); err != nil {
		t.Skip(err)
	}
	runInWeather(t, "-weather torn,dropped,full,oldprimary -duration 22s")
}

func TestWeatherOnARealDisk(t *testing.T) {
	testkit.LongOnly(t)
	testkit.WithOwnMounts(t, func() { runInWeather(t, "-engine sqlite -weather full -duration 8s") })
}
