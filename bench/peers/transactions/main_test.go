package main

import (
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// A round verifies its own work, so a ratio in the report means that it was done.
func TestEachRatioIsMeasured(t *testing.T) {
	testkit.LongOnly(t)
	postgrestest.Require(t)
	var out strings.Builder
	err := run(t.Context(), config{rounds: 1, jobs: 400, window: time.Millisecond}, &out, io.Discard)
	if errors.Is(err, pgcluster.ErrNotInstalled) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range ratios {
		if !strings.Contains(out.String(), "| "+r.name+" | ") {
			t.Errorf("%q is missing in:\n%s", r.name, &out)
		}
	}
}
