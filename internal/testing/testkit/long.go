package testkit

import (
	"flag"
	"os"
	"testing"
)

// Long reports whether QUORATE_LONG asks for the long variants of tests.
func Long() bool { return os.Getenv("QUORATE_LONG") != "" }

// LongOnly skips a test that has no short variant.
func LongOnly(t testing.TB) {
	t.Helper()
	if !Long() {
		t.Skip("a long test: set QUORATE_LONG=1")
	}
}

// Slow keeps a test out of a plain "go test ./...", which has to end within minutes. Unlike a test with [LongOnly], it
// also runs under the race detector, and if -run selects it.
func Slow(t testing.TB) {
	t.Helper()
	isSelected := flag.Lookup("test.run").Value.String() != ""
	if !Long() && !hasRaceDetector && !isSelected {
		t.Skip("a slow test: select it with -run, or set QUORATE_LONG=1")
	}
}

// Size picks the value for the short or the long variant of a test.
func Size[T any](short, long T) T {
	if Long() {
		return long
	}
	return short
}
