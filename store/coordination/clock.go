package coordination

import (
	"math/rand/v2"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// One rule holds for everything that ends: it is live while now < deadline. Deadlines in
// the database are microseconds by the clock of [Provider.now]. A holder itself counts
// on the monotonic clock of its process from the moment before its request was sent,
// so it is always the first to know.
//
// No clock is trusted further than it must be:
//
//   - A lease ends at its deadline, or when its row has not changed for a whole lease
//     on the monotonic clock of a contender. So a holder that crashed while its clock
//     was an hour ahead blocks the others for one lease, not for an hour.
//   - A renewal counts only if its own deadline is in the row. So a holder whose clock
//     was set back, where clocks are not shared, knows that it no longer prolongs.
//   - Moments that have passed (the last tick of a schedule, the writing of a cached
//     value) and lie more than maxSkew ahead were written by a wrong clock, and do not
//     count. For ticks where clocks are not shared, see claimWatch.

// maxSkew is how far two clocks may differ before one of them is taken to be wrong.
const maxSkew = time.Minute

// now returns a parameter that stands for the present plus offset, in microseconds
// by the database's clock. All of them in one request mean the same instant.
func (p *Provider) now(offset time.Duration) engine.Value {
	if p.clock != nil {
		return engine.Int(p.clock() + micros(offset))
	}
	return engine.Now(offset)
}

// judge returns the instant at which a request judges leases. Without a shared
// clock it is 0, so that no lease looks expired.
func (p *Provider) expiryCutoff() engine.Value {
	if p.noSharedClock {
		return engine.Int(0)
	}
	return p.now(0)
}

// prolonged reports whether a renewal has prolonged a lease whose deadline in the row
// is later than the renewal asked for. Where all processes share a clock it has: the
// deadline holds for all. Otherwise this process's clock was set back.
func (p *Provider) isProlonged(beyond int64) bool {
	return beyond <= 0 || p.noSharedClock || !p.traits.OwnClock
}

// micros returns d in microseconds, rounded up: what is promised for d never ends
// before it.
func micros(d time.Duration) int64 {
	us := int64(d / time.Microsecond)
	if d%time.Microsecond > 0 {
		us++
	}
	return us
}

// jittered returns d, changed at random by at most the share j of it.
func jittered(d time.Duration, j float64) time.Duration {
	return d + time.Duration((rand.Float64()*2-1)*j*float64(d))
}

// revision identifies one state of a lease's row. The version alone would not: after the database has been restored
// from a backup, another holder can reach a version that a contender remembers.
type revision struct {
	holder  string
	version int64
}

// never is a revision that no row has.
var noRevision = revision{version: -1}

// watched is a revision of a row, and since when it was seen on the monotonic clock.
type watched struct {
	revision
	since time.Time
}

// idle notes the revision that a read has shown, and returns how long the row has been
// seen without a change. That is less than the time since it was written.
func (w *watched) unchangedFor(holder string, version int64) time.Duration {
	if read := (revision{holder, version}); w.since.IsZero() || w.revision != read {
		*w = watched{read, time.Now()}
	}
	return time.Since(w.since)
}
