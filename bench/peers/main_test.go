package main

import (
	"context"
	"io"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestMain(m *testing.M) {
	trouble.ServeRequests(serve)
	goleak.VerifyTestMain(m)
}

// A round verifies its own work, so a row in the table means that it was done.
func TestEverySystemDoesItsWork(t *testing.T) {
	for _, e := range entries {
		_, isDistant := e.contest.(distant)
		repeats := e.role.isOurs() && e.engine != "sqlite" || e.system == "river-no-state" || e.load() == fourWorkersLoad && e.role != ours
		if isDistant {
			repeats = e.engine != "postgres" || e.rtt() != 2*time.Millisecond || e.load() == pickupLoad
		}
		if repeats && e.load() != sendersLoad { // That load has no rows on SQLite.
			continue // other rows run the same code
		}
		t.Run(e.String(), func(t *testing.T) {
			if e.engine == "postgres" {
				postgrestest.Require(t)
			} else if e.engine == "sqlite" && !e.role.isOurs() && !hasSQLiteDriver() {
				t.Skip("needs -tags sqlite")
			} else if variable := missing(e.engine); variable != "" {
				t.Skip("needs", variable)
			}
			t.Parallel()
			var out, errs strings.Builder
			code := run(t.Context(), []string{"-only", e.String() + "$", "-rounds", "1", "-scale", "0.001"}, &out, &errs)
			if code != 0 || !strings.Contains(out.String(), "| "+e.system) || !strings.Contains(out.String(), e.contest.String()) {
				t.Errorf("exit status %d: %s\n%s", code, &errs, &out)
			}
		})
	}
}

func TestRatiosAreAgainstTheFastestPeerOfTheEngine(t *testing.T) {
	result := func(engine, system string, r role, latency float64, rates ...float64) *row {
		return &row{entry: &entry{engine, system, r, events{}}, rounds: map[string][]float64{bothRate: rates, pickupP50: {latency}}}
	}
	var out strings.Builder
	writeRatios(&out, eventLoad, []*row{
		result("x", "we", ours, 1, 900, 100, 10), result("x", "slow", peer, 1, 10), result("x", "fast", peer, 4, 20),
		result("x", "empty", stateless, 2, 200), result("y", "elsewhere", peer, 1, 50), result("x", "option", variant, 2, 400),
	})
	const want = "- x, we against fast: 5.00 times the both/s, 0.25 times the pickup p50 ms\n" +
		"- x, option against fast: 20.00 times the both/s, 0.50 times the pickup p50 ms\n" +
		"- x, we against empty: 0.50 times the both/s, 0.50 times the pickup p50 ms\n" +
		"- x, option against empty: 2.00 times the both/s, 1.00 times the pickup p50 ms\n" +
		"- x, option against we: 4.00 times the both/s, 2.00 times the pickup p50 ms\n\n"
	if out.String() != want {
		t.Error(&out)
	}
}

func TestDistantRowsAreComparedAtTheirDistanceAndWithoutIt(t *testing.T) {
	var rows []*row
	rates := []float64{100, 80, 50, 400, 10, 5}
	for i, e := range slices.Concat(far(coldLoad, "x", "we", ours, cold{}), far(coldLoad, "x", "they", peer, cold{})) {
		rows = append(rows, &row{entry: e, rounds: map[string][]float64{coldRate: {rates[i]}}})
	}
	var out strings.Builder
	writeRatios(&out, coldLoad, rows)
	const want = "- x, we@0ms against they@0ms: 0.25 times the events/s\n" +
		"- x, we@2ms against they@2ms: 8.00 times the events/s\n" +
		"- x, we@20ms against they@20ms: 10.00 times the events/s\n" +
		"- x, we@2ms against we@0ms: 0.80 times the events/s\n" +
		"- x, we@20ms against we@0ms: 0.50 times the events/s\n\n"
	if out.String() != want {
		t.Error(&out)
	}
}

// A peer that was not delayed would make every ratio at a distance wrong. Load can only lengthen the time.
func TestPeersAreDelayedToo(t *testing.T) {
	postgrestest.Require(t)
	db, err := createDatabase(t.Context(), "postgres", "")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	})
	db.RTT = 50 * time.Millisecond
	pool, err := postgresPool(t.Context(), db, 1)
	if err != nil {
		t.Fatal(err)
	}
	defer pool.Close()
	began := time.Now()
	if err := pool.Ping(t.Context()); err != nil || time.Since(began) < db.RTT {
		t.Errorf("a round trip took %v: %v", time.Since(began), err)
	}
}

