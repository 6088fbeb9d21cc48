package feed

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// audit notices that the database was rolled back, by a restore or a failover to an asynchronous
// standby. Sequence numbers are then given out again, and new rows appear where no scan looks.
//
// It checks the highest number, the rows just below the scan's position and, on PostgreSQL, whether the server is
// still the same. While events arrive, it also looks through up to 10,000 older rows a minute for one that was
// missed.
type audit struct {
	server     string
	suspicious bool // until the next audit is done
	probed     time.Time
	took       time.Duration // the last read
	unmarked   int           // rows that scans have read since the last mark
	audited    time.Time     // the rows just below the live scan
	roamed     time.Time     // a page of older rows
	roamAt     int64         // where the next such page begins
	roamTop    int64         // the highest number then: an idle process does not go through its timers again
}

const (
	// failoverTime is less than any failover takes.
	failoverTime  = 100 * time.Millisecond
	auditInterval = 2 * time.Second
	auditWindow   = 256
	roamInterval  = time.Minute

	// Polls reread rows until probes have moved the watermark. That is cheaper than a probe while
	// they are fewer than a hundredth of a page.
	markInterval      = 20 * time.Millisecond
	quietMarkInterval = failoverTime - 10*time.Millisecond
)

// NewServer is the reason of a [Sink.Reset] that is only a precaution: nothing shows that commits were lost.
const NewServer = "the server was restarted or replaced"

// planProbes adds the probes that are due to the read of a scan.
func (f *Feed) planProbes(now time.Time, r *Read) {
	r.watches = len(f.stragglers) > 0
	since := now.Sub(f.probed)
	// A read that ends too long after the last probe would need one behind it, in a request of its own.
	mark := since+f.took >= quietMarkInterval || f.mayMark(now) && f.unmarked > f.Page/100
	needsCount := r.scan != &f.live && !r.fallen.counted
	probeDue := since >= auditInterval || f.Concurrent && mark
	r.probeBefore = r.peek || needsCount || probeDue
	if r.scan == &f.live && now.Sub(f.audited) >= auditInterval {
		done := f.live.done
		f.audited, r.probeBefore = now, true
		r.audit = []Span{{max(0, done-auditWindow), done, auditWindow}}
		if now.Sub(f.roamed) >= roamInterval && (f.roamAt > 0 || f.roamTop != f.top) {
			f.roamed, f.roamTop = now, f.top
			r.audit = append(r.audit, Span{f.roamAt, done, f.Page})
		}
	}
	if r.probeBefore {
		f.probed, r.marks = now, f.mayMark(now)
	}
	if r.marks {
		f.unmarked = 0
	}
	if f.Concurrent {
		r.trustedUntil = f.probed.Add(failoverTime)
	}
}

// suspect lets an audit come before any further event is delivered.
func (f *Feed) suspect() {
	f.suspicious, f.demand, f.live.served = true, atOnce, 0
	f.probed, f.audited = time.Time{}, time.Time{}
}

// rolledBack reports whether a probe shows a rollback, and starts over if so.
func (f *Feed) rolledBack(now time.Time, r *Read, res *Result) bool {
	p := cmp.Or(res.before, res.after)
	if p == nil {
		return false
	}
	why, latest := "", cmp.Or(res.after, p)
	f.suspicious = f.suspicious && (r.audit == nil || f.audited.IsZero())
	switch {
	case p.LastIsExact && p.Last < r.top:
		why = "sequence numbers went back"
	case f.server != "" && latest.Server != f.server:
		why = NewServer
	case len(f.stragglers) == 0 && slices.ContainsFunc(p.Plain, f.missedAny):
		why = "an event appeared among those that were read"
	}
	f.server, f.top, f.cluttered = latest.Server, max(f.top, p.Last), p.HasManyDeadRows
	if len(p.Plain) > 1 {
		f.roamAt = 0
		if p.Plain[1].Upto < r.audit[1].Upto {
			f.roamAt = p.Plain[1].Upto
		}
	}
	if why == "" {
		return false
	}
	f.top, f.live, f.backlogs, f.watermark = latest.Last, scan{}, nil, watermark{}
	f.dropKnown()
	for _, id := range slices.Sorted(maps.Keys(f.slots)) {
		f.AddSlot(now, f.slots[id].definition, id, f.slots[id].has)
	}
	f.sink.Reset(why)
	return true
}

func (f *Feed) missedAny(found SpanRows) bool { return slices.ContainsFunc(found.Rows, f.missed) }

// missed reports whether the live scan has passed a row without delivering it.
func (f *Feed) missed(row Ref) bool {
	if _, gone := f.gone[row.Seq]; gone || !f.isLive(f.slotOf(row.Definition, row.Execution)) {
		return false
	}
	_, has := f.sink.Has(row)
	return !has
}
