//go:build unix

package sqlite_test

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

type count struct{ N int }

// counters is a running fleet whose executions count their events, which must come in order.
type counters struct {
	*fleet.Fleet
	stop func()
}

func runCounters(t *testing.T, path string) counters {
	ctx, cancel := context.WithCancel(t.Context())
	f, err := fleet.Open(ctx, sqlite.File(path))
	if err != nil {
		t.Fatal(err)
	}
	fleet.On(fleet.Define[count](f, "counter"), "add", func(_ context.Context, s *fleet.Step[count], e count) error {
		if s.State.N++; e != s.State {
			t.Errorf("%s: event %d in place of %d", s.ID, e.N, s.State.N)
		}
		return nil
	})
	var running sync.WaitGroup
	running.Go(func() { _ = f.Run(ctx) })
	stop := func() { cancel(); running.Wait(); _ = f.Close(context.Background()) }
	t.Cleanup(stop)
	return counters{f, stop}
}

// total waits until all events are handled, and returns their number.
func (c counters) total(t *testing.T) int64 {
	number := func(sql string) int64 {
		res, err := c.Store().Sync().Engine().Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: sql}})
		if err != nil {
			t.Fatal(err)
		}
		n, _ := res[0].Values[0].Int()
		return n
	}
	for number("SELECT count(*) FROM quorate_inbox") > 0 {
		time.Sleep(100 * time.Millisecond)
	}
	if n := number("SELECT count(*) FROM pragma_integrity_check WHERE integrity_check <> 'ok'"); n > 0 {
		t.Errorf("%d faults in the file", n)
	}
	return number("SELECT sum(data->>'$.context.N') FROM executions")
}

func TestLitestreamRestoresAFleet(t *testing.T) {
	testkit.LongOnly(t)
	if _, err := exec.LookPath("litestream"); err != nil {
		t.Skip(err)
	}
	path, replica := filepath.Join(t.TempDir(), "fleet.db"), "file://"+t.TempDir()
	restore := func() string {
		to := filepath.Join(t.TempDir(), "restored.db")
		if out, err := exec.Command("litestream", "restore", "-o", to, replica).CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		return to
	}
	live := runCounters(t, path)
	replicate := exec.CommandContext(t.Context(), "litestream", "replicate", "-log-level", "warn", path, replica)
	replicate.Stdout, replicate.Stderr = os.Stderr, os.Stderr
	if err := replicate.Start(); err != nil {
		t.Fatal(err)
	}

	const events = 200_000 // enough for many checkpoints
	var sent atomic.Int64
	var senders sync.WaitGroup
	defer senders.Wait()
	for id := range 200 {
		senders.Go(func() {
			for n := 1; n <= events/200; n++ {
				if _, err := live.Send(t.Context(), "counter", strconv.Itoa(id), "add", count{n}).Await(t.Context()); err != nil {
					t.Error(err)
					return
				}
				sent.Add(1)
			}
		})
	}
	for sent.Load() < events*3/4 && !t.Failed() {
		time.Sleep(10 * time.Millisecond)
	}
	underLoad := restore()
	senders.Wait()
	if n := live.total(t); n != events {
		t.Errorf("%d events were handled, want %d", n, events)
	}
	live.stop()
	_ = replicate.Process.Signal(syscall.SIGTERM)
	if err := replicate.Wait(); err != nil {
		t.Fatal(err)
	}

	if n := runCounters(t, restore()).total(t); n != events {
		t.Errorf("the last replica has %d events, want %d", n, events)
	}
	if n := runCounters(t, underLoad).total(t); n == 0 {
		t.Error("the replica was empty under load")
	}
}
