package flow_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// editedScript returns two versions of a [script]. They differ by edits that the docs call safe, and by one
// under a marker: the step "old" is replaced by "new". In every fourth pair the marker is moved instead.
func editedScript(random *rand.Rand) (before, after []string) {
	insert := func(words []string, limit int, word string) []string {
		return slices.Insert(words, random.IntN(limit+1), word)
	}
	for _, word := range strings.Fields("a b @c ~d old w w w") {
		before = insert(before, len(before), word)
	}
	after = slices.Clone(before)
	for n := range random.IntN(3) {
		i := random.IntN(len(after))
		switch word := after[i]; {
		case word == "w" || word == "old":
			after = insert(after, len(after), fmt.Sprint("added", n))
		case random.IntN(2) == 0:
			after = slices.Delete(after, i, i+1)
		default:
			after = slices.Delete(after, i, i+1)
			after = insert(after, len(after), word)
		}
	}
	mark := func(words []string) []string {
		i := slices.Index(words, "old")
		return insert(slices.Replace(words, i, i+1, "-old", "+new"), i, "?m")
	}
	if random.IntN(4) == 0 {
		before = mark(before)
	}
	return before, mark(after)
}

// Both versions come and go, beside messages and an operator. In the end the new one stays.
func TestEditedCodeSideBySide(t *testing.T) {
	testkit.Slow(t)
	for seed := range uint64(max(*flowSeeds, testkit.Size(12, 60))) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				var s script
				random := rand.New(rand.NewPCG(seed, 0))
				before, after := editedScript(random)
				f := open(t, eng)
				w := fleet.NewMethod[string, string](f, "w", fleet.Start)
				var stops [2]func()
				toggle := func(i int) {
					if stops[i] != nil {
						stops[i]()
						stops[i] = nil
						return
					}
					process := open(t, eng)
					s.define(process, func() string { return strings.Join([][]string{before, after}[i], " ") })
					stops[i] = run(t, process)
				}
				toggle(random.IntN(2))
				startRun(t, w, "x", "")
				time.Sleep(3 * time.Second)
				notes := 0
				for range 8 {
					switch action := random.IntN(6); {
					case action < 4:
						toggle(action % 2)
					case action == 4 && notes < 2:
						notes++
						sendNote(t, w, "x", "")
					default:
						must(t, f.Suspend(t.Context(), "x"))
						must(t, f.Resume(t.Context(), "x"))
					}
					time.Sleep(2 * time.Second)
				}
				if stops[0] != nil {
					toggle(0)
				}
				if stops[1] == nil {
					toggle(1)
				}
				for ; notes < 3; notes++ {
					sendNote(t, w, "x", "")
				}
				for i := 0; i < 60 && standing(t, f) != "done"; i++ {
					time.Sleep(time.Second)
				}
				times := make(map[string]int)
				for _, effect := range s.effects {
					times[effect]++
				}
				state := standing(t, f)
				ok := len(times) == len(s.effects) && times["old"]+times["new"] < 2
				if state == "done" {
					ok = ok && times["old"]+times["new"] == 1
					for _, word := range after {
						ok = ok && (strings.ContainsAny(word, "w~?+-") || times[strings.TrimPrefix(word, "@")] == 1)
					}
				} else {
					// A marker whose next step was removed or moved can look like old code, so such a run waits instead.
					stopped := strings.HasPrefix(state, "parked: ") || strings.Contains(state, "directly before that marker")
					ok = ok && stopped && strings.Contains(state, `"`)
					t.Log(state)
				}
				if !ok {
					t.Errorf("%s, then %s: effects %s, %s", before, after, s.effects, state)
				}
			})
		})
	}
}
