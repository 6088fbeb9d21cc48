package handlers

import (
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// The effects of a failed attempt are dropped. But operators look for a job by its labels above all when it has given up,
// so those of its last attempt are stored when it ends as failed, with its execution, or is parked, with its event.

// noteFailedLabels remembers the labels of the attempt for e, if that is a job and has failed with err.
func (ex *Executor) noteFailedLabels(e *store.InboxEntry, err error) {
	ex.batch.failedLabels = nil
	isJobAttempt := ex.isJobStart(e) && !lifecycle.IsExhausted(e)
	// The step's own error may be about a label that the store would refuse.
	if s := ex.batch.lastStep; err != nil && s != nil && s.Err == nil && isJobAttempt {
		ex.batch.failedLabels, ex.batch.failedSeq = s.Commit.Labels, e.Seq
	}
}

// labelsToPark returns the labels that the failed attempt for e has set, or nil if a commit would refuse them.
func (ex *Executor) labelsToPark(e *store.InboxEntry) map[string]string {
	set := ex.batch.failedLabels
	if len(set) == 0 || ex.batch.failedSeq != e.Seq || hidden.Of(ex.store.Sync()).Check(set, nil) != nil {
		return nil
	}
	labels := make(map[string]string)
	for _, l := range set {
		labels[l.Name] = l.Value
		if l.Value == "" {
			delete(labels, l.Name)
		}
	}
	return labels
}
