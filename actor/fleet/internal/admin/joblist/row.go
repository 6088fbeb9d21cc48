package joblist

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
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
	// Info has no Result. Its Input is only the part that may be shown, which need not be JSON. For a run, SentAt is
	// when the run began, and the attempts belong to the step or turn that blocks it.
	Info[jobrows.State]
	// IsRun is true for a workflow run that has begun. Until then, a run cannot be distinguished from a job.
	IsRun bool
	// Step is the position of a run, if known.
	Step record.Position
	// Seq is the sequence number of the start event while it waits in the inbox, and otherwise 0.
	Seq int64
	// StartID is the id of the start event. It is empty for a finished job.
	StartID string
	// IsReusable is true for a run whose id can have further runs.
	IsReusable bool
	// CreatedAt distinguishes the executions that have had the same id. It is zero for a start and for an earlier job.
	CreatedAt time.Time
	// At determines the row's place in the list. It is when a start was sent, or when an execution last moved.
	At time.Time
	// ActiveAt is the time of its last attempt, step or end, or else when it was sent.
	ActiveAt time.Time
	// FailedAt is when the last attempt of a parked or retrying job has ended, if that is known.
	FailedAt time.Time
	// Labels are its own, and not those that other jobs have given its id. A job that has not ended has them only while
	// it is parked. They are not filtered by [Query.Show].
	Labels []store.Label
	// Rank orders the jobs of its id: see [tables.JobRow.Rank].
	Rank int64
	// Parent is the execution that has spawned it, or "".
	Parent string
	// Waiters are the parent and the calling runs, which are notified of its end.
	Waiters []string
	// Prefix is the tenant under which it was enqueued, or "" if there is none or that is not known.
	Prefix string
	// IsPrefixOfSender is [record.Tenant.IsOfSender] for a finished job.
	IsPrefixOfSender bool
	// Record is the stored record of a finished job, or nil. Its input is not filtered by [Query.Show], and must not be
	// displayed.
	Record *record.Job
	// Output is the result of a finished job. It is not filtered by [Query.Show] either.
	Output json.RawMessage
	// RerunOf is the fingerprint of the job that this job runs again, or "".
	RerunOf string
	// AwaitedCode says which other code a job or run waits for, or is empty. For a run, only [Stranded.Mark] sets it.
	AwaitedCode string

	// NoRetry says why a failed job or run cannot be retried on its own, or is empty.
	NoRetry string
	// HasFailedByChild is true for a run whose retry would retry children.
	HasFailedByChild bool
	// IsEnding is true for a run that has been cancelled, and for a job that has gone to OnJobFailure.
	IsEnding bool
	// HasLargeInput is true for a start whose input would not be kept after a cancellation.
	HasLargeInput bool
	// IsCompensating is true for an unfinished run whose function has returned an error.
	IsCompensating bool

	// failure is the error of the execution or the start. For a run, Error may be a step's error instead.
	failure string
	// facts are those of a run.
	facts standing.RunFacts
}

// IsEarlier reports whether row is a job that a later job has replaced at its id.
func (row *Row) IsEarlier() bool { return row.Seq == 0 && row.CreatedAt.IsZero() }

// rowOf converts a row of a table. It returns false for an execution that is neither a job nor a run. The Input has not
// been filtered by [Query.Show] yet.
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
	row.Output, row.Result = row.Result, nil
	row.Rank, row.Parent = it.Rank(), x.ParentID
	row.Waiters, row.Prefix, row.failure = record.WaitersOf(x), record.PrefixOf(x), x.Error
	row.IsPrefixOfSender = record.TenantOf(x).IsOfSender
	if isKept {
		row.Record, row.RerunOf = &job, job.RerunOf()
	}
	row.Labels = record.SortedLabels(job.Labels)
	if isOnlyCommit := x.Version == 1; row.IsRun || isOnlyCommit { // The labels of the id are all its own.
		row.Labels = it.Labels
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
	row.Labels = it.Labels
	row.failure, _ = inboxrow.SplitNote(it.Start.Error)
	row.Waiters = record.WaitersIn(&it.Start.Event)
	row.Prefix = record.PrefixIn(&it.Start.Event)
	row.RerunOf = record.RerunIn(&it.Start.Event)
	row.IsEnding = lifecycle.IsExhausted(it.Start)
	row.HasLargeInput = record.HasLargeInput(&it.Start.Event)
	row.NoteAttempt(it.Start)
	if it.Start.Passed && !it.Start.Parked && it.Start.Crashes == 0 {
		row.AwaitedCode = cmp.Or(record.TypeAwaited(it.Start.Error), record.CodeAwaited(it.Start.Error))
	}
	// An attempt's time is stored in milliseconds. Using the end of that millisecond misses no attempt just after
	// Query.Since.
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

// LabelValues returns its labels by name.
func (row Row) LabelValues() map[string]string { return record.LabelsAfter(row.Labels) }

// Digest returns the [record.DigestOfStart] of a job, or 0 if that is not known.
func (row Row) Digest() uint32 {
	switch {
	case row.StartID != "":
		return record.DigestOfStart(row.StartID)
	case row.Record == nil:
		return 0
	case row.Record.Key != "":
		return record.DigestOfStart(row.Record.Key)
	}
	return row.Record.Digest
}

// When returns the time that lists show.
func (row Row) When() time.Time { return cmp.Or(row.FailedAt, row.At) }

// StateName returns the state as pages and commands show it.
func (row Row) StateName() string {
	if !row.IsRun {
		return string(row.State)
	}
	facts := row.facts
	if row.Step.State == record.StepWaiting {
		facts.Step = record.StepWaiting
	}
	return facts.String()
}

// Position returns where a run stands, as in "sleeping at “reminder”", or "".
func (row Row) Position() string {
	switch at := row.Step; {
	case at.Step == "":
		return ""
	case string(at.State) == string(row.State):
		return "at “" + at.Step + "”"
	default:
		return string(at.State) + " at “" + at.Step + "”"
	}
}

// NoteAttempt sets BeganAt and Process of a running job, if the note on e has them.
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
	row.facts = standing.FactsOfRun(x)
	if !x.Status.Finished() {
		row.State = row.facts.State()
	}
	if x.Status == store.StatusFailed {
		row.HasFailedByChild = len(h.Reopens) > 0
		if x.ParentID != "" || h.RetryFrom == "" && !row.HasFailedByChild {
			row.NoRetry = "it has no step to go on from"
		}
	}
}

// markCancelling notes the requests to cancel that the runs of a page have not handled yet.
func markCancelling(ctx context.Context, s *store.Store, rows []Row) error {
	var ids []string
	for _, row := range rows {
		if row.IsRun && row.FinishedAt.IsZero() {
			ids = append(ids, row.ID)
		}
	}
	requests, err := tables.Inbox{Store: s}.CancelsAt(ctx, ids)
	for i, row := range rows {
		cancelsRow := func(e store.InboxEntry) bool { return e.ExecutionID == row.ID && lifecycle.IsCancelRequest(&e) }
		if slices.ContainsFunc(requests, cancelsRow) {
			rows[i].facts.IsCancelled = true
		}
	}
	return err
}

// StateOfRun returns the state in which a run is listed.
func StateOfRun(x *store.Execution) jobrows.State {
	row, _ := rowOf(&tables.JobRow{Execution: x})
	return row.State
}

// inputOfRun returns the input of a run. It returns nil if the journal is broken, which the run's own page reports.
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

// correctAttempts marks the jobs of a batch as waiting instead of running if their worker is gone.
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
