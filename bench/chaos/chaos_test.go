//go:build extra

package main

import (
	"bytes"
	"context"
	"io"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// short is a run for tests: eight seconds of fake time.
func short(t *testing.T) config {
	return config{
		Settings: trouble.Settings{Duration: 8 * time.Second, Seed: testSeed(t), Progress: trouble.Progress{Writer: io.Discard}},
		callers:  8, processes: 3, faultEvery: 700 * time.Millisecond, limit: 5 * time.Second, slack: 2 * time.Second,
		impatient: 0.04, think: 50 * time.Millisecond,
	}
}

// runChaos runs callers on simulated nodes in a bubble and returns the report.
func runChaos(t *testing.T, cfg config, wrap func(*simulated) cluster, opts ...rqlitetest.Option) (report *trouble.Report, text string) {
	t.Helper()
	faketime.Test(t, func(t *testing.T) {
		c, err := newSimulated(cfg.Seed, append(opts, rqlitetest.InMemoryNetwork(), rqlitetest.Latency(8*time.Millisecond, 4*time.Millisecond))...)
		if err != nil {
			t.Fatal(err)
		}
		defer c.close()
		if report, err = execute(t.Context(), wrap(c), cfg); err != nil {
			t.Fatal(err)
		}
	})
	var out bytes.Buffer
	report.Write(&out)
	return report, out.String()
}

func TestChaos(t *testing.T) {
	for _, release := range []string{"v10.2.7", "v8.43.4", "v7.21.4"} {
		t.Run(release, func(t *testing.T) { testChaos(t, rqlitetest.Emulate(release)) })
	}
}

func testChaos(t *testing.T, server rqlitetest.Option) {
	report, text := runChaos(t, short(t), func(c *simulated) cluster { return c }, server)
	// A run that did next to nothing proves nothing.
	report.Require(100, "commits: acknowledged")
	report.Require(50, "loads: acknowledged")
	report.Require(1, "commits: conflict", "audits")
	report.Require(10, "executions whose histories were checked")
	t.Logf("\n%s", text)
	if wrong := report.Violations(); len(wrong) > 0 {
		t.Errorf("violated: %q", wrong)
	}
}

// misledLeaders is a cluster whose only fault is a leader that takes old acknowledgements for new ones.
type misledLeaders struct{ *simulated }

func (s misledLeaders) lanes() []lane {
	return []lane{func(ctx context.Context, _ *rand.Rand) fault {
		if n, err := s.WaitLeader(ctx); err == nil {
			s.replaceUnnoticed(n, s.election)
			retry.Sleep(ctx, s.election)
		}
		return fault{what: "leader misled"}
	}}
}

func TestLoadsAreLinearizableDespiteOldAcknowledgements(t *testing.T) {
	cfg := short(t)
	cfg.Duration, cfg.faultEvery, cfg.processes = 4*time.Second, 100*time.Millisecond, cfg.callers
	report, text := runChaos(t, cfg, func(c *simulated) cluster { return misledLeaders{c} })
	report.Require(50, "loads: acknowledged")
	if wrong := report.Violations(); len(wrong) > 0 {
		t.Errorf("violated: %q\n%s", wrong, text)
	}
}

// saboteur is a cluster with a lane that changes the database behind everybody's
// back, once.
type saboteur struct {
	*simulated
	t   *testing.T
	sql string
}

func (s *saboteur) lanes() []lane {
	return []lane{func(ctx context.Context, _ *rand.Rand) fault {
		if _, err := s.Exec(ctx, s.sql); err != nil {
			s.t.Errorf("sabotage: %v", err)
		}
		retry.Sleep(ctx, time.Hour)
		return fault{what: "sabotage"}
	}}
}

// The whole machinery has to notice when a store or database misbehaves.
func TestChaosCatchesSabotage(t *testing.T) {
	testkit.Slow(t)
	for _, sabotage := range []struct {
		name, sql string
		kinds     []string // each must be reported
	}{
		// Nobody acknowledges spawns, so the second one is there for sure.
		{"side write doubled", `INSERT INTO spawns(parent_id,child_id,root_path,context) SELECT parent_id,child_id,root_path,context FROM spawns ORDER BY seq DESC LIMIT 1`, []string{doubled}},
		{"side write lost", `DELETE FROM processed_events WHERE event_id IN (SELECT max(event_id) FROM processed_events)`, []string{sideWrong}},
		{"state lost", `DELETE FROM executions`, []string{lost, notLinearizable, conflictWithOneself}},
		{"half a transfer", `DELETE FROM executions WHERE definition_id='account' AND json_extract(data,'$.context.Balance')>0`, []string{torn}},
		{"state taken back", `UPDATE executions SET commit_token='x'`, []string{conflictWithOneself, notLinearizable}},
	} {
		t.Run(sabotage.name, func(t *testing.T) {
			cfg := short(t)
			cfg.Duration, cfg.faultEvery, cfg.impatient = 1200*time.Millisecond, 800*time.Millisecond, 0
			report, text := runChaos(t, cfg, func(c *simulated) cluster { return &saboteur{c, t, sabotage.sql} })
			for _, kind := range sabotage.kinds {
				if !report.Has(kind) {
					t.Errorf("no %q in:\n%s", kind, text)
				}
			}
		})
	}
}
