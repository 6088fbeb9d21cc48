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
	stable     int64
	marks      []mark
	stragglers []straggler
	nextMark   time.Time // at the earliest
}

type mark struct {
	seq     int64
	writers []string
	set     time.Time
}

type straggler struct {
	writer string
	after  int64 // its rows are above this number
}

// mayMark reports whether it is of use, and not too soon, to list the writers.
func (f *Feed) mayMark(now time.Time) bool {
	return f.Concurrent && f.top > f.stable && !now.Before(f.nextMark)
}

// overtaken moves the watermark, and reports whether a straggler has ended, so that the rows of the
// read may come after some that it has skipped.
func (f *Feed) overtaken(now time.Time, r *Read, res *Result) bool {
	if r.marks {
		f.mark(now, r.top, res.before)
	}
	if !r.watches {
		return false
	}
	watched := len(f.stragglers)
	f.stragglers = slices.DeleteFunc(f.stragglers, func(s straggler) bool {
		if slices.Contains(res.after.Writers, s.writer) {
			return false
		}
		f.dropKnown()
		f.live.rewind(s.after)
		for _, b := range f.backlogs {
			b.rewind(s.after)
		}
		return true
	})
	return len(f.stragglers) < watched
}

func (w *watermark) watches(writer string) bool {
	return slices.ContainsFunc(w.stragglers, func(s straggler) bool { return s.writer == writer })
}

func (f *Feed) mark(now time.Time, top int64, p *Probe) {
	f.nextMark = now.Add(max(markInterval, p.Pause))
	if n := len(f.marks); n == 0 || top > f.marks[n-1].seq {
		f.marks = append(f.marks, mark{top, p.Writers, now})
	}
	for ; len(f.marks) > 0; f.marks = f.marks[1:] {
		m := f.marks[0]
		for _, writer := range m.writers {
			if !slices.Contains(p.Writers, writer) || f.watches(writer) {
				continue
			}
			if now.Sub(m.set) < f.MaxWriterWait {
				return
			}
			f.stragglers = append(f.stragglers, straggler{writer, f.stable})
		}
		f.stable = m.seq
	}
}
