//go:build extra

package datatest

import (
	"context"
	"fmt"
	"path"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func TestLimitedDefinitionGetsAWorker(t *testing.T) {
	testkit.Slow(t)
	for name, limit := range map[string]fleet.Option{
		"none": nil, "rate": fleet.WithLimit(fleet.Limit{Rate: 100}), "running": fleet.WithLimit(fleet.Limit{Running: 10}),
	} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				var bulk, texts atomic.Int64
				f := open(t, eng, fleet.WithConcurrency(4))
				fleet.On(fleet.Define[none](f, "bulk"), "go", harness.Taking(4*time.Second, &bulk))
				fleet.On(fleet.Define[none](f, "sms", limit), "go", harness.Taking(0, &texts))
				run(t, f)
				for i := range 4 { // a worker becomes free each second
					time.Sleep(time.Second)
					harness.Flood(t, f, "bulk", fmt.Sprint("first", i, "/%d"), "go", 1, nil)
				}
				harness.Flood(t, f, "bulk", "bulk/%d", "go", 100, nil)
				harness.Flood(t, f, "sms", "sms/%d", "go", 1, nil)
				time.Sleep(time.Minute)
				if texts.Load() == 0 {
					t.Errorf("it has not run, while %d of another definition have", bulk.Load())
				}
			})
		})
	}
}

func TestRatedHandlerGetsARunningPermit(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var bulk, texts atomic.Int64
		f := open(t, eng)
		d := fleet.Define[none](f, "job", fleet.WithLimit(fleet.Limit{Running: 1}))
		fleet.On(d, "bulk", harness.Taking(time.Second, &bulk))
		fleet.On(d, "sms", harness.Taking(0, &texts), fleet.WithLimit(fleet.Limit{Rate: 100}))
		run(t, f)
		harness.Flood(t, f, "job", "bulk/%d", "bulk", 100, nil)
		time.Sleep(2 * time.Second)
		harness.Flood(t, f, "job", "sms/%d", "sms", 1, nil)
		time.Sleep(time.Minute)
		if texts.Load() == 0 {
			t.Errorf("it has not run, while %d of another kind have", bulk.Load())
		}
	})
}

func TestWaitingTenantsWriteNothing(t *testing.T) {
	for name, total := range map[string]fleet.Limit{"rate": {Rate: 1}, "running": {Running: 1}} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				var calls atomic.Int64
				m := &harness.Meter{Engine: eng}
				f := open(t, m)
				d := fleet.Define[none](f, "job", fleet.WithLimit(total), fleet.WithLimit(fleet.Limit{Rate: 1, By: path.Dir}))
				fleet.On(d, "go", harness.Taking(time.Second, &calls))
				run(t, f)
				harness.Flood(t, f, "job", "tenant%d/1", "go", 200, nil)
				time.Sleep(3 * time.Second)
				calls.Store(0)
				m.LedgerWrites.Store(0)
				time.Sleep(10 * time.Second)
				if n, writes := calls.Load(), m.LedgerWrites.Load(); n == 0 || writes > 20*n {
					t.Errorf("%d writes of ledgers for %d starts", writes, n)
				}
			})
		})
	}
}

func TestCancelledJobsUseNoStarts(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var old, fresh atomic.Int64
		f := open(t, eng)
		d := fleet.Define[none](f, "sms", fleet.WithLimit(fleet.Limit{Rate: 1}))
		fleet.On(d, "old", harness.Taking(0, &old))
		fleet.On(d, "fresh", harness.Taking(0, &fresh))
		run(t, f)
		harness.Flood(t, f, "sms", "old/%d", "old", 100, nil)
		for i := range 100 {
			_, err := f.Cancel(t.Context(), "sms", fmt.Sprint("old/", i)).Await(t.Context())
			must(t, err)
		}
		time.Sleep(2 * time.Second)
		began := time.Now()
		harness.Flood(t, f, "sms", "fresh/%d", "fresh", 1, nil)
		until(t, "it runs", func() bool { return fresh.Load() > 0 })
		if took := time.Since(began); took > 10*time.Second {
			t.Errorf("it waited %v at one start a second, behind %d calls", took, old.Load())
		}
	})
}

