//go:build extra

package metamorphic

import (
	"flag"
	"testing"

	"go.uber.org/goleak"
)

var (
	firstSeed   = flag.Uint64("from", 1, "the first seed")
	seedCount   = flag.Uint64("seeds", 0, "how many seeds to run, if not the usual few")
	maxFailures = flag.Int("failures", 3, "stop after so many failing seeds")
	showLog     = flag.Bool("log", false, "print the mishaps, and what the fleet logs")
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }
