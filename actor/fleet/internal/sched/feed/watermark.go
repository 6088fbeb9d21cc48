package feed

import (
	"slices"
	"time"
)

// watermark tracks below which sequence number no new row can appear, where transactions run
// concurrently. A probe that lists the writers leaves a mark at the highest number known before it. The
// watermark moves there when those writers have ended.
//
// It waits for no writer longer than Config.MaxWriterWait, since every poll rereads from the
// watermark. Such a straggler is watched instead, and when it ends the scans go back to where it could
// have written.
type watermark struct {
	watermarkSeq      int64
	pendingWatermarks []pendingWatermark
	slowWriters       []slowWriter
	nextWriterProbeAt time.Time // at the earliest
}

type pendingWatermark struct {
	seq       int64
	writers   []string
	createdAt time.Time
}

type slowWriter struct {
	name      string
	rowsAbove int64 // its rows are above this number
}

// mayMark reports whether it is of use, and not too soon, to list the writers.
func (f *Feed) mayListWriters(now time.Time) bool {
	return f.Concurrent && f.highestSeq > f.watermarkSeq && !now.Before(f.nextWriterProbeAt)
}

// overtaken moves the watermark, and reports whether a straggler has ended, so that the rows of the
// read may come after some that it has skipped.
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
