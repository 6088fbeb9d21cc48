package pgcluster

import (
	"errors"
	"io"
	"testing"
)

// NewPrimary is [Start] for a test, whose end stops the server. Like the other New functions, it
// skips the test if the program is not installed.
func NewPrimary(t testing.TB, flags ...string) *Server {
	t.Helper()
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
