package record

import "time"

// Waits is what a worker reports of a definition's due events. Only it knows which of them wait at a limit.
// The view quorate_demand reads the two counts by their names.
type Waits struct {
	// Oldest is since when the oldest of them has been due.
	Oldest time.Time `json:"oldest"`
	// ForWorker is the longest wait that neither a limit nor a healthy handler of the same execution explains, and
	// HeldBack the longest of the others.
	ForWorker time.Duration `json:"for_worker"`
	HeldBack  time.Duration `json:"held_back"`
	// AtLimits counts the executions that wait at a limit which is reached, and Active those that have or lack a worker.
	AtLimits int `json:"at_limits"`
	Active   int `json:"active"`
}

// Add takes in the report of another process.
func (w *Waits) Add(other Waits) {
	if w.Oldest.IsZero() || other.Oldest.Before(w.Oldest) {
		w.Oldest = other.Oldest
	}
	w.ForWorker = max(w.ForWorker, other.ForWorker)
	w.HeldBack = max(w.HeldBack, other.HeldBack)
	w.AtLimits += other.AtLimits
	w.Active += other.Active
}
