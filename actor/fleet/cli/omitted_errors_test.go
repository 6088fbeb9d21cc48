//go:build extra

package cli

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

func TestOmittedErrorsAreMarked(t *testing.T) {
	for failures, want := range map[int]string{
		5: "!not kept",
		6: "not kept: at least 1 other error",
		9: "not kept: at least 4 other errors",
	} {
		inShop(t, func(s *shop) {
			attempt := 0
			s.deploy(func(f *fleet.Fleet) {
				fleet.Job(f, "mail", func(context.Context, struct{}) (int, error) {
					attempt++
					if attempt > failures {
						return 0, nil
					}
					return 0, fmt.Errorf("error %d", attempt)
				}, fleet.WithMaxAttempts(9), fleet.WithRetryPause(time.Millisecond))
			})
			s.start("mail", "m", 1)
			last := fmt.Sprint("error ", failures)
			s.cli("show m0", "error 1", last, want)
			s.browse("?id=m0", "error 1", last, want)
		})
	}
}
