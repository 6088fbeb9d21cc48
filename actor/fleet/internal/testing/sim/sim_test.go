//go:build extra

package sim

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var (
	only     = flag.Uint64("seed", 0, "run this seed alone and print its trace")
	from     = flag.Uint64("from", 1, "the first seed")
	seeds    = flag.Uint64("seeds", 300, "how many seeds to run")
	most     = flag.Int("failures", 10, "stop after so many failing seeds")
	duration = flag.Duration("for", 0, "run seeds for this long, in place of a number of them")
)

func traceOf(seed uint64) (trace, failure string) {
	var b strings.Builder
	failure = simulate(seed, make(map[string]int), &b)
	return b.String(), failure
}

func TestSeeds(t *testing.T) {
	if *only != 0 {
		trace, failure := traceOf(*only)
		if fmt.Print(trace); failure != "" {
			t.Error(failure)
		}
		return
	}
	seen, n, failures := make(map[string]int), uint64(0), 0
	for end := time.Now().Add(*duration); *duration == 0 && n < *seeds || time.Now().Before(end); n++ {
		seed := *from + n
		if simulate(seed, seen, nil) == "" {
			continue
		}
		trace, failure := traceOf(seed)
		file := filepath.Join(os.TempDir(), fmt.Sprintf("quorate-seed-%d.txt", seed))
		if err := os.WriteFile(file, []byte(trace), 0o600); err != nil {
			t.Error(err)
		}
		t.Errorf("seed %d: %s; its trace is in %s", seed, failure, file)
		if failures++; failures == *most {
			return
		}
	}
	t.Logf("%d seeds: %v", n, seen)
	for _, what := range []string{"handled", "checked call", "guest", "handover", "stolen", "prefetch used", "new execution not loaded", "resumed", "turned back", "refused a worker", "replay", "stopped timer", "crash loop parked", "compensated", "declined", "crashing fallback parked", "rollback noticed", "limit reached", "rate checked", "checkpoint failed", "statement refused", "tick parked", "cleanup went first", "dropped without a worker", "judged in the line", "claimed in a storm", "fetched past a backlog", "woken past a backlog", "recalled", "priority judged in the line", "ended in the line", "cleanup in the line", "idle beside a full machine", "local send", "local send without a response", "local send to a slot that has moved", "active glance"} {
		if n >= 300 && seen[what] == 0 {
			t.Errorf("no seed came to this: %s", what)
		}
	}
}

// These seeds have found rare faults. What a seed reaches changes with the scheduler.
func TestRareCases(t *testing.T) {
	for _, seed := range []uint64{383, 511, 634, 881, 944, 1160, 1490, 2489, 2629, 2641, 7072, 9080, 11999, 10050, 76871, 77472} {
		if _, failure := traceOf(seed); failure != "" {
			t.Errorf("seed %d: %s", seed, failure)
		}
	}
}

func TestSeedGivesTheSameTrace(t *testing.T) {
	testkit.Slow(t)
	last := ""
	for seed := range uint64(30) {
		first, _ := traceOf(seed)
		if second, _ := traceOf(seed); second != first || first == last {
			t.Fatalf("seed %d gives two traces, or that of another seed", seed)
		}
		last = first
	}
}
