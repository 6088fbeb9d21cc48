//go:build extra

package cli

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

func TestRestartNamesADescendantThatItCannotSearch(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			rounds := flow.Define(f, "rounds", func(r *flow.Run, isLast bool) (bool, error) {
				if !isLast {
					return false, r.ContinueAsNew(true)
				}
				return true, nil
			})
			flow.Define(f, "trip", func(r *flow.Run, _ struct{}) (bool, error) {
				r.Undo("rounds", func(context.Context, string) error { return nil })
				_, _ = flow.SpawnAs(r, "rounds", rounds, "child", false).Await()
				return false, errors.New("sold out")
			})
		})
		_, err := s.fleet.Send(s.Context(), "trip", "x", fleet.Start, nil).Await(s.Context())
		s.must(err)
		time.Sleep(5 * time.Second)
		s.cli("restart x", "a restart cannot find the workflows.*descendant=child")
	})
}
