//go:build extra

package cli

import (
	"regexp"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
)

func TestShowSuggestsARetryOfJobsThatWorks(t *testing.T) {
	once, slowly := fleet.WithMaxAttempts(1), fleet.WithRetryPause(time.Hour)
	inShop(t, func(s *shop) {
		s.down.Store(true)
		s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "scheduled", s.charge)
			fleet.Job(f, "parked", s.charge, once)
			fleet.Job(f, "retrying", s.charge, slowly)
			fleet.Job(f, "failed", s.charge, once, fleet.WithoutParking())
			for name, opts := range map[string][]fleet.Option{"parked-run": {once, fleet.WithHalt()}, "retrying-run": {slowly}, "failed-run": {once}} {
				flow.Define(f, name, func(r *flow.Run, _ string) (string, error) { return flow.Do(r, "charge", s.charge, opts...) })
			}
		})
		send := func(name string, opts ...fleet.SendOption) {
			_, err := fleet.NewMethod[string, string](s.fleet, name, fleet.Start).Send(s.Context(), name, "x", opts...).Await(s.Context())
			s.must(err)
		}
		failing := []string{"parked", "retrying", "failed", "parked-run", "retrying-run", "failed-run"}
		for _, name := range failing {
			send(name)
		}
		send("scheduled", fleet.At(time.Now().Add(time.Hour)))
		time.Sleep(3 * time.Second)

		s.down.Store(false)
		for _, id := range append(failing, "scheduled") {
			shown := s.cli("show "+id, "→ .*quorate jobs ", "!quorate mend", "!after a mend")
			if command := regexp.MustCompile(`jobs -state .* -retry`).FindString(shown); command != "" {
				s.cli(command, ": 1 job")
			}
		}
		s.has(len(failing)+1, store.StatusDone)
	})
}
