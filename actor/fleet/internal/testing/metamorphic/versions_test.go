//go:build extra && !compared

package metamorphic

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/bubble"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

// The cases that the programs with a version can meet.
const (
	metWaitForCode = "a run waits for other code"
	metOldEnd      = "a run ends as with the old code"
	metNewEnd      = "a run ends as with the new code"
)

func TestVersionChangesNoResult(t *testing.T) {
	testkit.Slow(t)
	judgeEverywhere(t, judgeUnchanged, cancelledLine, string(failsHard), string(crash), string(deployment), "row race")
}

func TestEditWithARaisedNumber(t *testing.T) {
	testkit.Slow(t)
	judgeEverywhere(t, judgeRaised, metWaitForCode, metOldEnd, metNewEnd, string(crash))
}

func TestEditWithAForgottenNumber(t *testing.T) {
	testkit.Slow(t)
	judgeEverywhere(t, judgeForgotten, metWaitForCode, metOldEnd, metNewEnd, string(crash))
}

func judgeEverywhere(t *testing.T, judge func(engine.Engine, uint64, func(result)) error, signs ...string) {
	t.Run("sqlite", func(t *testing.T) {
		seen := judgeSeeds(t, sqlite.File(":memory:", sqlite.WithReaders(1)), testkit.Size[uint64](4, 12), judge)
		for _, sign := range signs {
			if *firstSeed == 1 && *seedCount == 0 && !strings.Contains(seen, sign) {
				t.Errorf("too little was done: %q was never seen", sign)
			}
		}
	})
	t.Run("postgres", func(t *testing.T) {
		testkit.LongOnly(t)
		judgeSeeds(t, bubble.Outside(t, postgres.Server(postgrestest.Schema(t))), 3, judge)
	})
	t.Run("rqlitetest", func(t *testing.T) {
		testkit.LongOnly(t)
		judgeSeeds(t, bubble.Calm, 3, judge)
	})
}

// race is a step that wins in flow.First against a timer, which is then cancelled. Each program with a version has one.
const race kind = "race"

func init() {
	features[race] = feature{add: func(*generator) {}, operate: (*function).race, inspect: noteWaitForCode}
}

func (f *function) race(o operation) error {
	// The loser or winner of a race cannot be mended.
	work := flow.Go(f.r, o.name, func(ctx context.Context, _ string) (string, error) {
		return f.perform(ctx, task{Name: o.name, Actions: []action{{Verb: write, Name: o.name}}}) //quoratevet:ignore it changes only the world outside
	})
	timeout := flow.After(f.r, o.name+" timeout", patience)
	if _, err := flow.First(f.r, o.name+" first", work, timeout); err != nil {
		return err
	}
	timeout.Cancel()
	return f.learn(work.Await())
}

func noteWaitForCode(w *world, stmts []engine.Statement) {
	for _, s := range stmts {
		for _, arg := range s.Args {
			if text, _ := arg.Text(); strings.Contains(text, "waits for other code") {
				w.meet(metWaitForCode)
			}
		}
	}
}

func generateWithRace(seed uint64) *generator {
	g := newGenerator(seed)
	g.insert(operation{kind: race, name: g.name(string(race))})
	return g
}

// only defines a workflow with one code.
func only(v version, workflow []operation, opts ...fleet.Option) func(*process) {
	return func(p *process) { flow.Define(p.fleet, "workflow", p.codeOf(v, workflow), opts...) }
}

// judgeUnchanged compares the disturbed runs of a program with a version to its undisturbed run without one.
func judgeUnchanged(db engine.Engine, seed uint64, tell func(result)) error {
	p := generateWithRace(seed).program
	disturb := func(c course) []disturbance {
		all := disturbances(seed, c)
		for i := range all {
			all[i].defineVersions = only(current, p.workflow, flow.WithVersion(1))
		}
		return all
	}
	hasWaited := false
	err := judgeDisturbances(db, p, disturb, func(r result) {
		hasWaited = hasWaited || slices.Contains(r.met, metWaitForCode)
		tell(r)
	})
	if hasWaited {
		return errors.Join(errors.New("code that has not changed waits for other code"), err)
	}
	return err
}

