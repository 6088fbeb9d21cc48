package compat

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/engine"
)

// Fleet opens a fleet on the database. It is closed when the test ends.
func (db Database) Fleet(t testing.TB, opts ...fleet.Option) *fleet.Fleet {
	t.Helper()
	source := func(context.Context) (engine.Engine, error) { return db.Open(t), nil }
	f, err := fleet.Open(t.Context(), source, append(opts, fleet.WithLogger(slog.New(slog.DiscardHandler)))...)
	check(t, err)
	t.Cleanup(func() { check(t, f.Close(context.Background())) })
	return f
}

// Run runs a fleet until the test ends.
func Run(t testing.TB, f *fleet.Fleet) {
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		if err := f.Run(t.Context()); !errors.Is(err, context.Canceled) {
			t.Errorf("Run: %v", err)
		}
	}()
	t.Cleanup(func() { <-ended })
}

// Await waits until get returns want.
func Await(t testing.TB, want string, get func() string) {
	t.Helper()
	deadline := time.Now().Add(time.Minute)
	for got := get(); got != want; got = get() {
		if t.Failed() || time.Now().After(deadline) {
			t.Fatalf("\n got %s\nwant %s", got, want)
		}
		time.Sleep(25 * time.Millisecond)
	}
}
