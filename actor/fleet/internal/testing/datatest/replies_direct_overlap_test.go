//go:build extra

package datatest

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func TestDirectCallDoesNotRunBesideItsRepetition(t *testing.T) {
	testkit.SlowConcurrent(t)
	for name, c := range map[string]struct {
		timeout time.Duration
		joins   bool
	}{
		"within its timeout":    {timeout: time.Minute},
		"beyond its timeout":    {timeout: 3 * time.Second},
		"another process joins": {timeout: time.Minute, joins: true},
	} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				var order harness.Lines
				k := openDesk(t, eng, fleet.WithTimeout(c.timeout))
				id := k.warm()
				repeat := func(context.Context, *tallyStep) error {
					order.Addf("the repetition runs")
					return nil
				}
				k.during(func(context.Context, *tallyStep) error {
					k.during(repeat)
					time.Sleep(10 * time.Second)
					order.Addf("the first run returns")
					return nil
				})
				call := k.call(id, 1)
				if c.joins {
					openDesk(t, eng).during(repeat)
				}
				harness.WantReply(t, call, []int{1})
				time.Sleep(10 * time.Second)
				order.Take(t, "the first run returns", "the repetition runs")
			})
		})
	}
}
