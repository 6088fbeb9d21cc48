package feed

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// rollbackAudit detects that the database was rolled back, by a restore or by a failover to an asynchronous standby.
// The database then assigns sequence numbers a second time, so new rows appear below the scans' positions, where they
// would never be read.
//
// Probes look for three signs: the highest sequence number has decreased, the server has changed (on PostgreSQL), or an
// undelivered row exists below the live scan's position. For the third sign, a regular audit lists the rows just below
// that position. While events keep arriving, a deep audit also searches up to 10,000 older rows per minute.
type rollbackAudit struct {
	server               string        // Probe.Server of the latest probe
	suspectsRollback     bool          // set by suspectRollback, and cleared by the next audit
	lastProbeAt          time.Time     // when a scan last planned a probe before its page
	lastReadDuration     time.Duration // how long the latest read took
	rowsSinceWriterProbe int           // how many rows the scans have read since the open writers were last listed
	lastAuditAt          time.Time     // zero if an audit is needed at once
	lastDeepAuditAt      time.Time
	deepAuditCursor      int64 // the next deep audit starts after this sequence number
	highestAtDeepAudit   int64 // Feed.highestSeq at the latest deep audit
}

const (
	// minFailoverTime is shorter than any real failover. For this long after a probe, no other server can answer.
	minFailoverTime = 100 * time.Millisecond
	// auditInterval is the time between regular audits, and auditWindow is how many sequence numbers each of them
	// checks.
	auditInterval     = 2 * time.Second
	auditWindow       = 256
	deepAuditInterval = time.Minute

	// minWriterProbeInterval is the minimum time between two probes that list the open writers.
	minWriterProbeInterval = 20 * time.Millisecond
	// serverProbeInterval is how long after a probe a read may be expected to end without needing a new probe. It
	// leaves a margin below minFailoverTime.
	serverProbeInterval = minFailoverTime - 10*time.Millisecond
)

// NewServer is the reason passed to [Sink.Reset] if the server has changed. That reset is only a precaution, because
// nothing shows that commits were lost.
const NewServer = "the server was restarted or replaced"

// planProbes adds the probes and audits that are due to r, a read of a scan.
func (f *Feed) planProbes(now time.Time, r *Read) {
	r.listsWritersAfter = len(f.slowWriters) > 0
	sinceProbe := now.Sub(f.lastProbeAt)
	// A read that ends too long after the last probe would need one behind it, in a request of its own.
	isWatermarkProbeDue := sinceProbe+f.lastReadDuration >= serverProbeInterval || f.mayListWriters(now) && f.rowsSinceWriterProbe > f.Page/100
	// A backlog's first read needs the highest sequence number for its overdueCursor.
	needsHighestSeq := r.scan != &f.live && !r.overdueCursor.isInitialized
	isProbeDue := sinceProbe >= auditInterval || f.Concurrent && isWatermarkProbeDue
	r.probesBefore = r.isPeek || needsHighestSeq || isProbeDue
	if r.scan == &f.live && now.Sub(f.lastAuditAt) >= auditInterval {
		deliveredUpTo := f.live.deliveredUpTo
		f.lastAuditAt, r.probesBefore = now, true
		r.auditSpans = []Span{{max(0, deliveredUpTo-auditWindow), deliveredUpTo, auditWindow}}
		// A new round of deep audits starts only if events have arrived, so an idle process does not keep searching
		// through its timers.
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

// suspectRollback makes the next read a poll with an audit. Until that audit is done, this process's own sends are not
// delivered without a read.
func (f *Feed) suspectRollback() {
	f.suspectsRollback, f.demand, f.live.lastRead = true, pollAtOnce, 0
	f.lastProbeAt, f.lastAuditAt = time.Time{}, time.Time{}
}

// detectRollback checks the probes of a read for signs of a rollback, and records what else they have found. After a
// rollback it resets the Feed and the Sink, so that all slots are read again from the start, and returns true.
func (f *Feed) detectRollback(now time.Time, r *Read, res *Result) bool {
	probe := cmp.Or(res.probeBefore, res.probeAfter)
	if probe == nil {
		return false
	}
	reason, latest := "", cmp.Or(res.probeAfter, probe)
	// Only an audit that was planned after the suspicion arose can clear it. A later suspicion has reset lastAuditAt.
	f.suspectsRollback = f.suspectsRollback && (r.auditSpans == nil || f.lastAuditAt.IsZero())
	switch {
	case probe.LastIsExact && probe.Last < r.highestSeq:
		reason = "sequence numbers went back"
	case f.server != "" && latest.Server != f.server:
		reason = NewServer
	// The row of a slow writer can appear below the scan's position without any rollback.
	case len(f.slowWriters) == 0 && slices.ContainsFunc(probe.Plain, f.hasMissedRow):
		reason = "an event appeared among those that were read"
	}
	f.server, f.highestSeq, f.hasManyDeadRows = latest.Server, max(f.highestSeq, probe.Last), probe.HasManyDeadRows
	// The second span is the deep audit. It continues where it stopped, or starts over if it has reached the end.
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

// wasMissed reports whether row, which an audit has found below the live scan's position, should have been delivered
// but is not in its mailbox.
func (f *Feed) wasMissed(row Ref) bool {
	if _, gone := f.goneDuringRead[row.Seq]; gone || !f.isLive(f.ownedSlotOf(row.Definition, row.Execution)) {
		return false
	}
	_, has := f.sink.Has(row)
	return !has
}
