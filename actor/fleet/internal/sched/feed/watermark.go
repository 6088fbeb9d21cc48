package feed

import (
	"slices"
	"time"
)

// watermark solves a problem of databases with concurrent transactions. A transaction takes its sequence number before
// it commits, so its row can appear below rows that a scan has already read. The watermark is the sequence number up to
// which no new row can appear, and every pass of a scan rereads the rows above it.
//
// To advance the watermark, a probe lists the open writing transactions. The highest sequence number that was known
// before the probe becomes a pending watermark, which takes effect once all of those writers have ended.
//
// One long transaction would make every poll reread more and more rows. After Config.MaxWriterWait, the watermark
// therefore advances without it, and the transaction is tracked as a slow writer. When a slow writer ends, the scans go
// back to the lowest sequence number that it could have used.
type watermark struct {
	watermarkSeq      int64              // no new row can appear up to this number, except from slowWriters
	pendingWatermarks []pendingWatermark // oldest first
	slowWriters       []slowWriter
	nextWriterProbeAt time.Time // the earliest time at which to list the writers again
}

// pendingWatermark is a sequence number that becomes the watermark when all of its writers have ended.
type pendingWatermark struct {
	seq       int64
	writers   []string
	createdAt time.Time
}

// slowWriter is an open transaction for which the watermark no longer waits.
type slowWriter struct {
	name      string // as in Probe.Writers
	rowsAbove int64  // its rows have higher sequence numbers than this
}

// mayListWriters reports whether listing the open writers could advance the watermark, and enough time has passed since
// they were last listed.
func (f *Feed) mayListWriters(now time.Time) bool {
	canAdvance := f.Concurrent && f.highestSeq > f.watermarkSeq
	return canAdvance && !now.Before(f.nextWriterProbeAt)
}

// updateWatermark applies the lists of open writers that a read has fetched. If a slow writer has ended, it rewinds all
// scans. The caller must then discard the read's rows, because they could overtake that writer's rows.
func (f *Feed) updateWatermark(now time.Time, r *Read, res *Result) (hasRewound bool) {
	if r.listsWritersBefore {
		f.advanceWatermark(now, r.highestSeq, res.probeBefore)
	}
	if !r.listsWritersAfter {
		return false
	}
	hasEnded := func(s slowWriter) bool { return !slices.Contains(res.probeAfter.Writers, s.name) }
	for _, writer := range f.slowWriters {
		if hasEnded(writer) {
			f.rewindScansFor(writer)
			hasRewound = true
		}
	}
	if hasRewound {
		f.slowWriters = slices.DeleteFunc(f.slowWriters, hasEnded)
	}
	return hasRewound
}

// rewindScansFor makes all scans reread the range in which the slow writer s may have committed rows.
func (f *Feed) rewindScansFor(s slowWriter) {
	f.dropKnown() // the polls that reread the range also deliver this process's own sends
	f.live.rewind(s.rowsAbove)
	for _, b := range f.backlogs {
		b.rewind(s.rowsAbove)
	}
}

func (w *watermark) hasSlowWriters() bool { return len(w.slowWriters) > 0 }

func (w *watermark) isSlowWriter(writer string) bool {
	return slices.ContainsFunc(w.slowWriters, func(s slowWriter) bool { return s.name == writer })
}

// advanceWatermark applies the probe p, which has listed the open writers. highestSeq is the highest sequence number
// that was known before p. Unless that number is already pending, it becomes a pending watermark that waits for those
// writers. The watermark then advances over the pending ones, oldest first, until one must still wait for an open
// writer. A writer that has been waited for longer than Config.MaxWriterWait becomes a slow writer instead.
func (f *Feed) advanceWatermark(now time.Time, highestSeq int64, p *Probe) {
	f.nextWriterProbeAt = now.Add(max(minWriterProbeInterval, p.Pause))
	pendingCount := len(f.pendingWatermarks)
	exceedsAllPending := pendingCount == 0 || highestSeq > f.pendingWatermarks[pendingCount-1].seq
	if exceedsAllPending {
		f.pendingWatermarks = append(f.pendingWatermarks, pendingWatermark{highestSeq, p.Writers, now})
	}
	for len(f.pendingWatermarks) > 0 {
		oldest := f.pendingWatermarks[0]
		for _, writer := range oldest.writers {
			hasEnded := !slices.Contains(p.Writers, writer)
			if hasEnded || f.isSlowWriter(writer) {
				continue
			}
			if now.Sub(oldest.createdAt) < f.MaxWriterWait {
				return
			}
			// The watermark has waited long enough, and advances without this writer.
			f.slowWriters = append(f.slowWriters, slowWriter{name: writer, rowsAbove: f.watermarkSeq})
		}
		f.watermarkSeq = oldest.seq
		f.pendingWatermarks = f.pendingWatermarks[1:]
	}
}
