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

// planProbes adds the probes and audits that are due to r, a read of a scan, and records that they were planned.
func (f *Feed) planProbes(now time.Time, r *Read) {
	isLive := r.scan == &f.live
	// If a slow writer has ended by the end of the read, the page could overtake that writer's rows.
	r.listsWritersAfter = f.hasSlowWriters()
	// A backlog's first read needs the highest sequence number for its overdueCursor.
	needsHighestSeq := !isLive && !r.overdueCursor.isInitialized
	r.probesBefore = r.isPeek || r.mayBeStale || needsHighestSeq || f.isProbeDue(now)
	isAuditDue := isLive && now.Sub(f.lastAuditAt) >= auditInterval
	if isAuditDue {
		r.probesBefore = true
		r.auditSpans = f.beginAudit(now)
	}
	if r.probesBefore {
		f.lastProbeAt = now
		r.listsWritersBefore = f.mayListWriters(now)
	}
	if r.listsWritersBefore {
		f.rowsSinceWriterProbe = 0
	}
	// If the read ends after this time, Read.Perform probes again to see whether a failover has replaced the server.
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
	// Polls reread the rows above the watermark until a probe lists the writers and advances it. Rereading up to a
	// hundredth of a page costs less than that probe.
	rereadsTooMuch := f.mayListWriters(now) && f.rowsSinceWriterProbe > f.Page/100
	return f.Concurrent && (wouldEndTooLate || rereadsTooMuch)
}

// beginAudit records that an audit begins, and returns the ranges of sequence numbers that it searches for missed rows.
// The first span is the regular audit, just below the live scan's position. If a deep audit is due, a second span
// continues the search through all older rows.
func (f *Feed) beginAudit(now time.Time) []Span {
	f.lastAuditAt = now
	upTo := f.live.deliveredUpTo
	spans := []Span{{After: max(0, upTo-auditWindow), Upto: upTo, Limit: auditWindow}}
	// A new round of deep audits starts only if events have arrived, so an idle process does not keep searching
	// through its timers.
	isRoundUnfinished := f.deepAuditCursor > 0
	haveEventsArrived := f.highestAtDeepAudit != f.highestSeq
	needsDeepAudit := isRoundUnfinished || haveEventsArrived
	if needsDeepAudit && now.Sub(f.lastDeepAuditAt) >= deepAuditInterval {
		f.lastDeepAuditAt = now
		f.highestAtDeepAudit = f.highestSeq
		spans = append(spans, Span{After: f.deepAuditCursor, Upto: upTo, Limit: f.Page})
	}
	return spans
}

// suspectRollback requests an immediate poll with an audit. Until that audit is done, maySkipPoll is false, so that
// this process's own sends are not delivered without a read.
func (f *Feed) suspectRollback() {
	f.suspectsRollback = true
	f.demand = pollAtOnce
	f.live.lastRead = neverRead // NextRead prefers the reader whose latest read is oldest
	// Forgetting the latest probe and audit makes both due.
	f.lastProbeAt, f.lastAuditAt = time.Time{}, time.Time{}
}

// resetIfRolledBack checks the probes of a read for signs of a rollback, and records what else they have found. After a
// rollback it resets the Feed and the Sink, so that all slots are read again from the start.
func (f *Feed) resetIfRolledBack(now time.Time, r *Read, res *Result) (wasReset bool) {
	// A read has up to two probes, one before its page and one after it. If it has only one, that is both of these.
	firstProbe := cmp.Or(res.probeBefore, res.probeAfter)
	lastProbe := cmp.Or(res.probeAfter, res.probeBefore)
	if firstProbe == nil {
		return false
	}
	f.endSuspicionIfAudited(r)
	// The check compares the probes with the previous server, so it must come before they are recorded.
	reason := f.signOfRollback(r, firstProbe, lastProbe)
	f.recordProbes(r, firstProbe, lastProbe)
	if reason == "" {
		return false
	}
	f.startOver(now, lastProbe.Last)
	f.sink.Reset(reason)
	return true
}

// endSuspicionIfAudited clears suspectsRollback if the finished read r included an audit. An audit that began before
// the suspicion arose does not count, because it may have missed the rollback.
func (f *Feed) endSuspicionIfAudited(r *Read) {
	wasAudit := r.auditSpans != nil
	needsNewAudit := f.lastAuditAt.IsZero() // suspectRollback was called while this read was in flight
	if wasAudit && !needsNewAudit {
		f.suspectsRollback = false
	}
}

// recordProbes remembers what the earliest and the latest probe of the read r have found. They may be the same probe.
func (f *Feed) recordProbes(r *Read, firstProbe, lastProbe *Probe) {
	f.server = lastProbe.Server
	f.highestSeq = max(f.highestSeq, firstProbe.Last)
	f.hasManyDeadRows = firstProbe.HasManyDeadRows
	f.advanceDeepAudit(r.auditSpans, firstProbe.SpanRows)
}

// signOfRollback returns the reason to believe that the database was rolled back, or "" if there is none. firstProbe
// and lastProbe are the earliest and the latest probe of the read r. Only firstProbe can have the rows of an audit. The
// server is taken from lastProbe, so that a failover during the read is noticed too.
func (f *Feed) signOfRollback(r *Read, firstProbe, lastProbe *Probe) (reason string) {
	knowsServer := f.server != ""
	switch {
	case firstProbe.LastIsExact && firstProbe.Last < r.highestSeq:
		return "sequence numbers went back"
	case knowsServer && lastProbe.Server != f.server:
		return NewServer
	// The row of a slow writer can appear below the scan's position without any rollback.
	case !f.hasSlowWriters() && slices.ContainsFunc(firstProbe.SpanRows, f.hasMissedRow):
		return "an event appeared among those that were read"
	}
	return ""
}

// advanceDeepAudit sets where the next deep audit starts, if the spans of an audit included a deep one. found holds the
// rows of each span.
func (f *Feed) advanceDeepAudit(spans []Span, found []SpanRows) {
	const deepSpan = 1 // beginAudit puts it after the regular span
	if len(found) <= deepSpan {
		return
	}
	reached, end := found[deepSpan].Upto, spans[deepSpan].Upto
	if reached < end {
		f.deepAuditCursor = reached
	} else {
		f.deepAuditCursor = 0 // the round is complete, and the next one starts at the first row
	}
}

// startOver discards the positions of all scans, and adds each slot again as if it had just been gained.
func (f *Feed) startOver(now time.Time, highestSeq int64) {
	f.highestSeq = highestSeq
	f.watermark = watermark{}
	f.live = scan{}
	f.backlogs = nil
	f.dropKnown() // the database may assign the known sequence numbers to other events
	for _, id := range slices.Sorted(maps.Keys(f.slots)) {
		s := f.slots[id]
		f.AddSlot(now, s.definition, id, s.ownsExecution)
	}
}

// hasMissedRow reports whether an audit has found a row in one span that the live scan has missed.
func (f *Feed) hasMissedRow(found SpanRows) bool { return slices.ContainsFunc(found.Rows, f.wasMissed) }

// wasMissed reports whether row, which an audit has found below the live scan's position, should have been delivered
// but is not in its mailbox.
func (f *Feed) wasMissed(row Ref) bool {
	_, isGone := f.goneDuringRead[row.Seq]
	if isGone || !f.isInLiveSlot(row.Definition, row.Execution) {
		return false
	}
	_, isDelivered := f.sink.Has(row)
	return !isDelivered
}
