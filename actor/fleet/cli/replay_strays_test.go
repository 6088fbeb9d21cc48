//go:build extra

package cli

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

func TestAReplayByFiltersLeavesOutStrays(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			cart := fleet.Define[struct{}](f, "cart", fleet.WithCreatedBy("add"))
			fleet.On(cart, "add", func(context.Context, *fleet.Step[struct{}], struct{}) error { return nil })
			fleet.On(cart, "checkout", func(_ context.Context, step *fleet.Step[struct{}], _ struct{}) error {
				step.Finish("paid")
				return nil
			})
		})
		for _, kind := range []string{"checkout", "add"} {
			_, err := s.fleet.Send(s.Context(), "cart", "c", kind, nil).Await(s.Context())
			s.must(err)
			time.Sleep(5 * time.Second)
		}
		s.cli("replay -all -yes", "Left out.*1 event.*by its number")
		s.cli("replay -execution c -yes", "Left out.*1 event.*by its number")
		parked, err := s.fleet.Parked(s.Context(), 0, 0)
		if err != nil || len(parked) != 1 {
			s.Fatalf("parked are %v, %v; want the stray", parked, err)
		}
		s.cli(fmt.Sprint("replay ", parked[0].Seq), "To be handled again: 1 event")
		time.Sleep(5 * time.Second)
		s.cli("show c", "paid")
	})
}
