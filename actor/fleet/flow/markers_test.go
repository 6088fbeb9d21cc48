package flow_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// takeTurns lets the first version of a [script] start a run, and gives each later one a message for it. It returns
// the effects, and how the run stands in the end.
func takeTurns(t *testing.T, eng engine.Engine, versions ...string) (effects []string, state string) {
	var s script
	for i, words := range versions {
		f := open(t, eng)
		w := s.define(f, func() string { return words })
		if i == 0 {
			startRun(t, w, "x", "")
		} else {
			sendNote(t, w, "x", "")
		}
		stop := run(t, f)
		time.Sleep(4 * time.Second)
		state = standing(t, f)
		stop()
	}
	return s.effects, state
}

func TestMarkerBesideOtherEdits(t *testing.T) {
	testkit.LongOnly(t)
	for name, c := range map[string]struct{ versions, effects, state string }{
		"old code begins with its branch":     {"b ?m -card +invoice w | card w", "b invoice", "left"},
		"old code has only its branch":        {"b ?m -card +invoice +w | card", "b invoice", "left"},
		"old code has a step more":            {"b ?m -card +invoice +w | c card", "b invoice", "left"},
		"old code lacks a step below it":      {"b ?m c -card +invoice +w | card", "b c invoice", "left"},
		"old code lacks the step after it":    {"b ?m +screen +w d ship | ship", "b screen", "left"},
		"old code ends above it":              {"a b ?m +invoice +w | a", "a b invoice", "left"},
		"the marker comes first":              {"?m -card +invoice w | card", "invoice", "left"},
		"a step is added before it":           {"a b ?m -card +invoice w | a card w", "a b invoice", "left"},
		"a step is added, and no wait shared": {"a b ?m -card +invoice +w | a card", "a b invoice", "left"},
		"the step before it has moved":        {"a b ?m -card +invoice w | a card b w", "a b invoice", "left"},
		"the new branch is empty":             {"a b ?m -card c w | a card c w", "a b c", "left"},
		"the old branch is empty":             {"a b ?m +invoice +w | a", "a b invoice", "left"},
		"old code would only wait":            {"?m +invoice %nap=hour | %nap=hour", "invoice", "left"},
		"deleted after a step was added":      {"a card w w | a b ?m -card +invoice w w | a b invoice w w", "a card b", "left"},
		"deleted after a step has moved":      {"card a w w | a ?m -card +invoice w w | a invoice w w", "card a", "left"},
		"kept between an added and a removed": {"?m a w | b ?m w", "a b", "done"},
		"deleted with the step before it":     {"a ?m -card +invoice w b | invoice w b", "a invoice b", "done"},
	} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				effects, state := takeTurns(t, eng, strings.Split(c.versions, "|")...)
				if got := strings.Join(effects, " "); got != c.effects || !strings.HasPrefix(state, c.state) {
					t.Errorf("effects %q, %s; want %q, %s", got, state, c.effects, c.state)
				}
			})
		})
	}
}

// A dry run has to invent the result of the added step, and so may not come to the marker.
func TestAddedStepDecidesTheWayToAMarker(t *testing.T) {
	testkit.Slow(t)
	for _, c := range []struct {
		name                string
		verdict, needed     string
		above               string // what stands above the added step, or beside it
		afterAnotherRun     bool
		wantResult, effects string
	}{
		{"any result passes", "fine", "", "", false, "invoice", "a invoice"},
		{"the run is turned away", "", "", "", false, "refused", "a invoice"},
		{"one result passes", "fine", "fine", "", false, "invoice", "a invoice"},
		{"one result would pass", "bad", "fine", "", false, "refused", "a invoice"},
		{"one result passes, below a Finally", "fine", "fine", "finally", false, "invoice", "a invoice"},
		{"one result passes, below a step", "fine", "fine", "step", false, "invoice", "first a invoice"},
		{"one result passes, and all end alike", "fine", "fine", "end", false, "invoice", "a invoice"},
		{"one result passes, and any other waits too", "fine", "fine", "wait", true, "invoice", "a invoice a invoice"},
	} {
		t.Run(c.name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				var s service
				var attempts atomic.Int32
				screen := func(context.Context, string) (string, error) {
					if attempts.Add(1) == 1 { // so that the run is replayed while it stands here
						return "", fleet.Again(time.Second)
					}
					return c.verdict, nil
				}
				version := func(screens bool) func(*flow.Run, string) (string, error) {
					return func(r *flow.Run, _ string) (string, error) {
						end := func(result string, err error) (string, error) {
							if c.above == "end" {
								_ = flow.Sleep(r, "end", time.Millisecond)
							}
							return result, err
						}
						switch c.above {
						case "finally":
							r.Finally("unlock", func(context.Context, string) error { return nil })
						case "step":
							_, _ = flow.Do(r, "first", s.do)
						}
						if screens {
							verdict, _ := flow.Do(r, "screen", screen)
							if verdict == "" || c.needed != "" && verdict != c.needed {
								if c.above == "wait" { // as the old branch does after its step
									_, _ = flow.Expect(r, note).Await()
								}
								return end("refused", nil)
							}
						}
						_, _ = flow.Do(r, "a", s.do)
						paid, _ := flow.Do(r, map[bool]string{false: "card", true: "invoice"}[r.Changed("invoices")], s.do)
						_, err := flow.Expect(r, note).Await()
						return end(paid, err)
					}
				}
				f, w, stop := deployLenient(t, eng, version(false))
				startRun(t, w, "x", "")
				until(t, "the wait", func() bool { return journalOfRun(t, f, "x")["note"] != nil })
				stop()
				if !c.afterAnotherRun {
					wantFinding(t, flow.Define(open(t, eng), "w", version(true)), "")
				}
				deployLenient(t, eng, version(true))
				sendNote(t, w, "x", "")
				if c.afterAnotherRun {
					time.Sleep(5 * time.Second) // the run is left to another program meanwhile
					startRun(t, w, "y", "")
				}
				wantResult(t, w, "x", c.wantResult)
				s.want(t, c.effects)
			})
		})
	}
}

