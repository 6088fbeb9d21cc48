//go:build extra && !compared

package metamorphic

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
)

var comparedSeeds = testkit.Size[uint64](40, 120)

// comparedSigns are what the usual seeds have to bring about on both sides, as parts of lines.
var comparedSigns = []string{
	"row write", "row mail of send", "row undo of", "row finally", "row marked", "row handled timer", "of page 3",
	"in the heading from page 2", "row audit", "the late caller", "row gate",
	"message publish", "message record", "label label", "a caller gets desk", "the stream of the run", "the stream of the job",
	"the job replies", "the run is declined", cancelledLine, "the run returns", "errHopeless",
	"mishap " + string(fails), "mishap " + string(panics), "mishap " + string(defers), "mishap " + string(failsHard),
	"mishap " + string(deployment),
}

// The generated programs have the same effects with a release as with this tree.
func TestCompatBehaviourOfPrograms(t *testing.T) {
	testkit.LongOnly(t)
	pair := compat.Compared(t)
	tags := buildTags(t, pair)
	earlierProgram, laterProgram := buildRecorder(t, pair.Earlier, tags), buildRecorder(t, pair.Later, tags)

	dir := t.TempDir()
	earlierFile, laterFile := filepath.Join(dir, "earlier.json"), filepath.Join(dir, "later.json")
	args := []string{"-test.run=^TestRecord$", fmt.Sprint("-from=", *firstSeed), fmt.Sprint("-seeds=", cmp.Or(*seedCount, comparedSeeds))}
	compat.RunTool(t, dir, earlierProgram, append(args, "-record", earlierFile)...)
	compat.RunTool(t, dir, laterProgram, append(args, "-record", laterFile, "-like", earlierFile)...)
	earlier, later := readRecordings(t, earlierFile), readRecordings(t, laterFile)

	compat.Judge(t, pair, compat.Programs, differencesOf(earlier, later))
	if *firstSeed == 1 && *seedCount == 0 {
		checkWork(t, pair.Earlier, earlier)
		checkWork(t, pair.Later, later)
	}
}

// buildTags leave out the files that need this tree's internal packages, and the features that one of the pair lacks.
func buildTags(t *testing.T, pair compat.Pair) string {
	tags := []string{"extra", "compared"}
	for _, release := range slices.Concat(compat.ReleasesFrom(t, pair.Earlier), compat.ReleasesFrom(t, pair.Later)) {
		tags = append(tags, "upto_"+release)
	}
	return strings.Join(tags, ",")
}

// lastLenientRelease is the last one in which each run without a version is lenient.
const lastLenientRelease = "b878574"

// buildRecorder builds this package's tests, as they are now, with the library of a release.
func buildRecorder(t *testing.T, release, tags string) string {
	source := "."
	if release != compat.ThisTree {
		source = filepath.Join(compat.Unpack(t, release), "actor", "fleet", "metamorphic")
		must(t, os.CopyFS(source, os.DirFS(".")))
	}
	if slices.Contains(compat.ReleasesFrom(t, release), lastLenientRelease) {
		tags += ",always_lenient"
	}
	program := filepath.Join(t.TempDir(), "recorder")
	compat.RunTool(t, source, "go", "test", "-c", "-vet=off", "-tags", tags, "-o", program)
	return program
}

// serial is the number that makes a name unique in its program.
var serial = regexp.MustCompile(`([a-zA-Z])\d+`)

// differencesOf gives one name to the differences that are alike in several programs, and tells of the first.
func differencesOf(earlier, later []recording) []compat.Difference {
	details := make(map[string]string)
	seeds := make(map[string][]uint64)
	for i, rec := range earlier {
		for j, before := range rec.Plays {
			changes := changesOf(before, later[i].Plays[j])
			for _, change := range changes {
				name := before.Name + ": " + serial.ReplaceAllString(change, "$1")
				if details[name] == "" {
					details[name] = fmt.Sprintf("the first under %s\n\t%s\n%s", before.Disturbance, strings.Join(changes, "\n\t"), rec.Program)
				}
				seeds[name] = append(seeds[name], rec.Seed)
			}
		}
	}
	var all []compat.Difference
	for _, name := range slices.Sorted(maps.Keys(details)) {
		all = append(all, compat.Difference{Name: name, Detail: fmt.Sprintf("seeds %v, %s", slices.Compact(seeds[name]), details[name])})
	}
	return all
}

// changesOf returns the lines that the later play has more or less often. A play that has not ended was not surveyed.
func changesOf(before, after recordedPlay) []string {
	switch {
	case before.Ended && after.Ended:
		return diff(before.Lines, after.Lines)
	case before.Ended:
		return []string{"the program no longer ends"}
	case after.Ended:
		return []string{"the program ends, where it stood still"}
	}
	return nil
}

// checkWork fails the test if the programs have done too little for their equality to mean much.
func checkWork(t *testing.T, release string, all []recording) {
	var seen strings.Builder
	plays, ended := 0, 0
	for _, rec := range all {
		for _, p := range rec.Plays {
			plays++
			if p.Ended {
				ended++
				fmt.Fprintln(&seen, p.Lines)
			}
		}
	}
	t.Logf("with %s, %d of %d plays have ended", release, ended, plays)
	if ended*10 < plays*9 {
		t.Errorf("too little was done with %s: a tenth of the plays have not ended", release)
	}
	for _, sign := range comparedSigns {
		if !strings.Contains(seen.String(), sign) {
			t.Errorf("too little was done with %s: %q was never seen", release, sign)
		}
	}
}
