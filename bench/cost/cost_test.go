package cost

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
)

var countsInstructions = flag.Bool("instructions", false, "also count instructions, which needs valgrind and some minutes")

// allowedGrowth is how much more than the release this tree may allocate.
const allowedGrowth = 1.02

// usage is what the measured rounds of a load took.
type usage struct{ allocations, bytes, instructions float64 }

func TestCost(t *testing.T) {
	testkit.LongOnly(t)
	pair := compat.Compared(t)
	earlier, later := build(t, pair.Earlier), build(t, pair.Later)
	for _, engine := range []string{compat.SQLite, compat.Postgres} {
		for _, load := range slices.Sorted(maps.Keys(loads)) {
			t.Run(engine+"/"+load, func(t *testing.T) {
				was, is := leastOfThree(t, earlier, engine, load), leastOfThree(t, later, engine, load)
				report(t, "allocations", was.allocations, is.allocations)
				report(t, "bytes", was.bytes, is.bytes)
				if *countsInstructions {
					report(t, "instructions", was.instructions, is.instructions)
				}
				if is.allocations > allowedGrowth*was.allocations || is.bytes > allowedGrowth*was.bytes {
					t.Errorf("a %s allocates over %v times as much as with %s", load, allowedGrowth, pair.Earlier)
				}
			})
		}
	}
}

func report(t *testing.T, what string, was, is float64) {
	fmt.Fprintf(t.Output(), "%-12s %10.1f → %10.1f  %.3f\n", what, was/measuredUnits, is/measuredUnits, is/was)
}

// build compiles this folder's tests within a release.
func build(t *testing.T, release string) (program string) {
	dir := filepath.Join(compat.Tree(t, release), "bench", "cost")
	if release != compat.ThisTree {
		check(t, os.RemoveAll(dir))
		check(t, os.CopyFS(dir, os.DirFS(".")))
	}
	program = filepath.Join(t.TempDir(), "cost.test")
	compat.RunTool(t, dir, "go", "test", "-c", "-o", program)
	return program
}

// leastOfThree leaves out the runs in which a request was repeated, as after a timeout of a busy PostgreSQL.
func leastOfThree(t *testing.T, program, engine, load string) usage {
	least := measure(t, program, engine, load)
	for range 2 {
		u := measure(t, program, engine, load)
		least = usage{min(least.allocations, u.allocations), min(least.bytes, u.bytes), min(least.instructions, u.instructions)}
	}
	return least
}

func measure(t *testing.T, program, engine, load string) (u usage) {
	args := []string{program, "-test.run=^TestLoad$", "-load", load, "-db", compat.NewDatabase(t, engine).Address}
	counts := filepath.Join(t.TempDir(), "counts")
	if *countsInstructions {
		valgrind := []string{"valgrind", "-q", "--vgdb=no", "--tool=callgrind", "--callgrind-out-file=" + counts,
			"--dump-before=github.com/quorate/quorate/bench/cost.takeReading"}
		args = append(valgrind, args...)
	}
	cmd := exec.CommandContext(t.Context(), args[0], args[1:]...)
	// The collector would empty pools, and preemption reorder goroutines, at moments that depend on the machine.
	cmd.Env = append(os.Environ(), "GOMAXPROCS=1", "GOGC=off", "GODEBUG=asyncpreemptoff=1")
	var log strings.Builder
	cmd.Stderr = &log
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%v\n%s%s", err, out, &log)
	}
	_, err = fmt.Sscan(string(out), &u.allocations, &u.bytes)
	check(t, err)

	if *countsInstructions {
		betweenReadings, err := os.ReadFile(counts + ".2")
		check(t, err)
		_, total, _ := strings.Cut(string(betweenReadings), "\ntotals:")
		_, err = fmt.Sscan(total, &u.instructions)
		check(t, err)
	}
	return u
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
