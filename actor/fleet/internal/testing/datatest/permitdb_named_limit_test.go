//go:build extra

package datatest

import (
	"context"
	"errors"
	"fmt"
	"path"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// load watches jobs that take some time. Their group is the directory of their id.
type load struct {
	takes time.Duration

	mu                     sync.Mutex
	running, most, started map[string]int
	interrupted            int
}

func newLoad(takes time.Duration) *load {
	return &load{takes: takes, running: make(map[string]int), most: make(map[string]int), started: make(map[string]int)}
}

func (l *load) work(ctx context.Context, _ struct{}) error {
	group := path.Dir(fleet.Current(ctx).ID)
	l.mu.Lock()
	l.started[group]++
	l.running[group]++
	l.most[group] = max(l.most[group], l.running[group])
	l.mu.Unlock()
	time.Sleep(l.takes)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.running[group]--
	if ctx.Err() != nil {
		l.interrupted++
	}
	return nil
}

// watch returns how many of each group run at most during some time, and how many start.
func (l *load) watch(d time.Duration) (most, started map[string]int) {
	l.mu.Lock()
	l.most, l.started = make(map[string]int), make(map[string]int)
	l.mu.Unlock()
	time.Sleep(d)
	l.mu.Lock()
	defer l.mu.Unlock()
	most, started = l.most, l.started
	l.most, l.started = make(map[string]int), make(map[string]int)
	return most, started
}

func sendJobs(t *testing.T, f *fleet.Fleet, definition, group string, n int) {
	t.Helper()
	for i := range n {
		_, err := f.Send(t.Context(), definition, fmt.Sprint(group, "/", definition, i), fleet.Start, nil).Await(t.Context())
		must(t, err)
	}
}

func TestDefinitionsShareANamedLimitThatChangesAtRunTime(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, l, operator := t.Context(), newLoad(time.Second), open(t, eng)
		limit := fleet.WithLimit(fleet.Limit{Name: "api", Running: 2, By: path.Dir})
		start := func() (stop func()) {
			f := open(t, eng)
			harness.PlainJob(f, "read", l.work, limit)
			harness.PlainJob(f, "write", l.work, limit)
			return run(t, f)
		}
		want := func(acme, zeta int) {
			t.Helper()
			time.Sleep(2 * time.Second)
			if most, _ := l.watch(2 * time.Second); most["acme"] != acme || most["zeta"] != zeta {
				t.Fatalf("at most %v run, want %d of acme and %d of zeta", most, acme, zeta)
			}
		}
		for _, group := range []string{"acme", "zeta"} {
			sendJobs(t, operator, "read", group, 45)
			sendJobs(t, operator, "write", group, 45)
		}
		stop := start()
		want(2, 2)
		in, err := operator.Inspect(ctx, "acme/write44")
		must(t, err)
		if !strings.Contains(in.Why, `api running by group ("acme")`) {
			t.Errorf("a job waits because: %s", in.Why)
		}
		must(t, operator.SetLimit(ctx, "api", "acme", fleet.Limit{Running: 4}))
		want(4, 2)
		must(t, operator.SetLimit(ctx, "api", "", fleet.Limit{Running: 1}))
		stop()
		start()
		want(4, 1)
		must(t, operator.ResetLimit(ctx, "api", "acme"))
		want(1, 1)
		must(t, operator.ResetLimit(ctx, "api", ""))
		want(2, 2)
		l.mu.Lock()
		defer l.mu.Unlock()
		if l.interrupted > 0 {
			t.Errorf("%d jobs were interrupted", l.interrupted)
		}
	})
}

