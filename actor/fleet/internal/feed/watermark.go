package feed

import (
	"slices"
	"time"
)

// watermark tracks below which sequence number no new row can appear, where transactions run
// concurrently. A probe leaves a mark at the highest number known before it. The watermark moves there
// when the transactions that were open at the probe have ended.
//
// It waits for no transaction longer than Config.Patience, since every poll rereads from the
// watermark. Such a straggler is watched instead, and when it ends the scans go back to where it could
// have written.
type watermark struct {
	stable     int64
	marks      []mark
	stragglers []straggler
}

type mark struct {
	seq  int64
	next int64 // the first transaction that began later
	set  time.Time
}

type straggler struct {
	transaction int64
	after       int64 // its rows are above this number
}

// overtaken moves the watermark, and reports whether a straggler has ended, so that the rows of the
// read may come after some that it has skipped.
func (f *Feed) overtaken(now time.Time, r *Read, res *Result) bool {
	if p := res.before; p != nil && f.Concurrent {
		f.mark(now, r.top, p)
	}
	if res.after == nil {
		return false
	}
	watched := len(f.stragglers)
	f.stragglers = slices.DeleteFunc(f.stragglers, func(s straggler) bool {
		if slices.Contains(res.after.Open, s.transaction) {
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

func (w *watermark) watches(transaction int64) bool {
	return slices.ContainsFunc(w.stragglers, func(s straggler) bool { return s.transaction == transaction })
}

func (f *Feed) mark(now time.Time, top int64, p *Probe) {
	if n := len(f.marks); top > f.stable && (n == 0 || top > f.marks[n-1].seq) {
		f.marks = append(f.marks, mark{top, p.Next, now})
	}
	for ; len(f.marks) > 0; f.marks = f.marks[1:] {
		m := f.marks[0]
		for _, open := range p.Open {
			if open >= m.next || f.watches(open) {
				continue
			}
			if now.Sub(m.set) < f.Patience {
				return
			}
			f.stragglers = append(f.stragglers, straggler{open, f.stable})
		}
		f.stable = m.seq
	}
}
