//go:build extra

package cost

import (
	"bytes"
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
const allowedGrowth = 1.03

// usage is what a round of a load takes, as medians: now and then a round has a poll more or less, or repeats a request.
type usage struct{ allocations, bytes, instructions float64 }

func TestCost(t *testing.T) {
	testkit.LongOnly(t)
	pair := compat.Compared(t)
	earlier, later := build(t, pair.Earlier), build(t, pair.Later)
	for _, engine := range []string{compat.SQLite, compat.Postgres} {
		for _, load := range slices.Sorted(maps.Keys(loads)) {
			t.Run(engine+"/"+load, func(t *testing.T) {
				was, is := measure(t, earlier, engine, load), measure(t, later, engine, load)
				report(t, load, "allocations", was.allocations, is.allocations)
				report(t, load, "bytes", was.bytes, is.bytes)
				if *countsInstructions {
					report(t, load, "instructions", was.instructions, is.instructions)
				}
				if is.allocations > allowedGrowth*was.allocations || is.bytes > allowedGrowth*was.bytes {
					t.Errorf("a %s allocates over %v times as much as with %s", load, allowedGrowth, pair.Earlier)
				}
			})
		}
	}
}

func report(t *testing.T, load, what string, was, is float64) {
	units := loads[load].units
	fmt.Fprintf(t.Output(), "%-12s %10.1f → %10.1f  %.3f\n", what, was/units, is/units, is/was)
}

// build compiles this folder's tests within a release.
func build(t *testing.T, release string) (program string) {
	dir := filepath.Join(compat.Tree(t, release), "bench", "cost")
	if release != compat.ThisTree {
		check(t, os.RemoveAll(dir))
		check(t, os.CopyFS(dir, os.DirFS(".")))
	}
	program = filepath.Join(t.TempDir(), "cost.test")
	compat.RunTool(t, dir, "go", "test", "-c", "-tags", "extra", "-o", program)
	return program
}

func measure(t *testing.T, program, engine, load string) usage {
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
	printed := bytes.NewReader(out)
	var allocations, allocated, instructions [rounds]float64
	for i := range rounds {
		_, err := fmt.Fscan(printed, &allocations[i], &allocated[i])
		check(t, err)
		if *countsInstructions {
			// The files count from 1, and the first has the set-up.
			instructions[i] = totalIn(t, fmt.Sprint(counts, ".", i+2))
		}
	}
	return usage{median(allocations), median(allocated), median(instructions)}
}

// totalIn returns the number of instructions in a file of valgrind's.
func totalIn(t *testing.T, file string) (total float64) {
	text, err := os.ReadFile(file)
	check(t, err)
	_, rest, _ := strings.Cut(string(text), "\ntotals:")
	_, err = fmt.Sscan(rest, &total)
	check(t, err)
	return total
}

func median(values [rounds]float64) float64 {
	slices.Sort(values[:])
	return values[rounds/2]
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
