package record

import "time"

// Waits is a worker's report on the due events of a definition. Only the worker knows which of them wait at a limit.
// The view quorate_demand reads the two counts by their JSON names.
type Waits struct {
	// Oldest is the time since which the oldest event has been due.
	Oldest time.Time `json:"oldest"`
	// ForWorker is the longest wait that neither a limit nor a healthy handler of the same execution explains, and
	// HeldBack the longest of the others.
	ForWorker time.Duration `json:"for_worker"`
	HeldBack  time.Duration `json:"held_back"`
	// AtLimits counts the executions that wait at a limit. Active counts the executions that have a worker or wait for
	// one.
	AtLimits int `json:"at_limits"`
	Active   int `json:"active"`
}

// Add merges the report of another process into w.
func (w *Waits) Add(other Waits) {
	if w.Oldest.IsZero() || other.Oldest.Before(w.Oldest) {
		w.Oldest = other.Oldest
	}
	w.ForWorker = max(w.ForWorker, other.ForWorker)
	w.HeldBack = max(w.HeldBack, other.HeldBack)
	w.AtLimits += other.AtLimits
	w.Active += other.Active
}
