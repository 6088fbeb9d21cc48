package feed

// Delivered returns a number up to which all plain rows of an owned slot were delivered.
func (f *Feed) Delivered(id int64) int64 {
	upTo := f.slots[id].scan.done
	for _, s := range f.stragglers {
		upTo = min(upTo, s.after)
	}
	return upTo
}
