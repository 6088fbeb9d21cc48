package coordination

import (
	"math/rand/v2"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// Everything that expires is live while now < deadline. Deadlines in the database are microseconds by the clock of
// [Provider.now]. A holder measures its own lease on its monotonic clock, starting before it sends the request, so it
// is always the first to see the lease expire.
//
// Three rules limit the harm that a wrong clock can do:
//
//   - A lease ends at its deadline, or when a contender has seen its row unchanged for a whole lease on the contender's
//     monotonic clock. A holder that crashed while its clock was an hour ahead thus blocks others for one lease, and
//     not for an hour.
//   - If processes may use different clocks, a renewal counts only if the row has the deadline that the renewal asked
//     for. A holder whose clock was set back thus notices that its renewals no longer extend the lease.
//   - A stored time that should be in the past is ignored if it is more than maxSkew ahead, because a wrong clock wrote
//     it. Examples are the last tick of a schedule, and the time at which a cached value was written. For ticks under
//     different clocks, see claimWatch.

// maxSkew is how far two clocks may differ before one of them is considered wrong.
const maxSkew = time.Minute

// now returns a parameter for the current time plus offset, in microseconds by the database's clock. All such
// parameters in one request are based on the same instant.
func (p *Provider) now(offset time.Duration) engine.Value {
	if p.clock != nil {
		return engine.Int(p.clock() + micros(offset))
	}
	return engine.Now(offset)
}

// expiryCutoff returns the parameter with which a statement compares deadlines to find expired leases. That is normally
// the current time. Without a shared clock it is 0, so that no lease expires by its deadline.
func (p *Provider) expiryCutoff() engine.Value {
	if p.noSharedClock {
		return engine.Int(0)
	}
	return p.now(0)
}

// isProlonged reports whether a successful renewal counts. beyond is how many microseconds the row's deadline is later
// than the renewal asked for. A later deadline is harmless if all processes use one clock, or if none trusts deadlines.
// Otherwise it means that this process's clock was set back, and the renewal does not count.
func (p *Provider) isProlonged(beyond int64) bool {
	return beyond <= 0 || p.noSharedClock || !p.traits.OwnClock
}

// micros returns d in microseconds. It rounds up, so that a lease of length d never ends early.
func micros(d time.Duration) int64 {
	us := int64(d / time.Microsecond)
	if d%time.Microsecond > 0 {
		us++
	}
	return us
}

// jittered returns d, increased or decreased at random by at most the fraction j.
func jittered(d time.Duration, j float64) time.Duration {
	return d + time.Duration((rand.Float64()*2-1)*j*float64(d))
}

// revision identifies one state of a lease's row. The version alone would not: after the database has been restored
// from a backup, another holder can reach a version that a contender remembers.
type revision struct {
	holder  string
	version int64
}

// noRevision matches no row.
var noRevision = revision{version: -1}

// watched is the latest revision that was read from a row, and the time on the monotonic clock when it was first seen.
type watched struct {
	revision
	since time.Time
}

// unchangedFor records the revision that a read has returned, and returns how long the row has been seen at that
// revision. The result is always less than the time since the row was written.
func (w *watched) unchangedFor(holder string, version int64) time.Duration {
	if read := (revision{holder, version}); w.since.IsZero() || w.revision != read {
		*w = watched{read, time.Now()}
	}
	return time.Since(w.since)
}
