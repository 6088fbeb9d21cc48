package coordination

import (
	"testing"
	"time"
)

// A process whose clock is ahead would otherwise remove the leases of all others.
func TestAProcessWithItsOwnClockSweepsNoLeases(t *testing.T) {
	bubble(t, func(f *fixture) {
		p := f.providerOn(several{f.tap})
		if got, err := p.AcquireLease(f.ctx, "job", "holder", time.Minute); !got || err != nil {
			f.Fatal(got, err)
		}
		after(3 * time.Hour)
		if n := f.count("quorate_locks"); n != 1 {
			f.Errorf("%d rows, want the lease", n)
		}
	})
}

func TestALaterDeadlineCountsOnlyWhereAllShareItsClock(t *testing.T) {
	bubble(t, func(f *fixture) {
		const beyond = 1
		if !f.p.isProlonged(beyond) {
			f.Error("a deadline by the database's clock does not count")
		}
		if f.providerOn(several{f.tap}).isProlonged(beyond) {
			f.Error("a deadline counts although the process's clock was set back")
		}
	})
}
