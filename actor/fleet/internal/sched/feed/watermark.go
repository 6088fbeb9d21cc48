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
	return f.Concurrent && f.highestSeq > f.watermarkSeq && !now.Before(f.nextWriterProbeAt)
}

// updateWatermark applies the lists of open writers that a read has fetched. If a slow writer has ended, it rewinds all
// scans and returns true. The caller must then discard the read's rows, because they could overtake that writer's rows.
func (f *Feed) updateWatermark(now time.Time, r *Read, res *Result) bool {
	if r.listsWritersBefore {
		f.advanceWatermark(now, r.highestSeq, res.probeBefore)
	}
	if !r.listsWritersAfter {
		return false
	}
	watched := len(f.slowWriters)
	f.slowWriters = slices.DeleteFunc(f.slowWriters, func(s slowWriter) bool {
		if slices.Contains(res.probeAfter.Writers, s.name) {
			return false
		}
		f.dropKnown()
		f.live.rewind(s.rowsAbove)
		for _, b := range f.backlogs {
			b.rewind(s.rowsAbove)
		}
		return true
	})
	return len(f.slowWriters) < watched
}

func (w *watermark) isSlowWriter(writer string) bool {
	return slices.ContainsFunc(w.slowWriters, func(s slowWriter) bool { return s.name == writer })
}

// advanceWatermark adds highestSeq as a pending watermark that waits for the writers in p. It then advances the
// watermark over the pending ones, oldest first, until it reaches one that must still wait for an open writer.
func (f *Feed) advanceWatermark(now time.Time, highestSeq int64, p *Probe) {
	f.nextWriterProbeAt = now.Add(max(minWriterProbeInterval, p.Pause))
	if n := len(f.pendingWatermarks); n == 0 || highestSeq > f.pendingWatermarks[n-1].seq {
		f.pendingWatermarks = append(f.pendingWatermarks, pendingWatermark{highestSeq, p.Writers, now})
	}
	for ; len(f.pendingWatermarks) > 0; f.pendingWatermarks = f.pendingWatermarks[1:] {
		m := f.pendingWatermarks[0]
		for _, writer := range m.writers {
			if !slices.Contains(p.Writers, writer) || f.isSlowWriter(writer) {
				continue
			}
			if now.Sub(m.createdAt) < f.MaxWriterWait {
				return
			}
			f.slowWriters = append(f.slowWriters, slowWriter{writer, f.watermarkSeq})
		}
		f.watermarkSeq = m.seq
	}
}
