package fleet

import (
	"context"
	"encoding/json"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// JobState is the state of a job, as reported by [Method.Info] and [Fleet.Jobs].
//
// Pausing or suspending a job does not change its state. Functions defined with [Debounce] run as timers
// rather than jobs, so they have no JobState. By default the same is true of [Periodic].
type JobState string

// The states of a job.
const (
	// JobScheduled means that the job is due later, because of [At] or [Again].
	JobScheduled = JobState(jobrows.Scheduled)
	// JobQueued means that the job is due. It is waiting for a worker, a limit, an earlier job with the same id, or
	// the end of a pause or suspension.
	JobQueued = JobState(jobrows.Queued)
	// JobRunning means that the job's function has been running for at least a second. Shorter attempts are never
	// reported as running. If the last worker dies, the job is queued or retrying once that worker's lease has ended.
	JobRunning = JobState(jobrows.Running)
	// JobRetrying means that an attempt has failed, and the job is waiting for its next attempt.
	JobRetrying = JobState(jobrows.Retrying)
	// JobParked means that the job has run out of attempts or returned a [Permanent] error. It has not ended: it
	// is kept as a dead letter until you retry, cancel or delete it.
	JobParked = JobState(jobrows.Parked)
	// JobSuspended means that an operator has suspended a workflow run. [Fleet.Jobs] reports it only for runs,
	// never for jobs.
	JobSuspended = JobState(joblist.Suspended)
	// JobDone means that the job has succeeded.
	JobDone = JobState(jobrows.Done)
	// JobFailed means that the job ended with an error instead of being parked. That happens with [OnJobFailure],
	// with [WithoutParking], and when a parent or a calling workflow gets the error.
	JobFailed = JobState(jobrows.Failed)
	// JobCancelled means that the job was cancelled or terminated.
	JobCancelled = JobState(jobrows.Cancelled)
)

// JobInfo describes a job's state, attempts, input and result. Attempts, Input and SentAt are missing for
// jobs that finished under release 0.4.
type JobInfo struct {
	State JobState
	// Attempts is the number of completed attempts. Retrying a parked or failed job resets it.
	Attempts int
	// AttemptsLeft is the number of remaining attempts, including one that is running. It is set only after the
	// first failure and before the last, and is 0 for a step whose attempts have no limit.
	AttemptsLeft int `json:",omitempty"`
	// NextAttempt is when a scheduled or retrying job is due.
	NextAttempt time.Time `json:",omitzero"`
	// Error is the error of the last failed attempt, even if a later attempt succeeded.
	Error string `json:",omitempty"`
	// EarlierErrors holds the first lines of up to four errors that occurred before the one in Error, oldest first.
	// The job's first error is always kept, and repeated errors are dropped before distinct ones. A manual retry
	// does not clear them.
	EarlierErrors []string `json:",omitempty"`
	// Stack is the stack trace if the job ended as failed because of a panic. In other states, a panic's stack
	// trace is part of Error, after its first line.
	Stack string `json:",omitempty"`
	// SentAt is when the job was enqueued, and FinishedAt is when it ended.
	SentAt, FinishedAt time.Time `json:",omitzero"`
	// Input is the job's input. For a done or cancelled job, it is nil if the input exceeded 64 KiB or the job
	// uses [WithoutRecord].
	Input json.RawMessage `json:",omitempty"`
	// Result is the value that the job returned. It is nil unless the job is done.
	Result json.RawMessage `json:",omitempty"`
	// BeganAt, Took and Process describe the last attempt of a finished job. Process has the form "host:pid". All
	// three are zero if another process ended the job after that attempt, for example with [Fleet.Terminate].
	BeganAt time.Time     `json:",omitzero"`
	Took    time.Duration `json:",omitempty"`
	Process string        `json:",omitempty"`
	// Key identifies a failed job for [Fleet.MendJob]. It is empty in other states, and if the job's input was
	// too large to keep.
	Key string `json:",omitempty"`
}

// Info returns the current state of the job with the given id. It does not wait for the job to finish.
//
// If several jobs share the id, Info describes the first unfinished job in that id's queue. If there is none, it
// describes the job that ended last. Info ignores a parked job once a later job with the same id has ended.
//
// Info returns the same errors as [Method.Load]. The error also matches [store.ErrInvalid] if this process
// has defined the method as something other than a job.
//
// A process that has not registered the definition cannot tell a workflow from a job. For a workflow run,
// Info then reports the same state as [Fleet.Jobs].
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
	served := standing.Served{Store: a.Fleet.store.Sync()}
	if err := served.Correct(ctx, start); err != nil {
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
