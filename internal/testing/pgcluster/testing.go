package pgcluster

import (
	"errors"
	"io"
	"os"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
)

// NewPrimary is [Start] for a test, whose end stops the server. Like the other New functions, it
// skips the test if the program is not installed. It also skips a test, but no benchmark, in a run that
// has asked neither for PostgreSQL nor for the long tests.
func NewPrimary(t testing.TB, flags ...string) *Server {
	t.Helper()
	_, isBenchmark := t.(*testing.B)
	isWanted := isBenchmark || testkit.All() || os.Getenv("QUORATE_POSTGRES_URL") != ""
	if !isWanted {
		t.Skip("it starts a PostgreSQL of its own: set QUORATE_POSTGRES_URL or QUORATE_ALL=1")
	}
	s, err := Start(t.Context(), flags...)
	adopt(t, s, err)
	return s
}

// NewStandby is [Server.StartStandby] for a test.
func NewStandby(t testing.TB, primary *Server, mode Mode) *Server {
	t.Helper()
	s, err := primary.StartStandby(t.Context(), mode)
	adopt(t, s, err)
	return s
}

// NewBouncer is [StartBouncer] for a test.
func NewBouncer(t testing.TB, server string, settings ...string) *Bouncer {
	t.Helper()
	b, err := StartBouncer(t.Context(), server, settings...)
	adopt(t, b, err)
	return b
}

func adopt(t testing.TB, c io.Closer, err error) {
	t.Helper()
	if errors.Is(err, ErrNotInstalled) {
		t.Skipf("%v: install the packages postgresql and pgbouncer, or set PGBIN to their folder", err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	})
}
