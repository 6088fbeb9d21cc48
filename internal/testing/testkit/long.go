package testkit

import (
	"flag"
	"os"
	"testing"
)

// Long reports whether QUORATE_LONG asks for every test, at its full size.
func Long() bool { return os.Getenv("QUORATE_LONG") != "" }

// All reports whether every test is to run. QUORATE_ALL asks for that alone, and leaves each [Size] small.
func All() bool { return Long() || os.Getenv("QUORATE_ALL") != "" }

// LongOnly skips a test that is long even at its small size, unless [All] are to run.
func LongOnly(t testing.TB) {
	t.Helper()
	if !All() {
		t.Skip("a long test: set QUORATE_ALL=1")
	}
}

// Slow keeps a test out of a plain "go test ./...", which has to end within minutes. Unlike a test with [LongOnly], it
// also runs if -run selects it.
func Slow(t testing.TB) {
	t.Helper()
	isSelected := flag.Lookup("test.run").Value.String() != ""
	if !All() && !isSelected {
		t.Skip("a slow test: select it with -run, or set QUORATE_ALL=1")
	}
}

// SlowConcurrent is [Slow] for a test that is about concurrency. Such a test also runs under the race detector.
func SlowConcurrent(t testing.TB) {
	t.Helper()
	if !hasRaceDetector {
		Slow(t)
	}
}

// Size picks the value for the short or the long variant of a test.
func Size[T any](short, long T) T {
	if Long() {
		return long
	}
	return short
}