func TestANamedRateChangesWithinSeconds(t *testing.T) {
	testkit.Slow(t)
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, l, f := t.Context(), newLoad(0), open(t, eng)
		for _, f := range []*fleet.Fleet{f, open(t, eng)} {
			harness.PlainJob(f, "sms", l.work, fleet.WithLimit(fleet.Limit{Name: "sms", Rate: 1, Per: time.Hour}))
			run(t, f)
		}
		want := func(least, most int) {
			t.Helper()
			time.Sleep(5 * time.Second)
			if _, started := l.watch(10 * time.Second); started["all"] < least || started["all"] > most {
				t.Fatalf("%d start in ten seconds, want %d to %d", started["all"], least, most)
			}
		}
		sendJobs(t, f, "sms", "all", 300)
		time.Sleep(10 * time.Minute)
		want(0, 0)
		if err := f.SetLimit(ctx, "sms", "", fleet.Limit{Rate: 10}); !errors.Is(err, store.ErrInvalid) {
			t.Errorf("a rate without a unit for an hourly limit: %v", err)
		}
		must(t, f.SetLimit(ctx, "sms", "", fleet.Limit{Rate: 10, Per: time.Second}))
		want(95, 105)
		must(t, f.SetLimit(ctx, "sms", "", fleet.Limit{Rate: 1, Per: time.Second}))
		want(9, 11)
		must(t, f.ResetLimit(ctx, "sms", ""))
		want(0, 0)
	})
}

func TestAFullDefinitionLeavesASharedRateToOthers(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f, slow, quick := open(t, eng), newLoad(time.Minute), newLoad(0)
		limit := fleet.WithLimit(fleet.Limit{Name: "api", Rate: 2})
		exports := fleet.Define[struct{}](f, "export", fleet.WithConcurrency(1))
		work := func(ctx context.Context, _ *fleet.Step[struct{}], in struct{}) error { return slow.work(ctx, in) }
		fleet.On(exports, fleet.Start, work, limit)
		fleet.On(exports, "unlimited", work)
		harness.PlainJob(f, "ping", quick.work, limit)
		run(t, f)
		sendJobs(t, f, "ping", "all", 100)
		time.Sleep(5 * time.Second)
		sendJobs(t, f, "export", "all", 3)
		_, err := f.Send(t.Context(), "export", "all/other", "unlimited", nil).Await(t.Context())
		must(t, err)
		if _, started := quick.watch(20 * time.Second); started["all"] < 35 {
			t.Errorf("%d jobs have started in 20 seconds, at a rate of 2", started["all"])
		}
		time.Sleep(3 * time.Minute)
		harness.AwaitEmptyInbox(t, f)
	})
}

func TestLimitsInOppositeOrdersDoNotDeadlock(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		l, operator := newLoad(100*time.Millisecond), open(t, eng)
		a, b := fleet.WithLimit(fleet.Limit{Name: "a", Running: 1}), fleet.WithLimit(fleet.Limit{Name: "b", Running: 1})
		first, second := open(t, eng), open(t, eng)
		harness.PlainJob(first, "ab", l.work, a, b)
		harness.PlainJob(second, "ba", l.work, b, a)
		sendJobs(t, operator, "ab", "all", 40)
		sendJobs(t, operator, "ba", "all", 40)
		run(t, first)
		run(t, second)
		if most, started := l.watch(30 * time.Second); most["all"] != 1 || started["all"] != 80 {
			t.Errorf("%d have started, and %d at a time", started["all"], most["all"])
		}
	})
}

func TestTwoRunningLimitsMayGroupDifferently(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f, l := open(t, eng), newLoad(time.Second)
		tenant := func(id string) string { return path.Dir(path.Dir(id)) }
		harness.PlainJob(f, "report", l.work, fleet.WithLimit(fleet.Limit{Running: 3, By: tenant}), fleet.WithLimit(fleet.Limit{Running: 2, By: path.Dir}))
		sendJobs(t, f, "report", "acme/ann", 30)
		sendJobs(t, f, "report", "acme/bob", 30)
		sendJobs(t, f, "report", "zeta/eve", 30)
		run(t, f)
		time.Sleep(2500 * time.Millisecond)
		_, started := l.watch(6 * time.Second)
		if started["acme/ann"]+started["acme/bob"] != 18 || started["zeta/eve"] != 12 {
			t.Errorf("in six seconds %v have started", started)
		}
	})
}

