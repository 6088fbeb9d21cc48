//go:build extra

package model

import (
	"errors"
	"sync/atomic"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
)

// directCommits counts the requests with a commit of a direct call.
var directCommits atomic.Int64

// TestDirectSeeds plays the scripts for handlers with WithDirectCalls, which must change nothing that the model knows.
func TestDirectSeeds(t *testing.T) {
	testkit.Slow(t)
	onDatabase(t, func(t *testing.T, db *database) {
		before := directCommits.Load()
		for seed := *from; seed < *from+*seeds/4 && !t.Failed(); seed++ {
			s := generate(seed)
			if s.shape != handlers {
				continue
			}
			s = s.directly()
			if err := db.play(s, func(step, string) {}); err != nil && !errors.Is(err, errTooSlow) {
				s, err = db.shrink(s, err)
				t.Errorf("seed %d: %v\n%v", seed, err, s)
			}
		}
		n := directCommits.Load() - before
		if t.Logf("%d direct commits", n); n == 0 && *seeds >= fewSeeds {
			t.Error("no call was direct")
		}
	})
}

// directly returns the script with calls in the worker's process for its sends, and a plain call before each step that is
// about an execution, whose state is then cached. No handler is slow or emits: such a run is thrown away, and would show.
func (s script) directly() script {
	s.direct, s.remote, s.emits = true, false, false
	var steps []step
	for i, st := range s.steps {
		if st.slow = false; st.verb == send {
			st.verb = call
		} else if st.verb == stall {
			st.verb = restart
		}
		if st.id != "" && !isChild(st.id) {
			steps = append(steps, step{verb: call, id: st.id, n: derived/2 + i})
		}
		steps = append(steps, st)
	}
	s.steps = steps
	return s
}
