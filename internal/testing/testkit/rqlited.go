package testkit

import (
	"os"
	"testing"
)

// Tests start real rqlite nodes only if RQLITED names the program. Users put it on PATH to try a cluster, which must not
// make "go test ./..." many times slower. The Makefile and the scripts in .ci set RQLITED from PATH.

// HasRqlited reports whether tests may start real rqlite nodes.
func HasRqlited() bool { return os.Getenv("RQLITED") != "" }

// Rqlited returns the program of a real rqlite node, or skips the test.
func Rqlited(t testing.TB) string {
	t.Helper()
	if !HasRqlited() {
		t.Skip("set RQLITED=/path/to/rqlited to run this on real rqlite nodes")
	}
	return os.Getenv("RQLITED")
}
