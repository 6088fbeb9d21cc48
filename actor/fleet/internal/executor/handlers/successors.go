package handlers

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/store"
)

// cancelSuccessors passes a request to cancel on to the jobs of the same definition that s enqueues under generated ids. s is the
// step of a job that has ended all the same, and job is its start. Otherwise a chain of jobs would outrun the request.
//
// A successor at the job's own id needs none of this: see [record.MarkSuccessor].
func (ex *Executor) cancelSuccessors(s *effects.Step, job *store.InboxEntry) {
	isSuccessor := func(send store.Send) bool {
		if send.DefinitionID != ex.def.Name || send.Event.Kind != record.StartKind || send.ExecutionID == ex.id {
			return false
		}
		_, isGenerated := ids.Cut(send.ExecutionID)
		return isGenerated && !record.IsSubjectID(send.ExecutionID, record.PrefixIn(&send.Event), ex.def.Name)
	}
	if !ex.isJobStart(job) {
		return
	}
	ex.dropReplacedSuccessors(s)
	if !slices.ContainsFunc(s.Commit.Sends, isSuccessor) {
		return
	}
	// The worker may not have heard of the request yet. One that is stored after this read finds the job finished.
	requests, err := ex.inbox.Lasting(ex.ctx, func(e *store.InboxEntry) bool { return lifecycle.CancelsJob(e, job) })
	s.Check(fault.Unreachable(err))
	if len(requests) == 0 {
		return
	}
	for _, send := range s.Commit.Sends {
		if isSuccessor(send) && sentAfter(send) < slices.Max(requests) {
			s.SendUrgent(send.DefinitionID, send.ExecutionID, record.CancelKind)
		}
	}
}

// dropReplacedSuccessors keeps only those starts for the job's own subject that the job has enqueued since it last cancelled
// itself. A commit stores only its first start for a subject, so a cancelled start would displace its replacement.
func (ex *Executor) dropReplacedSuccessors(s *effects.Step) {
	isForOwnSubject := func(send store.Send) bool { return send.ExecutionID == ex.id && record.HasClaim(&send.Event) }
	var lastCancellation int64
	for _, send := range s.Commit.Sends {
		if isForOwnSubject(send) {
			lastCancellation = max(lastCancellation, sentAfter(send))
		}
	}
	isReplaced := func(send store.Send) bool { return isForOwnSubject(send) && sentAfter(send) < lastCancellation }
	s.Commit.Sends = slices.DeleteFunc(s.Commit.Sends, isReplaced)
}

// sentAfter returns the number of the event that a start follows: the request by which its sender has cancelled itself, or
// else the sender's own start. It is 0 without [record.MarkReplacement] or [record.MarkSuccessor].
func sentAfter(start store.Send) int64 { return record.SeqOf(&store.InboxEntry{Send: start}) }
