package commands

import (
	"fmt"
	"maps"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"
	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func TestCompatBehaviourOfCommands(t *testing.T) {
	testkit.LongOnly(t)
	pair := compat.Compared(t)
	earlier, later := buildSide(t, pair.Earlier), buildSide(t, pair.Later)
	released := earlier.addShift(t, nil, "1")
	earlier.beginWith(t, earlier.addShift(t, released, "2"))
	later.beginWith(t, later.addShift(t, released, "2"))

	commands := earlier.commands(t)
	checkExamples(t, slices.Concat(commands, later.commands(t)))
	if t.Failed() {
		return
	}
	w, unknown := earlier.work(), earlier.unknownStates(t)
	var lines []line
	for _, c := range commands {
		lines = append(lines, linesOf(c, w, unknown)...)
	}
	was, is := earlier.runAll(t, lines), later.runAll(t, lines)
	checkWorkWasDone(t, commands, lines, was)

	known := placesOf(earlier.before, was)
	var differences []compat.Difference
	var cpu time.Duration
	for i, l := range lines {
		cpu += was[i].cpu + is[i].cpu
		is[i].changes = slices.DeleteFunc(is[i].changes, func(c change) bool { return !known[c.place] })
		differences = append(differences, compare(l, was[i], is[i])...)
	}
	t.Logf("%v: %d lines of %d commands, %v of CPU in the CLIs, %d differences", pair, len(lines), len(commands), cpu.Round(time.Second), len(differences))
	compat.Judge(t, pair, compat.Commands, differences)
}

// unknownStates returns the examples of states that a side refuses, since they are newer. It fails for one that finds nothing.
func (s *side) unknownStates(t *testing.T) (unknown []string) {
	const exitUsage = 2
	for _, example := range flagExamples()["-state"] {
		o, err := s.run(t.Context(), append([]string{"list", "-json"}, strings.Fields(example)...)...)
		check(t, err)
		switch {
		case o.code == exitUsage:
			unknown = append(unknown, example)
		case !strings.HasPrefix(o.output, "{") && !strings.Contains(example, "-definition"):
			t.Errorf("populate adds nothing that %s finds: %s", example, o.output)
		}
	}
	return unknown
}

func (s *side) runAll(t *testing.T, lines []line) []outcome {
	outcomes := make([]outcome, len(lines))
	group, ctx := errgroup.WithContext(t.Context())
	group.SetLimit(runtime.GOMAXPROCS(0))
	for i, l := range lines {
		group.Go(func() (err error) {
			outcomes[i], err = s.run(ctx, l.args...)
			return err
		})
	}
	check(t, group.Wait())
	return outcomes
}

// checkWorkWasDone fails for a command whose lines prove nothing: none succeeds, or it asks before it changes something and none has.
func checkWorkWasDone(t *testing.T, commands []command, lines []line, outcomes []outcome) {
	succeeded, changed := make(map[string]bool), make(map[string]bool)
	for i, l := range lines {
		name := l.args[0]
		succeeded[name] = succeeded[name] || outcomes[i].code == 0
		changed[name] = changed[name] || len(outcomes[i].changes) > 0
	}
	for _, c := range commands {
		if untried[c.name] != "" {
			continue
		}
		if !succeeded[c.name] || c.takes("-yes") && !changed[c.name] {
			t.Errorf("no line of %s does its work", c.name)
		}
	}
}

// placesOf returns the tables and fields that a side is seen to have. What a later release stores beside them is no difference.
func placesOf(before snapshot, outcomes []outcome) map[string]bool {
	known := make(map[string]bool)
	for _, table := range before.tables {
		known[table] = true
	}
	for _, c := range (snapshot{}).changesTo(before) {
		known[c.place] = true
	}
	for _, o := range outcomes {
		for _, c := range o.changes {
			known[c.place] = true
		}
	}
	return known
}

// compare returns a difference for the exit code, and one for each execution, unless the sides agree on them.
func compare(l line, was, is outcome) (differences []compat.Difference) {
	if was.code != is.code {
		differences = append(differences, compat.Difference{
			Name:   fmt.Sprintf("%v: exits with %d, not %d", l, is.code, was.code),
			Detail: fmt.Sprintf("earlier: %.300s\nlater: %.300s", was.output, is.output),
		})
	}
	earlier, later := byOwner(was.changes), byOwner(is.changes)
	earlierWork, laterWork := byOwner(besideRecords(was.changes)), byOwner(besideRecords(is.changes))
	for _, owner := range slices.Sorted(maps.Keys(byOwner(slices.Concat(was.changes, is.changes)))) {
		before, now := earlier[owner], later[owner]
		verb := "changes otherwise"
		switch {
		case slices.Equal(before, now):
			continue
		case before == nil:
			verb = "also changes"
		case now == nil:
			verb = "leaves"
		case slices.Equal(earlierWork[owner], laterWork[owner]):
			verb = "keeps another record of"
		}
		differences = append(differences, compat.Difference{
			Name:   fmt.Sprintf("%v: %s %s", l, verb, owner),
			Detail: fmt.Sprintf("only earlier: %.400s\nonly later: %.400s", without(before, now), without(now, before)),
		})
	}
	return differences
}

// besideRecords leaves out the changes of what is kept about a job and about earlier attempts. A difference in those
// alone has a name of its own, so that accepting it hides no other.
func besideRecords(changes []change) []change {
	records := []string{"quorate_inbox.earlier_errors", "quorate_inbox.was_due", "executions.data.history.quorate_job", "executions.data.history.quorate_reusable"}
	return slices.DeleteFunc(slices.Clone(changes), func(c change) bool {
		return slices.ContainsFunc(records, func(place string) bool { return strings.HasPrefix(c.place, place) })
	})
}

// byOwner returns the texts of changes, in order.
func byOwner(changes []change) map[string][]string {
	texts := make(map[string][]string)
	for _, c := range changes {
		owner := randomWord.ReplaceAllString(c.owner, "ID") // The command enqueue generates another id on each side.
		texts[owner] = append(texts[owner], c.text)
	}
	for _, list := range texts {
		slices.Sort(list)
	}
	return texts
}

// without joins the texts that remain when each of the others has taken one that is equal to it.
func without(texts, others []string) string {
	texts = slices.Clone(texts)
	for _, other := range others {
		if i := slices.Index(texts, other); i >= 0 {
			texts = slices.Delete(texts, i, i+1)
		}
	}
	return strings.Join(texts, "; ")
}
