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
type rollbackAudit struct {
	server               string
	suspectsRollback     bool // until the next audit is done
	lastProbeAt          time.Time
	lastReadDuration     time.Duration // the last read
	rowsSinceWriterProbe int           // rows that scans have read since the last mark
	lastAuditAt          time.Time     // the rows just below the live scan
	lastDeepAuditAt      time.Time     // a page of older rows
	deepAuditCursor      int64         // where the next such page begins
	highestAtDeepAudit   int64         // the highest number then: an idle process does not go through its timers again
}

const (
	// failoverTime is less than any failover takes.
	minFailoverTime   = 100 * time.Millisecond
	auditInterval     = 2 * time.Second
	auditWindow       = 256
	deepAuditInterval = time.Minute

	// Polls reread rows until probes have moved the watermark. That is cheaper than a probe while
	// they are fewer than a hundredth of a page.
	minWriterProbeInterval = 20 * time.Millisecond
	serverProbeInterval    = minFailoverTime - 10*time.Millisecond
)

// NewServer is the reason of a [Sink.Reset] that is only a precaution: nothing shows that commits were lost.
const NewServer = "the server was restarted or replaced"

// planProbes adds the probes that are due to the read of a scan.
func (f *Feed) planProbes(now time.Time, r *Read) {
	r.listsWritersAfter = len(f.slowWriters) > 0
	sinceProbe := now.Sub(f.lastProbeAt)
	// A read that ends too long after the last probe would need one behind it, in a request of its own.
	isWatermarkProbeDue := sinceProbe+f.lastReadDuration >= serverProbeInterval || f.mayListWriters(now) && f.rowsSinceWriterProbe > f.Page/100
	needsHighestSeq := r.scan != &f.live && !r.overdueCursor.isInitialized
	isProbeDue := sinceProbe >= auditInterval || f.Concurrent && isWatermarkProbeDue
	r.probesBefore = r.isPeek || needsHighestSeq || isProbeDue
	if r.scan == &f.live && now.Sub(f.lastAuditAt) >= auditInterval {
		deliveredUpTo := f.live.deliveredUpTo
		f.lastAuditAt, r.probesBefore = now, true
		r.auditSpans = []Span{{max(0, deliveredUpTo-auditWindow), deliveredUpTo, auditWindow}}
		if now.Sub(f.lastDeepAuditAt) >= deepAuditInterval && (f.deepAuditCursor > 0 || f.highestAtDeepAudit != f.highestSeq) {
			f.lastDeepAuditAt, f.highestAtDeepAudit = now, f.highestSeq
			r.auditSpans = append(r.auditSpans, Span{f.deepAuditCursor, deliveredUpTo, f.Page})
		}
	}
	if r.probesBefore {
		f.lastProbeAt, r.listsWritersBefore = now, f.mayListWriters(now)
	}
	if r.listsWritersBefore {
		f.rowsSinceWriterProbe = 0
	}
	if f.Concurrent {
		r.serverTrustedUntil = f.lastProbeAt.Add(minFailoverTime)
	}
}

// suspect lets an audit come before any further event is delivered.
func (f *Feed) suspectRollback() {
	f.suspectsRollback, f.demand, f.live.lastRead = true, pollAtOnce, 0
	f.lastProbeAt, f.lastAuditAt = time.Time{}, time.Time{}
}

// rolledBack reports whether a probe shows a rollback, and starts over if so.
func (f *Feed) detectRollback(now time.Time, r *Read, res *Result) bool {
	probe := cmp.Or(res.probeBefore, res.probeAfter)
	if probe == nil {
		return false
	}
	reason, latest := "", cmp.Or(res.probeAfter, probe)
	f.suspectsRollback = f.suspectsRollback && (r.auditSpans == nil || f.lastAuditAt.IsZero())
	switch {
	case probe.LastIsExact && probe.Last < r.highestSeq:
		reason = "sequence numbers went back"
	case f.server != "" && latest.Server != f.server:
		reason = NewServer
	case len(f.slowWriters) == 0 && slices.ContainsFunc(probe.Plain, f.hasMissedRow):
		reason = "an event appeared among those that were read"
	}
	f.server, f.highestSeq, f.hasManyDeadRows = latest.Server, max(f.highestSeq, probe.Last), probe.HasManyDeadRows
	if len(probe.Plain) > 1 {
		f.deepAuditCursor = 0
		if probe.Plain[1].Upto < r.auditSpans[1].Upto {
			f.deepAuditCursor = probe.Plain[1].Upto
		}
	}
	if reason == "" {
		return false
	}
	f.highestSeq, f.live, f.backlogs, f.watermark = latest.Last, scan{}, nil, watermark{}
	f.dropKnown()
	for _, id := range slices.Sorted(maps.Keys(f.slots)) {
		f.AddSlot(now, f.slots[id].definition, id, f.slots[id].ownsExecution)
	}
	f.sink.Reset(reason)
	return true
}

func (f *Feed) hasMissedRow(found SpanRows) bool { return slices.ContainsFunc(found.Rows, f.wasMissed) }

// missed reports whether the live scan has passed a row without delivering it.
func (f *Feed) wasMissed(row Ref) bool {
	if _, gone := f.goneDuringRead[row.Seq]; gone || !f.isLive(f.ownedSlotOf(row.Definition, row.Execution)) {
		return false
	}
	_, has := f.sink.Has(row)
	return !has
}
