package flow_test

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// showsItsSteps returns a workflow that shows the name of each step before it takes that step. A step takes a minute.
func showsItsSteps(steps ...string) func(*flow.Run, string) (string, error) {
	return func(r *flow.Run, _ string) (string, error) {
		for _, name := range steps {
			r.Show(name)
			_, err := flow.Do(r, name, func(ctx context.Context, _ string) (int, error) {
				select {
				case <-time.After(time.Minute):
					return 0, nil
				case <-ctx.Done():
					return 0, ctx.Err()
				}
			})
			if err != nil {
				return "", err
			}
		}
		return "", nil
	}
}

func TestADeploymentDoesNotTakeTheStatusBack(t *testing.T) {
	testkit.Slow(t)
	for name, c := range map[string]struct {
		steps []string
		want  []string // in the middle of each minute
	}{
		"steps are added above":       {[]string{"check", "recheck", "pay", "ship", "mail"}, []string{"ship", "ship", "ship", "mail"}},
		"the current step is removed": {[]string{"pay", "send", "mail"}, []string{"send", "mail"}},
	} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				_, w, stop := deployLenient(t, eng, showsItsSteps("pay", "ship", "mail"))
				startRun(t, w, "x", "")
				time.Sleep(70 * time.Second)
				stop()
				_, w, _ = deployLenient(t, eng, showsItsSteps(c.steps...))
				time.Sleep(30 * time.Second)
				for _, status := range c.want {
					want(t, "the status", shown(t, w, "x"), status)
					time.Sleep(time.Minute)
				}
			})
		})
	}
}
