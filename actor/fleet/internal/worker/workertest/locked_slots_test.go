//go:build extra

package workertest_test

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/testing/bubble"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// withLockedSlots runs a test on PostgreSQL in fake time. The first call of toggleLocks locks the rows of the first and
// the last slot in another transaction, and the second call rolls that back.
func withLockedSlots(t *testing.T, test func(t *testing.T, eng engine.Engine, toggleLocks func())) {
	// Each wait for a lock takes real time.
	source := postgres.Server(postgrestest.Schema(t) + "&lock_timeout=5")
	tx, err := harness.OpenEngine(t, source).(engine.Transactor).Begin(t.Context())
	must(t, err)
	// The transaction's connection has to stay outside of fake time.
	proceed, done := make(chan struct{}), make(chan error, 2)
	defer close(proceed)
	go func() {
		<-proceed
		const firstAndLast = "SELECT name FROM quorate_locks WHERE name IN ('~job/0','~job/63') FOR UPDATE"
		_, err := tx.Exec(t.Context(), []engine.Statement{{SQL: firstAndLast}})
		done <- err
		<-proceed
		tx.Rollback()
		done <- nil
	}()
	outside := bubble.Outside(t, source)
	faketime.Test(t, func(t *testing.T) {
		test(t, harness.OpenEngine(t, outside), func() {
			proceed <- struct{}{}
			must(t, <-done)
		})
	})
}

func TestLockedSlotDelaysNoOtherSlot(t *testing.T) {
	testkit.Slow(t)
	// Each scene begins a second after the first process has started. It returns the process that should have the slots.
	for name, scene := range map[string]func(first *slotOwner, lock func(), start func() *slotOwner) *slotOwner{
		"acquisition": func(first *slotOwner, lock func(), start func() *slotOwner) *slotOwner {
			first.stop()
			lock()
			return start()
		},
		"first renewal": func(first *slotOwner, lock func(), _ func() *slotOwner) *slotOwner {
			lock()
			time.Sleep(14 * time.Second)
			return first
		},
		"release": func(first *slotOwner, lock func(), start func() *slotOwner) *slotOwner {
			lock()
			first.stop()
			return start()
		},
		"takeover": func(first *slotOwner, lock func(), start func() *slotOwner) *slotOwner {
			time.Sleep(5 * time.Second)
			first.isDown.Store(true)
			lock()
			time.Sleep(15 * time.Second)
			return start()
		},
	} {
		t.Run(name, func(t *testing.T) {
			withLockedSlots(t, func(t *testing.T, eng engine.Engine, toggleLocks func()) {
				first := startSlotOwner(t, eng)
				time.Sleep(time.Second)
				owner := scene(first, toggleLocks, func() *slotOwner { return startSlotOwner(t, eng) })
				time.Sleep(100 * time.Millisecond)
				if held := owner.held.Load(); held != 62 {
					t.Errorf("%d slots are held while two rows are locked, want 62", held)
				}
				toggleLocks()
				time.Sleep(20 * time.Second)
				if held, taken := owner.held.Load(), owner.taken.Load(); held != 64 || taken > 64+2 {
					t.Errorf("%d slots are held and %d were taken, want 64 and at most the locked ones twice", held, taken)
				}
			})
		})
	}
}
