package feed

import "time"

// Delivered returns a number up to which all plain rows of an owned slot were delivered.
func (f *Feed) Delivered(id int64) int64 {
	upTo := f.slots[id].scan.done
	for _, s := range f.stragglers {
		upTo = min(upTo, s.after)
	}
	return upTo
}

// IsCurrent reports whether all that is due in an owned slot was delivered, but for few rows beyond [Feed.Delivered].
func (f *Feed) IsCurrent(now time.Time, id int64) bool {
	return f.isLive(f.slots[id]) && f.mayAdvance(now) && f.top-f.live.done <= int64(knownPages*f.Page)
}
