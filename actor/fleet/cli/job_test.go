//go:build extra

package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func explode(context.Context, string) (int, error) { panic("boom") }

func TestAPanicsStackIsShownHoweverTheJobHasEnded(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			once := fleet.WithMaxAttempts(1)
			accept := func(context.Context, string, fleet.Failure) error { return nil }
			decline := func(_ context.Context, _ string, failure fleet.Failure) error { return failure }
			fleet.Job(f, "parked", explode, once)
			fleet.Job(f, "failed", explode, once, fleet.WithoutParking())
			fleet.Job(f, "cancelled", explode, fleet.WithRetryPause(time.Hour))
			fleet.OnJobFailure(fleet.Job(f, "handled", explode, once), accept)
			fleet.OnJobFailure(fleet.Job(f, "declined", explode, once), decline)
			fleet.OnJobFailure(fleet.Job(f, "declined-failed", explode, once, fleet.WithoutParking()), decline)
		})
		names := []string{"parked", "failed", "cancelled", "handled", "declined", "declined-failed"}
		for _, name := range names {
			s.cli(fmt.Sprintf(`send %s %[1]s start "x"`, name), "Sent")
		}
		time.Sleep(5 * time.Second)
		s.cli("cancel cancelled")
		time.Sleep(5 * time.Second)
		for _, id := range names {
			s.cli("show "+id, "boom", `cli\.explode`)
			s.browse("?id="+id, "boom", `cli\.explode`)
		}
	})
}

func TestTheFirstErrorOutlastsRepeatedOnes(t *testing.T) {
	testkit.Slow(t)
	inShop(t, func(s *shop) {
		var attempts atomic.Int32
		s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "mail", func(context.Context, string) (int, error) {
				padding := strings.Repeat(" and so on", 60)
				switch n := attempts.Add(1); n {
				case 1:
					return 0, errors.New("the cause" + padding)
				case 7:
					return 0, errors.New("an oddity" + padding)
				default:
					return 0, fmt.Errorf("request %d was refused%s", n, padding)
				}
			}, fleet.WithMaxAttempts(12), fleet.WithRetryPause(time.Millisecond))
		})
		s.mail("ann", "x")
		for _, last := range []string{"request 12 ", "request 24 "} {
			time.Sleep(time.Minute)
			s.cli("show ann", "the cause", "an oddity", last)
			s.browse("?id=ann", "the cause", "an oddity", last)
			s.cli("retry ann", "To be retried")
		}
	})
}
