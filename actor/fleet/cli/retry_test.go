//go:build extra

package cli

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

func TestRetryNamesTheFailedJobsThatItLeavesOut(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) { mailWithoutInvoices(f) })
		s.cli("retry -all", "!Left out")
		s.mail("ann", "invoice", "invoice")
		s.mail("bob", "invoice")
		s.cli("retry -all", "Left out.* at bob, ann\n", "quorate jobs -state failed -retry")
		s.cli("retry -prefix b", "Left out.* at bob\n", "quorate jobs -state failed -prefix b -retry")
		s.cli("retry -execution ann -error no_address", "Left out.* at ann\n", "-id ann -contains 'no address' -retry")
		s.cli("retry -definition other", "!Left out")
	})
}

func TestRetryDoesNotClaimAScheduledJob(t *testing.T) {
	inShop(t, func(s *shop) {
		s.waiting("mail", 1, time.Hour, "")
		s.waiting("mail", 1, 0, "refused")
		s.cli("retry 1", "!To be handled", "event 1 is not due", `quorate jobs -state scheduled -id \S+ -retry`)
		s.cli("retry 1 2", "To be handled again: 1 event", "event 1 is not due")
	})
}

func TestScheduledJobTellsItsTimeAndHowToRunNow(t *testing.T) {
	inShop(t, func(s *shop) {
		_, err := s.fleet.Send(s.Context(), "mail", "ann", fleet.Start, nil, fleet.At(time.Now().Add(9*time.Hour))).Await(s.Context())
		s.must(err)
		s.cli("jobs", `scheduled +- +in \dh`)
		s.cli("retry ann", "cannot be mended", "quorate jobs -state scheduled -id ann -retry")
		s.cli("jobs -state scheduled -id ann -retry", "To run now: 1 job")
		s.cli("retry ann", "cannot be mended", "!-state scheduled")
	})
}
