//go:build extra

package cli

import (
	"context"
	"errors"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// withParkedMail has two jobs that have parked with a label, and succeed from now on.
func withParkedMail(t *testing.T, test func(s *shop, stop func())) {
	inShop(t, func(s *shop) {
		s.down.Store(true)
		stop := s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "mail", func(ctx context.Context, _ struct{}) (int, error) {
				if err := fleet.Label(ctx, "customer", "ann"); err != nil || !s.down.Load() {
					return 0, err
				}
				return 0, fleet.Permanent(errors.New("no route"))
			})
		})
		s.start("mail", "m/", 2)
		s.down.Store(false)
		test(s, stop)
	})
}

func TestThePrintedUndoCoversTheCancelledJobs(t *testing.T) {
	withParkedMail(t, func(s *shop, stop func()) {
		undo := regexp.MustCompile(`back: quorate (.*)`).FindStringSubmatch(s.cli("jobs -label customer=ann -cancel", "Cancelled: 2 jobs"))[1]
		s.cli("enqueue mail -at 1h")
		s.cli("jobs -state scheduled -cancel", "Cancelled: 1 job")
		s.cli(undo, "Enqueued again: 2 jobs")
		stop()
		time.Sleep(25 * time.Hour)
		s.cli(undo, "undo.* last 24 hours", "!Enqueued")
	})
}

func TestACommandCountsWhatItHasChanged(t *testing.T) {
	for command, result := range map[string]string{
		"replay -all":               ": 0 events",
		"discard -all":              ": 0 events",
		"jobs -state parked -retry": "no such job",
	} {
		t.Run(command, func(t *testing.T) {
			withParkedMail(t, func(s *shop, _ func()) {
				s.cliReading(lateYes(func() {
					s.cli(command)
					time.Sleep(3 * time.Second)
				}), command, result, "changed since you were asked: 2")
				if audit := s.cli("audit"); strings.Count(audit, "2 changed") != 1 {
					t.Errorf("the audit log does not count them once:\n%s", audit)
				}
			})
		})
	}
}
