//go:build extra

package shape

import (
	"context"
	"maps"
	"math"
	"strings"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func tiny(engine string) Options {
	return Options{
		Database: database.Options{Engine: engine, Unsynced: true}, Rounds: 1, Scale: 0.002,
		Rate: 500, Fresh: true, Waiting: 50, Duration: time.Millisecond,
	}
}

// The shapes verify their work in the database; this checks that they pass, and count it.
func TestEveryShapeDoesItsWork(t *testing.T) {
	testkit.LongOnly(t)
	wants := map[string]struct {
		column, figure string
		postgres       bool // it has SQL of its own there
	}{
		"floor":        {"ratio", "bytes_written", true},
		"steady":       {"10", "disk_mb", true},
		"retained":     {"10 to 4", "per_s", false},
		"expired-keys": {"keys=50", "send_p99_ms", true},
	}
	var all sync.WaitGroup // not t.Parallel, which runs few at a time: the shapes mostly wait
	defer all.Wait()
	for _, s := range All {
		want, engines := wants[s.Name], []string{"sqlite"}
		if want.postgres {
			engines = append(engines, "postgres")
		}
		for _, engine := range engines {
			all.Go(func() {
				t.Run(s.Name+" on "+engine, func(t *testing.T) {
					if engine == "postgres" {
						postgrestest.Require(t)
					}
					result, err := s.Measure(t.Context(), tiny(engine))
					if err != nil {
						t.Fatal(err)
					}
					checkResult(t, result, want.column, want.figure)
				})
			})
		}
	}
}

// checkResult wants a case to exist, with a positive figure if one is named.
func checkResult(t *testing.T, result *Result, column, figure string) {
	table := make(map[string]map[string]float64)
	for _, c := range result.Cases {
		table[c.Name] = c.Medians()
		for name, v := range table[c.Name] {
			if math.IsNaN(v) || math.IsInf(v, 0) {
				t.Errorf("%s of %s is %v", name, c.Name, v)
			}
		}
	}
	if len(table[column]) == 0 || figure != "" && table[column][figure] <= 0 {
		t.Errorf("want %q of %q in %v", figure, column, table)
	}
}

func TestTrialsFail(t *testing.T) {
	const want = "0 events have taken effect, not 1"
	m := &measurement{Options: tiny("sqlite")}
	err := m.try(t.Context(), func(ctx context.Context, t *trial) error { return t.verify(ctx, 1) })
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want %q", err, want)
	}
}

func TestRatioIsOfMedians(t *testing.T) {
	var r Result
	for _, round := range [][2]float64{{1, 6}, {2, 90}, {50, 3}} {
		for i, name := range []string{"few", "many"} {
			r.column(name)("cpu", round[i])
			r.column(name)("not measured", 0)
		}
	}
	r.compare()
	if got := r.Cases[2].Medians(); !maps.Equal(got, map[string]float64{"cpu": 3}) {
		t.Error(got)
	}
}