// Two versions differ by safe edits anywhere, and by a marker anywhere above its branch. Either may get each event.
func TestMarkerInAnyPosition(t *testing.T) {
	testkit.Slow(t)
	for seed := range uint64(max(*flowSeeds, testkit.Size(10, 100))) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				random := rand.New(rand.NewPCG(seed, 1))
				before, after := versionsAroundAMarker(random)
				var versions []string
				for range 4 {
					versions = append(versions, []string{before, after}[random.IntN(2)])
				}
				effects, state := takeTurns(t, eng, append(versions, after)...)
				f := open(t, eng)
				var last script
				last.define(f, func() string { return after })
				run(t, f)
				for i := 0; i < 120 && state != "done"; i++ {
					time.Sleep(time.Second)
					state = standing(t, f)
				}
				effects = slices.Sorted(slices.Values(append(effects, last.effects...)))
				oneBranch := slices.Contains(effects, "card") != slices.Contains(effects, "invoice")
				eachOnce := len(slices.Compact(slices.Clone(effects))) == len(effects)
				if !oneBranch || !eachOnce || state != "done" {
					t.Errorf("%q, then %q: effects %s, %s", versions, after, effects, state)
				}
			})
		})
	}
}

// versionsAroundAMarker returns two versions of a [script] with two waits. Steps move only between the same waits,
// since the waits have one name.
func versionsAroundAMarker(random *rand.Rand) (before, after string) {
	var old, edited []string
	branchAt := random.IntN(3)
	for part := range 3 {
		words := []string{fmt.Sprint("a", part), fmt.Sprint("@b", part)}
		if part == branchAt {
			words = slices.Insert(words, random.IntN(3), "card")
		}
		old = append(old, words...)
		random.Shuffle(len(words), func(i, j int) { words[i], words[j] = words[j], words[i] })
		words = slices.DeleteFunc(words, func(word string) bool { return word != "card" && random.IntN(4) == 0 })
		for n := range random.IntN(3) {
			words = slices.Insert(words, random.IntN(len(words)+1), fmt.Sprintf("new%d%d", part, n))
		}
		edited = append(edited, words...)
		if part < 2 {
			old = append(old, "w")
			edited = append(edited, "w")
		}
	}
	branch := slices.Index(edited, "card")
	edited = slices.Replace(edited, branch, branch+1, "-card", "+invoice")
	edited = slices.Insert(edited, random.IntN(branch+1), "?m")
	return strings.Join(old, " "), strings.Join(edited, " ")
}

// Release 0.3 does not note that it has taken a run past a marker without having it.
func TestMarkerThatThePreviousReleaseHasMissed(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		takeTurns(t, eng, "?m w -card +invoice w", "w card w")
		_, err := eng.Exec(t.Context(), []engine.Statement{
			{SQL: `UPDATE executions SET data=replace(replace(data,'"order_from"','"x"'),'"missed"','"y"')`},
			{SQL: `UPDATE quorate_journal SET data=replace(data,'"missed"','"y"')`},
		})
		must(t, err)
		sendNote(t, fleet.NewMethod[string, string](open(t, eng), "w", fleet.Start), "x", "")
		if effects, state := takeTurns(t, eng, "?m w -card +invoice w"); len(effects) > 0 || state != "done" {
			t.Errorf("after the card: %s, %s", effects, state)
		}
	})
}
