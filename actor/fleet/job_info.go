package fleet

import (
	"context"
	"encoding/json"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// JobState is how a job stands: see [Method.Info].
//
// A job keeps its state while it is paused or suspended. The functions of [Debounce], and by default of [Periodic], are
// timers, and have no such state.
type JobState string

// The states of a job.
const (
	// JobScheduled is due later, by [At] or [Again].
	JobScheduled = JobState(jobrows.Scheduled)
	// JobQueued is due, and waits for a worker, a limit, an earlier job of its id, or the end of a pause or suspension.
	JobQueued = JobState(jobrows.Queued)
	// JobRunning has been in its function for a second or more. A shorter attempt is not seen.
	JobRunning = JobState(jobrows.Running)
	// JobRetrying has failed, and has a next attempt.
	JobRetrying = JobState(jobrows.Retrying)
	// JobParked has run out of attempts, and waits for an operator.
	JobParked = JobState(jobrows.Parked)
	// JobSuspended is the state in [Fleet.Jobs] of a run that an operator holds. No job has it.
	JobSuspended = JobState(joblist.Suspended)
	// JobDone has succeeded.
	JobDone = JobState(jobrows.Done)
	// JobFailed has ended through [OnJobFailure] or [WithoutParking], or has failed the call of a workflow.
	JobFailed = JobState(jobrows.Failed)
	// JobCancelled was cancelled or terminated.
	JobCancelled = JobState(jobrows.Cancelled)
)

// JobInfo is what there is to know about a job. One that release 0.4 has ended has kept neither its attempts, nor its
// input, nor SentAt.
type JobInfo struct {
	State JobState
	// Attempts is how many have ended. A mend begins the count anew.
	Attempts int
	// AttemptsLeft is how many more it may have, with one that is running. It is set only between the first failure and the last.
	AttemptsLeft int `json:",omitempty"`
	// NextAttempt is when a job is due that is scheduled or retrying.
	NextAttempt time.Time `json:",omitzero"`
	// Error is that of the last attempt that has failed, even if a later one has succeeded.
	Error string `json:",omitempty"`
	// EarlierErrors are the first lines of up to four errors before that one, the latest last. The very first error
	// is among them, and repeated ones make room first. A mend keeps them.
	EarlierErrors []string `json:",omitempty"`
	// Stack is that of the panic by which it has ended as failed. In other states, a stack follows the first line of Error.
	Stack string `json:",omitempty"`
	// SentAt is when it was sent, and FinishedAt when it has ended.
	SentAt, FinishedAt time.Time `json:",omitzero"`
	// Input is what it was sent. After an end other than a failure, it is nil if it had over 64 KiB or the job has [WithoutRecord].
	Input json.RawMessage `json:",omitempty"`
	// Result is nil unless it is done.
	Result json.RawMessage `json:",omitempty"`
	// BeganAt, Took and Process tell of the last attempt of a job that has ended. Process is "host:pid". They are stored with the
	// end, so they are zero if another process has ended the job after that attempt, as by [Fleet.Terminate].
	BeganAt time.Time     `json:",omitzero"`
	Took    time.Duration `json:",omitempty"`
	Process string        `json:",omitempty"`
	// Key names a failed job for [Fleet.MendJob]. It is empty for other jobs, and for one whose input was too large to keep.
	Key string `json:",omitempty"`
}

// Info tells how the job at an id stands, without waiting for it. If several jobs wait there, it is the one whose turn it
// is, and if none waits, the one that has ended last. A parked job counts as waiting until a later one has ended. The errors are
// those of [Method.Load], and [store.ErrInvalid] if this process has defined the method as anything but a job.
//
// A process that only sends cannot tell a workflow from a job. For a run it reports the same state as [Fleet.Jobs].
func (m *Method[In, Out]) Info(ctx context.Context, id string) (JobInfo, error) {
	return hidden.Of(&m.addressed).info(ctx, id)
}

func (a *address) info(ctx context.Context, id string) (JobInfo, error) {
	if err := a.checkIsJob(); err != nil {
		return JobInfo{}, err
	}
	x, start, err := a.Fleet.queued.Job(ctx, a.Definition, id)
	if err != nil {
		return JobInfo{}, err
	}
	info := jobInfo(x, start)
	if x != nil && record.IsRun(x) && !x.Status.Finished() {
		info.describeRun(x)
	}
	return info, nil
}

// describeRun takes the state of an unfinished run from its current step, as [Fleet.Jobs] does.
func (info *JobInfo) describeRun(x *store.Execution) {
	step := record.PositionIn(x)
	info.State = JobState(joblist.StateOfRun(x))
	if step.Failed > 0 {
		info.Attempts = step.Failed
		info.AttemptsLeft = step.Left
		info.Error = step.Error
	}
}

// checkIsJob refuses a method that this process knows to be something else.
func (a *address) checkIsJob() error {
	rules := a.Fleet.rulesOf(a.Definition)
	if a.Kind != Start || rules != nil && !rules.Job {
		return &store.InvalidError{Field: "method", Reason: "is not that of a job"}
	}
	return nil
}

// jobInfo describes the job whose start waits. If start is nil, it describes the one that x has stored.
func jobInfo(x *store.Execution, start *store.InboxEntry) JobInfo {
	return JobInfo(joblist.InfoOf[JobState](x, start))
}

// inspectJob returns the [Inspection.Job] of an execution of a definition.
func (f *Fleet) inspectJob(definition string, in *Inspection) *JobInfo {
	x, rules := in.Execution, f.rulesOf(definition)
	if rules != nil && !rules.Job {
		return nil
	}
	start := lifecycle.NextJob(definition, x, in.Waiting, time.Now())
	if start == nil && x == nil {
		return nil
	}
	if rules == nil && !mayBeJob(x, start) {
		return nil
	}
	return new(jobInfo(x, start))
}

// mayBeJob is for a process that lacks the definition. Until a start has been handled, such a process cannot tell a job's
// from that of a workflow or a child.
func mayBeJob(x *store.Execution, start *store.InboxEntry) bool {
	if x == nil {
		return start.Err == nil
	}
	if _, kept := record.JobOf(x); kept {
		return true
	}
	mayBegin := !record.HasStarted(x) || record.PhaseOf(x) == record.Reusable
	return start != nil && mayBegin && !record.IsRun(x)
}
