package joblist

import (
	"cmp"
	"context"
	"encoding/json"
	"strconv"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/mending"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// Row is a job or a run.
type Row struct {
	ID, Definition string
	// Info has no Result, and of the Input what may be shown, which need not be JSON. For a run, SentAt is when it began,
	// and the attempts are those of a step or turn that holds it up.
	Info[jobrows.State]
	// IsRun tells that it is a workflow's run that has begun. Until then one cannot be told from a job.
	IsRun bool
	// Step is where a run stands, if that is known.
	Step record.Position
	// Seq is the number of its start while that waits in the inbox, and otherwise 0.
	Seq int64
	// StartID is the id of the event that starts it. It is empty for a finished job.
	StartID string
	// IsReusable tells that it is a run whose id can have further runs.
	IsReusable bool
	// CreatedAt tells the executions apart that have had one id. It is zero for a start and for an earlier job.
	CreatedAt time.Time
	// At is the time that gives it its place: when a start was sent, and when an execution last moved.
	At time.Time
	// ActiveAt is the time of its last attempt, step or end, or else when it was sent.
	ActiveAt time.Time
	// FailedAt is when the last attempt of a parked or retrying job has ended, if that is known.
	FailedAt time.Time
	// Rank orders the jobs of its id: see [tables.JobRow.Rank].
	Rank int64
	// Parent is the execution that has spawned it, or "".
	Parent string
	// Waiters are the parent and the calling runs, which hear of its end.
	Waiters []string
	// Prefix is the tenant under which it was enqueued, or "" if there is none or that is not known.
	Prefix string
	// Record is what a finished job has kept, or nil. Its input is not filtered by [Query.Show], and must not be displayed.
	Record *record.Job
	// RerunOf is the fingerprint of the job that this job runs again, or "".
	RerunOf string
	// AwaitedCode says which other code a run waits for, or is empty. Only [Stranded.Mark] sets it.
	AwaitedCode string

	// NoRetry says why one that has failed cannot be retried by itself, or is empty.
	NoRetry string
	// HasFailedByChild tells of a run whose retry would retry children.
	HasFailedByChild bool
	// IsEnding tells of a run that has been cancelled, and of a job that has gone to OnJobFailure.
	IsEnding bool
	// IsCompensating tells of an unfinished run whose function has returned an error.
	IsCompensating bool

	// failure is the error of the execution. The Error of a run may be that of a step instead.
	failure string
}

// IsEarlier reports whether it is a job that has given way to a later one at its id.
func (row *Row) IsEarlier() bool { return row.Seq == 0 && row.CreatedAt.IsZero() }

// rowOf returns false for an execution that is neither a job nor a run. The Input is still to be shown.
func rowOf(it *tables.JobRow) (Row, bool) {
	if start := it.Start; start != nil {
		info := InfoOf[jobrows.State](nil, start)
		row := Row{ID: start.ExecutionID, Definition: start.DefinitionID, Info: info, Seq: start.Seq, At: info.SentAt}
		row.describeStart(it)
		return row, true
	}
	x := it.Execution
	job, isKept := record.JobOf(x)
	row := Row{ID: x.ID, Definition: x.DefinitionID, Info: infoOfStored[jobrows.State](x, job), IsRun: record.IsRun(x), CreatedAt: x.CreatedAt, At: it.MovedAt}
	row.Result = nil
	row.Rank, row.Parent = it.Rank(), x.ParentID
	row.Waiters, row.Prefix, row.failure = record.WaitersOf(x), record.PrefixOf(x), x.Error
	if isKept {
		row.Record, row.RerunOf = &job, job.RerunOf()
	}
	row.ActiveAt = cmp.Or(x.FinishedAt, x.UpdatedAt, it.MovedAt)
	if it.Unreadable {
		row.Error = "Its stored state cannot be read."
	}
	if row.IsRun {
		row.describeRun(x, it.FirstEntry)
	} else if row.State == jobrows.Failed {
		row.NoRetry = mending.WhyFinal(x)
	}
	isRecord := row.Rank == tables.LastJob && !it.Unreadable && !record.MayBeJobOrRun(x)
	return row, row.IsRun || x.Status.Finished() && !isRecord
}

func (row *Row) describeStart(it *tables.JobRow) {
	parent, _ := record.ParentIn(&it.Start.Event)
	row.Rank, row.Parent = it.Rank(), parent.ID
	row.StartID = it.Start.Event.ID
	row.Waiters = record.WaitersIn(&it.Start.Event)
	row.Prefix = record.PrefixIn(&it.Start.Event)
	row.RerunOf = record.RerunIn(&it.Start.Event)
	row.IsEnding = lifecycle.IsExhausted(it.Start)
	row.NoteAttempt(it.Start)
	// An attempt's time is stored in milliseconds. Going by the end of that one misses no attempt just after Query.Since.
	row.ActiveAt = it.Start.Event.CreatedTime
	if !it.TriedAt.IsZero() {
		row.ActiveAt = it.TriedAt.Add(time.Millisecond - 1)
	}
	switch row.State {
	case jobrows.Running:
		row.ActiveAt = time.Now()
	case jobrows.Parked, jobrows.Retrying:
		row.FailedAt = it.TriedAt
	}
}

// When returns the time that lists show.
func (row Row) When() time.Time { return cmp.Or(row.FailedAt, row.At) }

// IsCancelling reports whether it is a run that has been cancelled, and still compensates or waits for its children.
func (row Row) IsCancelling() bool { return row.IsRun && row.IsEnding && row.FinishedAt.IsZero() }

// NoteAttempt gives a job that runs the beginning and the process of its attempt, if an event tells them.
func (row *Row) NoteAttempt(e *store.InboxEntry) {
	if _, note := inboxrow.SplitNote(e.Error); row.State == jobrows.Running && inboxrow.SaysRunning(note, time.Now()) {
		attempt := inboxrow.AttemptOf(note)
		row.BeganAt, row.Process = attempt.Since, attempt.Host+":"+strconv.Itoa(attempt.PID)
	}
}

func (row *Row) describeRun(x *store.Execution, firstEntry string) {
	row.Step, row.SentAt, row.Input = record.PositionIn(x), x.CreatedAt, inputOfRun(x, firstEntry)
	row.Attempts, row.AttemptsLeft = row.Step.Failed, row.Step.Left
	row.Error = cmp.Or(row.Step.Error, x.Error)
	h, _, _ := runlog.HeaderOf(x)
	row.StartID = h.Start
	row.IsReusable = record.IsReusable(x)
	row.IsEnding = h.Cancelled
	row.IsCompensating = h.Failure != nil && !x.Status.Finished()
	switch {
	case x.Status == store.StatusFailed:
		row.HasFailedByChild = len(h.Reopens) > 0
		if x.ParentID != "" || h.RetryFrom == "" && !row.HasFailedByChild {
			row.NoRetry = "it has no step to go on from"
		}
	case x.Status.Finished():
	case record.PhaseOf(x) == record.Halted:
		row.State = jobrows.Parked
	case x.Status == store.StatusSuspended:
		row.State = Suspended
	case row.Step.State == record.StepRetrying:
		row.State = jobrows.Retrying
	default:
		row.State = jobrows.Running
	}
}

// StateOfRun returns the state in which a run is listed.
func StateOfRun(x *store.Execution) jobrows.State {
	row, _ := rowOf(&tables.JobRow{Execution: x})
	return row.State
}

// inputOfRun returns nil if the journal is broken, which the run's own page reports.
func inputOfRun(x *store.Execution, firstEntry string) json.RawMessage {
	var buffered json.RawMessage
	if buffer, err := record.RunBuffer(x); err == nil {
		_, _ = buffer.Get("0", &buffered)
	}
	entry, err := runlog.Decode(0, cmp.Or(string(buffered), firstEntry))
	if err != nil {
		return nil
	}
	return entry.Value
}

// correctAttempts lets the jobs of a batch wait whose worker is gone.
func correctAttempts(ctx context.Context, s *store.Store, batch []*tables.JobRow) error {
	served := standing.Served{Store: s}
	for _, it := range batch {
		if it == nil {
			continue
		}
		if err := served.Correct(ctx, it.Start); err != nil {
			return err
		}
	}
	return nil
}
