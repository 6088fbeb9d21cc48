//go:build extra

package workertest_test

import (
	"context"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func TestBusyProcessReadsSlotsThatItGains(t *testing.T) {
	testkit.LongOnly(t)
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		const executions = 12_000
		var seen sync.Map
		var distinct, calls atomic.Int64
		var stop func()
		for i := range 2 {
			f := open(t, eng)
			fleet.On(fleet.Define[none](f, "loop"), "go", func(_ context.Context, s *step, _ none) error {
				if i == 0 {
					calls.Add(1)
					if _, again := seen.LoadOrStore(s.ID, true); !again {
						distinct.Add(1)
					}
				}
				time.Sleep(time.Second)
				s.Send("loop", s.ID, "go", nil)
				return nil
			})
			stop = run(t, f)
		}
		time.Sleep(5 * time.Second)
		harness.Flood(t, open(t, eng), "loop", "loop/%d", "go", executions, nil)
		time.Sleep(3 * time.Second)
		stop()
		time.Sleep(2 * time.Minute)
		if n := distinct.Load(); n < executions {
			t.Errorf("%d calls went to %d of %d executions", calls.Load(), n, executions)
		}
	})
}

func TestEventsAreNotReadAgainForEachHandler(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		const events = 300
		var calls atomic.Int64
		m := &harness.Meter{Engine: eng}
		f := open(t, m)
		fleet.On(fleet.Define[none](f, "job"), "go", harness.Taking(10*time.Millisecond, &calls))
		run(t, f)
		harness.Flood(t, f, "job", "job/%d", "go", 1, nil)
		time.Sleep(2 * time.Second)
		must(t, f.Suspend(t.Context(), "job/0"))
		for range events {
			harness.Flood(t, f, "job", "job/%d", "go", 1, nil)
		}
		time.Sleep(time.Second)
		m.InboxRows.Store(0)
		must(t, f.Resume(t.Context(), "job/0"))
		until(t, "all is handled", func() bool { return count(t, f, "quorate_inbox") == 0 })
		t.Logf("%d rows were read for %d events", m.InboxRows.Load(), events)
		if calls.Load() <= events || m.InboxRows.Load() > 5*events {
			t.Fail()
		}
	})
}

func heapMiB() int {
	runtime.GC()
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int(m.HeapAlloc >> 20)
}

func TestWaitingEventDoesNotKeepItsPage(t *testing.T) {
	testkit.LongOnly(t)
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		const pages = 6
		f := open(t, eng)
		fleet.On(fleet.Define[none](f, "job"), "go", harness.Taking(0, new(atomic.Int64)))
		stop := run(t, f)
		for i := range pages {
			harness.Flood(t, f, "job", fmt.Sprint("held", i, "/%d"), "go", 1, nil)
		}
		time.Sleep(2 * time.Second)
		for i := range pages {
			must(t, f.Suspend(t.Context(), fmt.Sprint("held", i, "/0")))
		}
		time.Sleep(2 * time.Second)
		stop()
		for i := range pages {
			harness.Flood(t, f, "job", fmt.Sprint("held", i, "/%d"), "go", 1, nil)
			harness.Flood(t, f, "job", fmt.Sprint("page", i, "/%d"), "go", 999, map[string]string{"text": strings.Repeat("x", 20_000)})
		}
		before := heapMiB()
		run(t, f)
		until(t, "all others are handled", func() bool { return count(t, f, "quorate_inbox") == pages })
		time.Sleep(time.Minute)
		grown := heapMiB() - before
		if t.Logf("%d MiB are kept while %d empty events wait", grown, pages); grown > 32 {
			t.Fail()
		}
	})
}

func TestJoinInterruptsNoHandlerWithAShortGrace(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var calls atomic.Int64
		harness.Flood(t, open(t, eng), "job", "job/%d", "go", 20, nil)
		for range 2 {
			f := open(t, eng, fleet.WithGrace(100*time.Millisecond))
			fleet.On(fleet.Define[none](f, "job"), "go", harness.Taking(time.Minute, &calls))
			run(t, f)
			time.Sleep(5 * time.Second)
		}
		if n := calls.Load(); n != 20 {
			t.Errorf("%d calls for 20 events", n)
		}
	})
}