// edit returns a workflow in which an operation is added, removed or renamed. That is in its last round, since a run may
// get another version for each round.
func (g *generator) edit(workflow []operation) []operation {
	edited, from := slices.Clone(workflow), 0
	for i, o := range edited {
		if o.kind == carryOver {
			from = i + 1
		}
	}
	at, name := from+g.IntN(len(edited)-from+1), g.name("edit")
	needsNoClient := at < len(edited) && slices.Contains([]kind{step, shared, spawn, spawnAs, call, finally, race, widened}, edited[at].kind)
	switch {
	case !needsNoClient || g.oneIn(4):
		return slices.Insert(edited, at, operation{kind: step, name: name, actions: []action{{Verb: write, Name: name}}, undone: g.oneIn(2)})
	case g.oneIn(3):
		return slices.Delete(edited, at, at+1)
	}
	edited[at].name = name
	return edited
}

// judgeRaised deploys many edits as version 1. The run has to do what its version does alone.
func judgeRaised(db engine.Engine, seed uint64, tell func(result)) error {
	g := generateWithRace(seed)
	edited := g.edit(g.edit(g.edit(g.workflow)))
	var lastVersion atomic.Int64
	define := func(p *process) {
		var served fleet.Option
		if p.version == current {
			served = flow.WithVersion(1, 0)
		}
		flow.Define(p.fleet, "workflow", func(r *flow.Run, in progress) (progress, error) {
			lastVersion.Store(int64(r.Version()))
			if p.version == previous || r.Version() == 0 {
				return p.codeOf(previous, g.workflow)(r, in)
			}
			return p.codeOf(current, edited)(r, in)
		}, served)
	}
	return g.judgeRollouts(db, edited, tell, func(asOld, asNew bool) bool {
		if lastVersion.Load() == 0 {
			return asOld
		}
		return asNew
	}, []disturbance{
		{name: "a deployment at once", defineVersions: define, outdated: true},
		{name: "a rolling deployment", defineVersions: define, mixed: true},
		{name: "a rollback", defineVersions: define, flips: true},
	})
}

// judgeForgotten deploys one edit without a version. The run may take either way at that place. An effect on the
// other way would give it a result that neither code has alone.
func judgeForgotten(db engine.Engine, seed uint64, tell func(result)) error {
	g := generateWithRace(seed)
	workflows := map[version][]operation{previous: g.workflow, current: g.edit(g.workflow)}
	define := func(p *process) { only(current, workflows[p.version])(p) }
	return g.judgeRollouts(db, workflows[current], tell, func(asOld, asNew bool) bool { return asOld || asNew }, []disturbance{
		{name: "a deployment at once", defineVersions: define, flips: true, outdated: true},
		{name: "a rolling deployment", defineVersions: define, flips: true, mixed: true},
		{name: "a rollback", defineVersions: define, flips: true},
	})
}

// judgeRollouts adds a deployment and a crash to each rollout, and compares its result to those of each code alone.
func (g *generator) judgeRollouts(db engine.Engine, edited []operation, tell func(result), isRight func(asOld, asNew bool) bool, rollouts []disturbance) error {
	before, err := playRight(db, g.program, disturbance{name: "the old code", defineVersions: only(previous, g.workflow)}, tell)
	if err != nil {
		return err
	}
	after, err := playRight(db, g.program, disturbance{name: "the new code", defineVersions: only(current, edited)}, tell)
	if err != nil {
		return err
	}
	places := slices.DeleteFunc(before.course.visits, func(v visit) bool { return v.Client != runClient })
	for _, d := range rollouts {
		d.atPoints = map[string]mishap{pick(g.Rand, places...).Name: deployment}
		d.atWrites = map[int]mishap{1 + g.IntN(before.course.writes): pick(g.Rand, crash, crashAfter)}
		got, err := playRight(db, g.program, d, tell)
		if err != nil {
			return err
		}
		toOld := diff(before.lines[firstTenant], got.lines[firstTenant])
		toNew := diff(after.lines[firstTenant], got.lines[firstTenant])
		switch {
		case !isRight(len(toOld) == 0, len(toNew) == 0):
			return fmt.Errorf("under %v the result differs from the old code's by %q, and from the new code's by %q\nthe new %v", d, toOld, toNew, program{workflow: edited})
		case len(toNew) > 0:
			tell(result{met: []string{metOldEnd}})
		case len(toOld) > 0:
			tell(result{met: []string{metNewEnd}})
		}
	}
	return nil
}
