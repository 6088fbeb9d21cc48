// Package bubble has databases for the fleet's tests in fake time.
package bubble

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/realtime"
	"github.com/quorate/quorate/store/engine"
)

// Outside opens an engine that works outside of the bubble of the test that uses it. The clock of
// the bubble stands still while it works, and is the database's clock as well.
func Outside(t *testing.T, source engine.Source) engine.Source {
	t.Helper()
	eng, err := source(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := eng.Close(); err != nil {
			t.Error(err)
		}
	})
	runner := realtime.NewRunner()
	runner.Timeout = 2 * time.Minute
	t.Cleanup(runner.Stop)
	stayOpen := func() error { return nil }
	return func(context.Context) (engine.Engine, error) { return runner.Wrap(eng, func() {}, stayOpen), nil }
}