func TestLostRepeatedAndSwappedEventsAreFound(t *testing.T) {
	for _, seqs := range [][]int{{1}, {1, 1}, {1, 2, 2}, {2, 1}} {
		var s state
		for _, seq := range seqs {
			s = newHandler(1).handle(newEvent(0, seq), s)
		}
		if verifyStates(sample(1), func(string) (state, error) { return s, nil }, inOrder) == nil {
			t.Errorf("the events %v pass", seqs)
		}
	}
}

// skipping is a system that leaves out a step.
type skipping struct{ runner }

func (skipping) run(_ context.Context, _ string, n int) (int, error) { return n + 4, nil }
func (skipping) storedSteps(context.Context, string) (int, error)    { return 4, nil }

func TestSkippedStepsAreFound(t *testing.T) {
	_, wrong := runWorkflows(t.Context(), skipping{}, group{0, 1}, 1)
	for want, err := range map[string]error{
		"returned 4": wrong, "4 steps ran": verifySteps(t.Context(), skipping{}, 1, 4), "stored 4": verifySteps(t.Context(), skipping{}, 1, 5),
	} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

// forgetful is a system that replies to calls, but stores none.
type forgetful struct {
	restless bool // it counts each call twice
	counts   sync.Map
}

func (f *forgetful) openObjects(context.Context, *database.Database) (objects, error) { return f, nil }
func (f *forgetful) runnerSettings() string                                           { return "" }
func (f *forgetful) stored(context.Context, string) (int, error)                      { return 0, nil }
func (f *forgetful) close(context.Context) error                                      { return nil }

func (f *forgetful) add(_ context.Context, id string, _ int) (int, error) {
	count, _ := f.counts.LoadOrStore(id, new(atomic.Int64))
	if f.restless {
		count.(*atomic.Int64).Add(1)
	}
	return int(count.(*atomic.Int64).Add(1)), nil
}

func TestRepeatedOrUnstoredCallsAndLostJobsAreFound(t *testing.T) {
	j := job{DB: new(database.Database), Scale: 0.001}
	_, repeated := calls{2, &forgetful{restless: true}}.measure(t.Context(), j)
	_, unstored := calls{2, new(forgetful)}.measure(t.Context(), j)
	twice := worker{account: account{Ran: 1, Picked: map[int]time.Time{0: time.Now()}}}
	_, lost := workers{twice, twice}.pickups(2)
	for want, err := range map[string]error{"got the reply 2": repeated, "has stored 0": unstored, "job 1 has not run": lost} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestUsage(t *testing.T) {
	t.Setenv("QUORATE_POSTGRES_URL", "")
	t.Setenv("RQLITED", t.TempDir())
	for args, want := range map[string]string{
		"-only postgres": "no PostgreSQL", "-only oracle": "events sqlite river", "-only (": "-only:", "-only rqlite": "RQLITED names no",
		"-scale NaN": "positive", "-rounds 0": "positive", "river": "unexpected argument",
	} {
		var errs strings.Builder
		if code := run(t.Context(), strings.Fields(args), io.Discard, &errs); code != 2 || !strings.Contains(errs.String(), want) {
			t.Errorf("%s: exit status %d, %q", args, code, &errs)
		}
	}
}
