package record

import (
	"time"

	"github.com/quorate/quorate/store"
)

// A label holder is a placeholder that is stored only for the labels of a parked job. Programs must not notice it.

// labelHolder is its outcome. Unlike History, that is in a list's summary. The job's end replaces it.
const labelHolder = "fleet:labels"

// MarkLabelHolder records that x is stored only for its labels.
func MarkLabelHolder(x *store.Execution) { x.Outcome = labelHolder }

// IsLabelHolder reports whether a listed execution is stored only for its labels.
func IsLabelHolder(it *store.Summary) bool {
	return it.Status == store.StatusRunning && it.Outcome == labelHolder
}

// HoldsOnlyLabels is [IsLabelHolder] for a loaded execution. x may be nil.
func HoldsOnlyLabels(x *store.Execution) bool {
	return x != nil && IsLabelHolder(&store.Summary{Status: x.Status, Outcome: x.Outcome})
}

// replaceLabelHolder lets x begin now, as it would if nothing had been stored. That time tells which parked jobs are older.
func replaceLabelHolder(x *store.Execution) {
	if x.Outcome == labelHolder {
		x.Outcome, x.CreatedAt = "", time.Now()
	}
}
