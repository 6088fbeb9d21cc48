//go:build extra && !compared

package metamorphic

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// Here the programs read the clock and log a line after each operation, and then branch on the time.

const (
	metReplayedTime = "a replay returns the time that a step has used"
	metNoStep       = "the time leads past the step"
	metReplayedLine = "a replayed line is logged once"
)

func TestClockAndLogger(t *testing.T) {
	testkit.Slow(t)
	judgeEverywhere(t, judgeClock, metReplayedTime, metNoStep, metReplayedLine, cancelledLine, string(failsHard), string(crash), string(deployment))
}

func judgeClock(db engine.Engine, seed uint64, tell func(result)) error {
	p := generateWithRace(seed).program
	plain, err := playTimed(db, p, disturbance{name: "no disturbance"}, tell)
	if err != nil {
		return err
	}
	for _, d := range disturbances(seed, plain.course) {
		if _, err := playTimed(db, p, d, tell); err != nil {
			return err
		}
	}
	return nil
}

func playTimed(db engine.Engine, p program, d disturbance, tell func(result)) (result, error) {
	var log testkit.Buffer
	k := &timekeeper{visits: make(map[string]int), used: make(map[string]time.Time)}
	d.logsTo, d.defineVersions = slog.NewTextHandler(&log, nil), k.define
	r, err := playRight(db, p, d, tell)
	mayRepeat := slices.ContainsFunc(r.happened, func(m mishap) bool { return m == crash || m == crashAfter || m == failsHard })
	k.mu.Lock()
	defer k.mu.Unlock()
	for place, visits := range k.visits {
		lines := strings.Count(log.String(), fmt.Sprintf("msg=%q", place))
		if lines == 0 || lines > 1 && !mayRepeat {
			err = errors.Join(err, fmt.Errorf("%q is logged %d times under %v", place, lines, d))
		}
		if visits > lines {
			tell(result{met: []string{metReplayedLine}})
		}
	}
	return r, err
}

// A timekeeper watches all calls of the function in one play. Its maps are by the place in a run.
type timekeeper struct {
	mu     sync.Mutex
	visits map[string]int
	used   map[string]time.Time // by a step
}

func (k *timekeeper) define(p *process) {
	flow.Define(p.fleet, "workflow", func(r *flow.Run, in progress) (progress, error) {
		f := &function{process: p, version: current, workflow: p.workflow, r: r, tenant: path.Dir(r.ID()), progress: in}
		last := r.Now()
		f.after = func(o operation, err error) error {
			place := fmt.Sprint(r.ID(), " after ", o.name, ", failed: ", err != nil)
			now := r.Now()
			r.Logger().Info(place)
			k.visit(p, place, now) //quoratevet:ignore it only watches
			if now.Before(last) {
				p.check(fmt.Errorf("%s: the clock goes back from %v to %v", place, last, now))
			}
			last = now
			if err != nil || now.UnixMilli()%7 < 2 {
				p.meet(metNoStep)
				return err
			}
			// The time is in the name, so a replay with another time would not fit the journal.
			_, err = flow.Do(r, fmt.Sprint(o.name, " at ", now.UnixMicro()), k.step(place, now))
			return err
		}
		return f.run()
	}, flow.WithVersion(1))
}

func (k *timekeeper) step(place string, now time.Time) func(context.Context, string) (bool, error) {
	return func(context.Context, string) (bool, error) {
		k.mu.Lock()
		defer k.mu.Unlock()
		k.used[place] = now
		return true, nil
	}
}

func (k *timekeeper) visit(p *process, place string, now time.Time) {
	if p.link.isDown() {
		return
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	k.visits[place]++
	used, found := k.used[place]
	switch {
	case !found:
	case used.Equal(now):
		p.meet(metReplayedTime)
	default:
		p.check(fmt.Errorf("%s: a step has used %v, but a replay returns %v", place, used, now))
	}
}
