package flow_test

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store/engine"
)

func TestIgnoredInputIsLogged(t *testing.T) {
	for _, stage := range []string{"waits", "has continued", "has ended"} {
		t.Run(stage, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				var log service
				f := open(t, eng, log.logTo())
				w := flow.Define(f, "w", func(r *flow.Run, in string) (string, error) {
					switch in {
					case "has continued":
						return "", r.ContinueAsNew("waits")
					case "has ended":
						return in, nil
					}
					return flow.Expect(r, note).Await()
				})
				run(t, f)
				logsAfter := func(input string) bool {
					heard(t, w.Call(t.Context(), "x", input), time.Second)
					return log.hasLogged("its input is ignored")
				}
				want(t, "the start", logsAfter(stage), false)
				want(t, "a repetition", logsAfter(stage), false)
				want(t, "another input", logsAfter("other"), true)
			})
		})
	}
}
