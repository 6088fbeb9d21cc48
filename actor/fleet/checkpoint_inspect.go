package fleet

import "time"

// CheckpointSummary describes what [Memo] or [Progress] has stored.
type CheckpointSummary struct {
	// Seq is the sequence number of its event.
	Seq int64
	// Name is the checkpoint's name.
	Name string
	// Progress tells a cursor from a result.
	Progress bool
	// StoredAt is when it was last written.
	StoredAt time.Time
	// Size is the number of bytes of its JSON.
	Size int
	// Preview is the first 200 characters of its JSON.
	Preview string
}
