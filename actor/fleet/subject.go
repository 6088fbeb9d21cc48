package fleet

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
)

// For names the subject of a job or a run, such as an order number, and allows only one job or run per subject at a time.
// It works with [Method.Enqueue], [Method.EnqueueTx], [Method.EnqueueStatements] and [EnqueueTo].
//
// For derives the id from the prefix of the tenant (see [Under]), the definition and the subject: see [Method.IDFor]. While other
// work holds that id, nothing is enqueued and the receipt has Duplicate set. The existing job or run keeps its input
// and due time.
//
// A request with For fails with [store.ErrInvalid] if the subject is empty, if a [Once] key is given too, or if the
// caller gives an id, as with [Method.Send].
//
// # Jobs
//
// New jobs for a subject are dropped as duplicates until the existing job ends, is parked, or its cancellation is
// requested. To replace a job, cancel it and enqueue again, even from within that job. A running job may itself enqueue one job for its own
// subject, which runs after it. Jobs for one subject run one at a time, even if an old job is retried while a newer
// one runs.
//
// If your data changes after a running job has read it, a new request is dropped as a duplicate, and the job misses
// the change. Add [Unique] if the job must see every change. Requests are then never reported as duplicates, and the
// job runs once more after the current one.
//
// # Workflows
//
// New workflow runs for a subject are dropped as duplicates for as long as the existing run is stored, even after it
// has finished. With [WithReuse], they are dropped only until that run ends or its cancellation is requested.
//
// Unlike a job, a run cannot enqueue its own successor, so use ContinueAsNew instead. With WithReuse, [EnqueueTo]
// fails with [store.ErrInvalid] if a run passes its own subject to For.
//
// # Rare cases
//
//   - If a run is cancelled or terminated before it begins, a process that has not defined the workflow may accept
//     another enqueue for the same subject, until a worker has removed the first request. Unless the workflow has
//     [WithReuse], no second run starts: the worker drops the new request and logs a warning.
//   - While a cancelled run compensates, a replacement run that you enqueue for the same subject is not listed, and
//     [Fleet.CancelJobs] skips the id. Use [Fleet.Cancel] to cancel the replacement.
//   - Each enqueue scans the parked jobs of its subject, so it slows down if they pile up. Retry or delete them.
func For(subject string) SendOption {
	return func(s *sending) {
		s.subject = subject
		if subject == "" {
			s.invalid = &store.InvalidError{Field: "For", Reason: "has an empty subject"}
		}
	}
}

// IDFor returns the id of the job or run that is enqueued with [For], such as "acme/sync:17". Use it to read the status
// of that work, to cancel it, or to send it messages. prefix is that of the tenant, or "". IDFor does not access
// the database.
//
// The characters / and % in a subject are percent-encoded. The id contains a hash of the subject instead if the
// subject is longer than 128 bytes after that encoding, has control characters, or is not valid UTF-8. Any other
// subject is readable in the id, and therefore in logs.
func (m *Method[In, Out]) IDFor(prefix, subject string) string {
	return record.SubjectID(prefix, hidden.Of(&m.addressed).Definition, subject)
}

// claimSubject makes a start with a subject conditional on its id being free.
func (f *Fleet) claimSubject(ctx context.Context, s *sending) error {
	if s.once != "" {
		return &store.InvalidError{Field: "For", Reason: "cannot be combined with Once; use Once for a request that may arrive twice, and For for work that must not pile up"}
	}
	if record.IsUnique(&s.Event) {
		return nil // Each unique start is stored, and the job merges them.
	}
	var claim plan.Claim
	switch rules := f.process.Rules(s.DefinitionID); {
	case rules == nil:
		claim.Reuse = plan.ReuseUnknown
	case !rules.Job && !rules.Workflow:
		return &store.InvalidError{Field: "For", Reason: "is only for jobs and workflows; use Send"}
	case rules.Reuse:
		claim.Reuse = plan.Reused
	default:
		claim.Reuse = plan.NotReused
	}
	claim.Own, claim.Merged = invoke.OwnStarts(ctx, s.ExecutionID)
	record.ClaimSubject(&s.Event, claim)
	if !hidden.Of(f.store.Sync()).Searches().Jobs {
		f.process.WarnOfMistake(s.DefinitionID, s.ExecutionID,
			"fleet: an index is missing, so each enqueue with For reads the whole inbox; run quorate migrate")
	}
	return nil
}

// checkSuccessor refuses an EnqueueTo by which a run with WithReuse would start its own successor. The run still holds its
// subject unless the step's commit happens to end it, and no receipt could report that the start was dropped.
func (f *Fleet) checkSuccessor(ctx context.Context, s *sending) error {
	rules := f.process.Rules(s.DefinitionID)
	isReusedWorkflow := rules != nil && rules.Workflow && rules.Reuse
	if isReusedWorkflow && Current(ctx).ID == s.ExecutionID {
		return &store.InvalidError{Field: "For", Reason: "names the subject that the calling run still holds; use Run.ContinueAsNew to start over"}
	}
	return nil
}

// markIfSuccessor decides which requests to cancel cover a start that a running job sends to its own id.
func (f *Fleet) markIfSuccessor(ctx context.Context, s *sending) error {
	call := invoke.CallOf(ctx)
	if call == nil || s.Event.Kind != Start || !call.IsRunningJob(f.store, s.DefinitionID, s.ExecutionID) {
		return nil
	}
	record.MarkSuccessor(&s.Event, call.Event)
	return markIfReplacement(call, s)
}

// markIfReplacement keeps a job's own request to cancel from covering a start that the job sends afterwards.
func markIfReplacement(call *invoke.Call, s *sending) error {
	request, err := call.ReplacedAt()
	if request > 0 {
		record.MarkReplacement(&s.Event, request)
	}
	return err
}