func TestProcessesShareASlowRate(t *testing.T) {
	testkit.SlowConcurrent(t)
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var calls [2]atomic.Int64
		for i := range calls {
			f := open(t, &harness.Meter{Engine: eng, Latency: time.Duration(1+2*i) * time.Millisecond})
			fleet.On(fleet.Define[none](f, "sms", fleet.WithLimit(fleet.Limit{Rate: 20, Per: time.Minute})), "go", harness.Taking(0, &calls[i]))
			run(t, f)
		}
		time.Sleep(5 * time.Second)
		harness.Flood(t, open(t, eng), "sms", "sms/%d", "go", 200, nil)
		time.Sleep(2 * time.Minute)
		if near, far := calls[0].Load(), calls[1].Load(); min(near, far) < 10 {
			t.Errorf("%d starts at 1 ms from the database, %d at 3 ms", near, far)
		}
	})
}

func TestPermitIsHeldThroughAPause(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var running atomic.Int64
		release := make(chan none)
		defer close(release)
		f := open(t, eng)
		fleet.On(fleet.Define[none](f, "job", fleet.WithLimit(fleet.Limit{Running: 1})), "go", func(context.Context, *step, none) error {
			running.Add(1)
			<-release
			return nil
		})
		run(t, f)
		harness.Flood(t, f, "job", "job/%d", "go", 2, nil)
		time.Sleep(time.Second)
		must(t, f.Pause(t.Context(), "job"))
		time.Sleep(30 * time.Second)
		must(t, f.Unpause(t.Context(), "job"))
		time.Sleep(10 * time.Second)
		if n := running.Load(); n != 1 {
			t.Errorf("%d handlers run under a limit of 1", n)
		}
	})
}

func TestLedgersOfAStoppedProcessExpire(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		fleet.On(fleet.Define[none](f, "job", fleet.WithLimit(fleet.Limit{Running: 1, By: path.Dir})), "go", harness.Taking(2*time.Second, new(atomic.Int64)))
		stop := run(t, f)
		harness.Flood(t, f, "job", "tenant%d/1", "go", 20, nil)
		time.Sleep(time.Second)
		stop()
		time.Sleep(24 * time.Hour)
		run(t, f)
		harness.Flood(t, f, "job", "other/%d", "go", 1, nil) // its exchange sweeps
		time.Sleep(5 * time.Second)
		if n := count(t, f, "quorate_permits WHERE group_id<>'other'"); n > 0 {
			t.Errorf("%d unused rows after a day", n)
		}
	})
}

func TestDamagedLedgerStopsOnlyItsGroup(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var calls atomic.Int64
		f := open(t, eng)
		fleet.On(fleet.Define[none](f, "job", fleet.WithLimit(fleet.Limit{Running: 1, By: path.Dir})), "go", harness.Taking(0, &calls))
		stop := run(t, f) // it makes the table
		time.Sleep(time.Second)
		stop()
		_, err := eng.Exec(t.Context(), []engine.Statement{{SQL: `INSERT INTO quorate_permits(definition_id,name,group_id,version,ledger,until) VALUES('job','running by group','tenant0','v','',9000000000000000000)`}})
		must(t, err)
		harness.Flood(t, f, "job", "tenant%d/1", "go", 20, nil)
		run(t, f)
		time.Sleep(time.Minute)
		if n := calls.Load(); n < 19 {
			t.Errorf("%d of 19 other tenants have run", n)
		}
	})
}

func TestInspectNamesALimitThatFillsGradually(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var calls atomic.Int64
		f := open(t, eng, fleet.WithGrace(1))
		fleet.On(fleet.Define[none](f, "job", fleet.WithLimit(fleet.Limit{Running: 2, By: path.Dir})), "go", harness.Taking(time.Minute, &calls))
		run(t, f)
		for _, id := range []string{"acme/1", "acme/2", "acme/3"} {
			_, err := f.Send(t.Context(), "job", id, "go", nil).Await(t.Context())
			must(t, err)
			time.Sleep(2 * time.Second)
		}
		in, err := f.Inspect(t.Context(), "acme/3")
		must(t, err)
		if calls.Load() != 2 || !strings.Contains(in.Why, `running by group ("acme")`) {
			t.Errorf("%d handlers run, and: %s", calls.Load(), in.Why)
		}
	})
}