func TestSettingsThatWouldHaveNoEffectAreRefused(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, f, l := t.Context(), open(t, eng), newLoad(0)
		harness.PlainJob(f, "read", l.work, fleet.WithLimit(fleet.Limit{Name: "api", Running: 2}))
		for _, c := range []struct {
			name, group string
			to          fleet.Limit
			want        string
		}{
			{"apl", "", fleet.Limit{Running: 1}, "no limit"},
			{"", "", fleet.Limit{Running: 1}, "name"},
			{"api", "acme", fleet.Limit{Running: 1}, "has no By"},
			{"api", "", fleet.Limit{Rate: 1}, "no rate"},
			{"api", "", fleet.Limit{}, "Limit.Running"},
			{"api", "", fleet.Limit{Name: "other", Running: 1}, "another limit"},
		} {
			if err := f.SetLimit(ctx, c.name, c.group, c.to); !errors.Is(err, store.ErrInvalid) || !strings.Contains(err.Error(), c.want) {
				t.Errorf("%+v: %v", c, err)
			}
		}
		if err := f.ResetLimit(ctx, "apl", ""); !errors.Is(err, store.ErrInvalid) {
			t.Errorf("the reset of an unknown limit: %v", err)
		}
		for range 2 { // before any fleet has run
			must(t, f.SetLimit(ctx, "api", "", fleet.Limit{Running: 1}))
		}
		if n := count(t, f, "trace WHERE entry LIKE '%set-limit%api, running=1%'"); n != 1 {
			t.Errorf("the audit log has %d entries for one change", n)
		}

		defer func() {
			if text := fmt.Sprint(recover()); !strings.Contains(text, `"api" differs`) {
				t.Errorf("one name with two numbers: %s", text)
			}
		}()
		harness.PlainJob(f, "write", l.work, fleet.WithLimit(fleet.Limit{Name: "api", Running: 3}))
	})
}

func TestALimitThatCountsApartDuringADeploymentIsLogged(t *testing.T) {
	testkit.LongOnly(t)
	unnamed := fleet.Limit{Running: 2, By: path.Dir}
	api := fleet.Limit{Name: "api", Running: 2, By: path.Dir}
	vendor := fleet.Limit{Name: "vendor", Running: 2, By: path.Dir}
	total := fleet.Limit{Name: "api", Running: 2}
	emptyGroup := fleet.Limit{Name: "api", Running: 2, By: func(string) string { return "" }}
	for name, c := range map[string]struct {
		before, after fleet.Limit
		oldOneLeaves  bool
		logged        string
	}{
		"named":           {before: unnamed, after: api, logged: "read: running by group"},
		"renamed":         {before: api, after: vendor, logged: "read: api"},
		"name taken away": {before: api, after: unnamed, logged: "read: api"},
		"named rate":      {before: fleet.Limit{Rate: 1}, after: fleet.Limit{Name: "api", Rate: 1}, logged: "read: rate per 1s"},
		"By taken away":   {before: api, after: total, logged: "read: api"},
		"no By, stopped":  {before: api, after: total, oldOneLeaves: true},
		"By added":        {before: total, after: api, logged: "read: api"},
		"By of a rate":    {before: fleet.Limit{Name: "api", Rate: 1}, after: fleet.Limit{Name: "api", Rate: 1, By: path.Dir}, logged: "read: api"},
		"a By, stopped":   {before: total, after: api, oldOneLeaves: true},
		"never a By":      {before: total, after: total},
		"the empty group": {before: emptyGroup, after: emptyGroup},
		"same name":       {before: api, after: api},
		"other numbers":   {before: unnamed, after: fleet.Limit{Running: 3, By: path.Dir}},
		"after a stop":    {before: unnamed, after: api, oldOneLeaves: true},
	} {
		t.Run(name, func(t *testing.T) {
			harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
				l, old := newLoad(time.Second), open(t, eng)
				harness.PlainJob(old, "read", l.work, fleet.WithLimit(c.before))
				sendJobs(t, old, "read", "acme", 20)
				stop := run(t, old)
				time.Sleep(2 * time.Second)
				if c.oldOneLeaves {
					stop()
				}
				var log harness.Logbook
				next := open(t, eng, log.Option())
				harness.PlainJob(next, "read", l.work, fleet.WithLimit(c.after))
				run(t, next)
				time.Sleep(2 * time.Second)
				lines := log.Lines("level=WARN")
				isLogged := len(lines) == 1 && strings.Contains(lines[0], `limits="`+c.logged+`"`)
				if c.logged == "" && len(lines) > 0 || c.logged != "" && !isLogged {
					t.Errorf("the warnings are %q, want the limits %q", lines, c.logged)
				}
			})
		})
	}
}

