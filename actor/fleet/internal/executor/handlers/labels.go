package handlers

import (
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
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
	return record.LabelsAfter(set)
}

// parkedLabels returns the labels that the start of a job was parked with. start may be nil.
func (ex *Executor) parkedLabels(start *store.InboxEntry) ([]store.Label, error) {
	if !ex.isJobStart(start) {
		return nil, nil
	}
	labels, err := tables.Jobs{Store: ex.store.Sync()}.ParkedLabels(ex.ctx, start)
	return labels, fault.Unreachable(err)
}

// recordCancelledJob is [Executor.recordFinishedJob] for s, which cancels the job of start. start may be nil.
func (ex *Executor) recordCancelledJob(s *effects.Step, start *store.InboxEntry) {
	labels, err := ex.parkedLabels(start)
	s.Check(err)
	s.Commit.Labels = append(s.Commit.Labels, labels...)
	ex.recordFinishedJob(s.Commit.Execution, start, labels)
}
