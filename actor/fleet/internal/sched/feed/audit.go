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
	// A backlog's first read needs the highest sequence number for its overdueCursor.
	needsHighestSeq := r.scan != &f.live && !r.overdueCursor.isInitialized
	r.probesBefore = r.isPeek || needsHighestSeq || f.isProbeDue(now)
	if r.scan == &f.live && now.Sub(f.lastAuditAt) >= auditInterval {
		r.probesBefore = true
		r.auditSpans = f.beginAudit(now)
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

// isProbeDue reports whether a read that begins now should start with a probe, even if it does not need one itself.
func (f *Feed) isProbeDue(now time.Time) bool {
	sinceProbe := now.Sub(f.lastProbeAt)
	if sinceProbe >= auditInterval {
		return true
	}
	// A read that ends too long after the last probe needs another probe afterwards, in a separate request. A probe
	// before the page is cheaper, because it shares the page's request.
	wouldEndTooLate := sinceProbe+f.lastReadDuration >= serverProbeInterval
	// Polls reread rows until a probe advances the watermark. Up to a hundredth of a page, that costs less than the probe.
	rereadsTooMuch := f.mayListWriters(now) && f.rowsSinceWriterProbe > f.Page/100
	return f.Concurrent && (wouldEndTooLate || rereadsTooMuch)
}

// beginAudit returns the span of a regular audit, followed by the span of a deep audit if one is due.
func (f *Feed) beginAudit(now time.Time) []Span {
	f.lastAuditAt = now
	upTo := f.live.deliveredUpTo
	spans := []Span{{After: max(0, upTo-auditWindow), Upto: upTo, Limit: auditWindow}}
	// A new round of deep audits starts only if events have arrived, so an idle process does not keep searching
	// through its timers.
	needsDeepAudit := f.deepAuditCursor > 0 || f.highestAtDeepAudit != f.highestSeq
	if needsDeepAudit && now.Sub(f.lastDeepAuditAt) >= deepAuditInterval {
		f.lastDeepAuditAt, f.highestAtDeepAudit = now, f.highestSeq
		spans = append(spans, Span{After: f.deepAuditCursor, Upto: upTo, Limit: f.Page})
	}
	return spans
}

// suspectRollback makes the next read a poll with an audit. A lastRead of 0 gives the live scan the first turn, and the
// zero times make its probe and audit due. Until that audit is done, this process's own sends are not delivered without
// a read.
func (f *Feed) suspectRollback() {
	f.suspectsRollback, f.demand, f.live.lastRead = true, pollAtOnce, 0
	f.lastProbeAt, f.lastAuditAt = time.Time{}, time.Time{}
}

// resetIfRolledBack checks the probes of a read for signs of a rollback, and records what else they have found. After a
// rollback it resets the Feed and the Sink, so that all slots are read again from the start, and returns true.
func (f *Feed) resetIfRolledBack(now time.Time, r *Read, res *Result) bool {
	// A read has up to two probes, one before its page and one after it. probe is the first, which has the rows of an
	// audit. latest is the last, which also shows a change of the server during the read.
	probe := cmp.Or(res.probeBefore, res.probeAfter)
	if probe == nil {
		return false
	}
	reason, latest := "", cmp.Or(res.probeAfter, probe)
	// An audit clears the suspicion, unless suspectRollback was called while this read was in flight. In that case
	// lastAuditAt is zero, and the suspicion stays until the next audit.
	f.suspectsRollback = f.suspectsRollback && (r.auditSpans == nil || f.lastAuditAt.IsZero())
	switch {
	case probe.LastIsExact && probe.Last < r.highestSeq:
		reason = "sequence numbers went back"
	case f.server != "" && latest.Server != f.server:
		reason = NewServer
	// The row of a slow writer can appear below the scan's position without any rollback.
	case len(f.slowWriters) == 0 && slices.ContainsFunc(probe.SpanRows, f.hasMissedRow):
		reason = "an event appeared among those that were read"
	}
	f.server, f.highestSeq, f.hasManyDeadRows = latest.Server, max(f.highestSeq, probe.Last), probe.HasManyDeadRows
	// The second span is the deep audit. It continues where it stopped, or starts over if it has reached the end.
	if len(probe.SpanRows) > 1 {
		f.deepAuditCursor = 0
		if probe.SpanRows[1].Upto < r.auditSpans[1].Upto {
			f.deepAuditCursor = probe.SpanRows[1].Upto
		}
	}
	if reason == "" {
		return false
	}
	f.startOver(now, latest.Last)
	f.sink.Reset(reason)
	return true
}

// startOver discards the positions of all scans, and adds each slot again as if it had just been gained.
func (f *Feed) startOver(now time.Time, highestSeq int64) {
	f.highestSeq, f.watermark = highestSeq, watermark{}
	f.live, f.backlogs = scan{}, nil
	f.dropKnown()
	for _, id := range slices.Sorted(maps.Keys(f.slots)) {
		f.AddSlot(now, f.slots[id].definition, id, f.slots[id].ownsExecution)
	}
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
