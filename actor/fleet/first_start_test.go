package fleet_test

import (
	"context"
	"errors"
	"path/filepath"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

func TestFirstRunWaitsForAWriteLock(t *testing.T) {
	const busyTimeout = 10 * time.Millisecond
	file := filepath.Join(t.TempDir(), "fleet.db")
	f := harness.Open(t, harness.OpenEngine(t, sqlite.File(file, sqlite.WithBusyTimeout(busyTimeout))))
	ran := make(chan struct{})
	harness.SendJob(t, harness.PlainJob(f, "mail", func(context.Context, int) error { close(ran); return nil }), "m", 0)
	tx, err := harness.OpenEngine(t, sqlite.File(file)).(engine.Transactor).Begin(t.Context())
	harness.Must(t, err)

	ctx, cancel := context.WithTimeout(t.Context(), 20*busyTimeout)
	defer cancel()
	if err := f.Run(ctx); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("Run has not waited until the end of its context: %v", err)
	}

	harness.Run(t, f)
	time.Sleep(5 * busyTimeout)
	tx.Rollback()
	select {
	case <-ran:
	case <-time.After(30 * time.Second):
		t.Error("the job has not run")
	}
}
