//go:build extra && !compared

package metamorphic

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// Nobody mends a run that an outage has failed, so it has to go on, and to compensate nothing. Nor is a run mended that an
// outage has parked at a step, since the step has to keep retrying.
func TestOutageChangesNoResult(t *testing.T) {
	testkit.Slow(t)
	judgeEverywhere(t, judgeOutages, string(outage))
}

func judgeOutages(db engine.Engine, seed uint64, tell func(result)) error {
	g := newGenerator(seed)
	// Some features choose their attempts, and steps that halt would be parked in any case.
	g.workflow = slices.DeleteFunc(g.workflow, func(o operation) bool { return features[o.kind].add != nil })
	g.halts = false
	r := rand.New(rand.NewPCG(seed, 3))
	quick := fleet.WithBackoff(func(int, error) time.Duration { return time.Millisecond })
	return judgeDisturbances(db, g.program, func(c course) (all []disturbance) {
		ofRun := slices.DeleteFunc(slices.Clone(c.visits), func(v visit) bool { return v.Client != runClient })
		for _, places := range [][]visit{ofRun, ofRun, c.visits} {
			if len(places) > 0 {
				atPoints := map[string]mishap{pick(r, places...).Name: outage}
				all = append(all, disturbance{name: "an outage", atPoints: atPoints, backoff: quick, hasty: r.IntN(2) == 0, workers: workersOf(seed)})
			}
		}
		return all
	}, tell)
}
