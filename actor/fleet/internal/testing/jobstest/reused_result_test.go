//go:build extra

package jobstest

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

// defineEcho defines a workflow that returns its input after ten seconds.
func defineEcho(f *fleet.Fleet, opts ...fleet.Option) *fleet.Method[string, string] {
	return flow.Define(f, "echo", func(r *flow.Run, in string) (string, error) { return in, flow.Sleep(r, "rest", 10*time.Second) }, opts...)
}

func wantEcho(t *testing.T, echo *fleet.Method[string, string], want string) {
	t.Helper()
	if got, err := flow.Result(t.Context(), echo, "id"); got != want || err != nil {
		t.Errorf("the result is %q, want %q: %v", got, want, err)
	}
}

func TestResultWaitsForTheNextRunAfterReuseIsAdded(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		var log harness.Logbook
		before, after := harness.Open(t, eng), harness.Open(t, eng, log.Option())
		echo := defineEcho(before)
		stop := harness.Run(t, before)
		harness.Send(t, t.Context(), echo, "id", "old")
		wantEcho(t, echo, "old")
		stop()

		echo = defineEcho(after, fleet.WithReuse())
		harness.Run(t, after)
		harness.Send(t, t.Context(), echo, "id", "new", fleet.At(time.Now().Add(time.Second)))
		wantEcho(t, echo, "new")
		if lines := log.Lines("a later run"); len(lines) > 0 {
			t.Errorf("there is a needless warning: %q", lines)
		}
	})
}

func TestWarningsWhenALaterRunTakesTheID(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		var log harness.Logbook
		f := harness.Open(t, eng, log.Option())
		echo := defineEcho(f, fleet.WithReuse())
		harness.Run(t, f)
		harness.Send(t, t.Context(), echo, "id", "first")
		harness.Send(t, t.Context(), echo, "id", "second", fleet.At(time.Now().Add(20*time.Second)))
		_, err := f.Send(t.Context(), "echo", "id", "fleet:cancel", nil, fleet.At(time.Now().Add(time.Hour))).Await(t.Context())
		harness.Must(t, err)
		wantEcho(t, echo, "second")
		for _, warning := range []string{"a later run has taken the id", "sent during an earlier run"} {
			if len(log.Lines(warning)) != 1 {
				t.Errorf("the log lacks %q", warning)
			}
		}
	})
}