func TestADefinitionThatLeavesASharedLimitIsLogged(t *testing.T) {
	testkit.Slow(t)
	for name, api := range map[string]fleet.Limit{
		"running": {Name: "api", Running: 2},
		"grouped": {Name: "api", Running: 2, By: path.Dir},
		"rate":    {Name: "api", Rate: 2},
	} {
		t.Run(name, func(t *testing.T) {
			harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
				l, sender := newLoad(time.Second), open(t, eng)
				vendor := api
				vendor.Name = "vendor"
				start := func(ofRead fleet.Limit) (warnings []string, stop func()) {
					var log harness.Logbook
					f := open(t, eng, log.Option())
					harness.PlainJob(f, "read", l.work, fleet.WithLimit(ofRead))
					harness.PlainJob(f, "write", l.work, fleet.WithLimit(api))
					stop = run(t, f)
					time.Sleep(2 * time.Second)
					return log.Lines("level=WARN"), stop
				}
				sendJobs(t, sender, "read", "acme", 40)
				sendJobs(t, sender, "write", "acme", 40)
				_, stopOld := start(api)

				// The second new process finds a ledger that the first one has written too.
				for range 2 {
					warnings, _ := start(vendor)
					if len(warnings) != 1 || !strings.Contains(warnings[0], `limits="read: api"`) {
						t.Errorf("beside the old process, the warnings are %q", warnings)
					}
				}
				stopOld()
				if warnings, _ := start(vendor); len(warnings) > 0 {
					t.Errorf("after the deployment, the warnings are %q", warnings)
				}
			})
		})
	}
}

func TestTheWarningOfAnotherRateTellsThatItOutlastsItsProcesses(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		l, old := newLoad(time.Second), open(t, eng)
		harness.PlainJob(old, "read", l.work, fleet.WithLimit(fleet.Limit{Rate: 1, Per: time.Hour}))
		sendJobs(t, old, "read", "acme", 1)
		stop := run(t, old)
		time.Sleep(2 * time.Second)
		stop()
		var log harness.Logbook
		next := open(t, eng, log.Option())
		harness.PlainJob(next, "read", l.work, fleet.WithLimit(fleet.Limit{Name: "api", Rate: 1, Per: time.Hour}))
		run(t, next)
		time.Sleep(2 * time.Second)
		if len(log.Lines("even if its processes have left")) != 1 {
			t.Errorf("the warnings are %q", log.Lines("level=WARN"))
		}
	})
}

func TestTheWarningOfAnotherLimitGoesByLiveProcesses(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		l, old := newLoad(time.Second), open(t, eng)
		warnings := func() int {
			var log harness.Logbook
			next := open(t, eng, log.Option())
			harness.PlainJob(next, "read", l.work, fleet.WithLimit(fleet.Limit{Name: "api", Running: 2}))
			stop := run(t, next)
			time.Sleep(2 * time.Second)
			stop()
			return len(log.Lines("level=WARN"))
		}
		harness.PlainJob(old, "read", l.work, fleet.WithLimit(fleet.Limit{Running: 2, By: path.Dir}))
		run(t, old)
		time.Sleep(time.Second)

		// A process that has died has left more than a page of ledgers, which come before the live one.
		_, err := eng.Exec(t.Context(), []engine.Statement{{
			SQL: `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM n WHERE i<600)` +
				` INSERT INTO quorate_permits(definition_id,name,group_id,version,ledger,until)` +
				` SELECT 'read','running by group','a'||i,'v','{"accounts":[{"lock":9,"fence":1,"held":1}]}',9000000000000000 FROM n`,
		}})
		must(t, err)
		if n := warnings(); n != 0 {
			t.Errorf("%d warnings of a dead process's permits", n)
		}
		sendJobs(t, old, "read", "zeta", 20)
		time.Sleep(2 * time.Second)
		if n := warnings(); n != 1 {
			t.Errorf("%d warnings of a live process's permits, want 1", n)
		}
	})
}
