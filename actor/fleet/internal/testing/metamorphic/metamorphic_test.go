//go:build extra && !compared

package metamorphic

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet/internal/testing/bubble"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

// signs are what the usual seeds on SQLite have to bring about, as parts of lines, as mishaps and as cases.
var signs = []string{
	"row write", "row mail of send", "row undo of", "row finally", "row marked", "row handled timer", "of page 3",
	"message publish", "message record", "label label", "a caller gets desk", "the stream of the run", "the stream of the job",
	"the run is declined", cancelledLine, "the run returns",
	"row end of batch 0, failed: true", "the bad batch is failed", "the bad batch is done", "row batch 0",
	"the mended delivery has kept the error \"no address for 2", "row delivery 2",
	metPause, metRetrying, metEarlyMend, metLateMend, metOtherOrder, metEndOfBatch, metOffer, "the endless job is cancelled",
	string(fails), string(panics), string(defers), string(failsHard), string(deployment), string(crash), string(crashAfter), string(lostAnswer),
}

func TestSeeds(t *testing.T) {
	testkit.Slow(t)
	t.Run("sqlite", func(t *testing.T) {
		seen := judgeSeeds(t, sqlite.File(":memory:", sqlite.WithReaders(1)), testkit.Size[uint64](12, 100), judge)
		if *firstSeed != 1 || *seedCount != 0 || t.Failed() {
			return
		}
		for _, sign := range slices.Concat(signs, featureSigns) {
			if !strings.Contains(seen, sign) {
				t.Errorf("too little was done: %q was never seen", sign)
			}
		}
	})
	t.Run("postgres", func(t *testing.T) {
		judgeSeeds(t, bubble.Outside(t, postgres.Server(postgrestest.Schema(t))), testkit.Size[uint64](3, 10), judge)
	})
}

// These seeds lie beyond the usual ones, and have each found a fault.
func TestKnownSeeds(t *testing.T) {
	for name, seed := range map[string]uint64{
		"a cancel during Finally, before ContinueAsNew": 2263,
		"other code compensates, and shows less":        2642,
	} {
		t.Run(name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				db, err := sqlite.File(":memory:", sqlite.WithReaders(1))(t.Context())
				must(t, err)
				defer func() { must(t, db.Close()) }()
				must(t, createTables(db))
				if err := judge(db, seed, func(result) {}); err != nil {
					t.Errorf("seed %d: %v\n%v", seed, err, generate(seed))
				}
			})
		})
	}
}

// judgeSeeds returns what the first of the seeds have brought about.
func judgeSeeds(t *testing.T, source engine.Source, usual uint64, judge func(engine.Engine, uint64, func(result)) error) string {
	const enough = 1 << 20
	var seen strings.Builder
	faketime.Test(t, func(t *testing.T) {
		db, err := source(t.Context())
		must(t, err)
		defer func() { must(t, db.Close()) }()
		must(t, createTables(db))
		failures := 0
		for n := range cmp.Or(*seedCount, usual) {
			seed := *firstSeed + n
			err := judge(db, seed, func(r result) {
				if seen.Len() < enough {
					fmt.Fprintln(&seen, r.lines, r.happened, r.met)
				}
			})
			if err != nil {
				t.Errorf("seed %d: %v\n%v", seed, err, generate(seed))
				failures++
			}
			if failures == *maxFailures {
				return
			}
		}
	})
	return seen.String()
}

// judge runs the program of a seed undisturbed and under each disturbance, and returns the first difference.
func judge(db engine.Engine, seed uint64, tell func(result)) error {
	p := generate(seed)
	disturb := func(c course) []disturbance {
		all := append(disturbances(seed, c), rollbacks(p, c)...)
		for i, d := range all {
			// The two versions of a program differ by edits that only a lenient run follows.
			if hasTwoVersions := d.mixed || d.flips; hasTwoVersions || seed%3 == 0 {
				all[i].defineVersions = defineLenient
			}
		}
		return all
	}
	return judgeDisturbances(db, p, disturb, tell)
}

// playRight is play that also returns an error for a line that no run may have.
func playRight(db engine.Engine, p program, d disturbance, tell func(result)) (result, error) {
	r, err := play(db, p, d)
	tell(r)
	for _, lines := range r.lines {
		for _, line := range lines {
			if strings.HasPrefix(line, wrong) {
				return r, fmt.Errorf("%s\nunder %v", line, d)
			}
		}
	}
	if err != nil {
		return r, fmt.Errorf("%w\nunder %v\n%q", err, d, r.lines)
	}
	return r, nil
}

func judgeDisturbances(db engine.Engine, p program, disturb func(course) []disturbance, tell func(result)) error {
	plain, err := playRight(db, p, disturbance{name: "no disturbance"}, tell)
	if err != nil {
		return err
	}
	for _, d := range disturb(plain.course) {
		disturbed, err := playRight(db, p, d, tell)
		if err != nil {
			return err
		}
		for tenant, lines := range disturbed.lines {
			if d.cancels && slices.Contains(lines, cancelledLine) {
				continue
			}
			if differences := diff(plain.lines[firstTenant], lines); len(differences) > 0 {
				return fmt.Errorf("the result of %s differs under %v\n\t%s", tenant, d, strings.Join(differences, "\n\t"))
			}
		}
	}
	return nil
}

// diff returns the lines that one side has more often than the other, each behind the surplus of got.
func diff(want, got []string) []string {
	surplus := make(map[string]int)
	for _, line := range got {
		surplus[line]++
	}
	for _, line := range want {
		surplus[line]--
	}
	var lines []string
	for line, n := range surplus {
		if n != 0 {
			lines = append(lines, fmt.Sprintf("%+d %s", n, line))
		}
	}
	slices.Sort(lines)
	return lines
}
