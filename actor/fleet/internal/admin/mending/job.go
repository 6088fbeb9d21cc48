package mending

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// MendSparingFailedJobs is like [Mend], but does not run a job again that has ended as failed, since OnJobFailure may
// have undone its work. It is for callers that have not asked for such jobs. It still replays the earlier jobs that are
// parked at the id.
func MendSparingFailedJobs(m Mender, ctx context.Context, s *Subject) Plan {
	p := Mend(m, ctx, s)
	if !p.HasFailedJob {
		return p
	}
	p = Plan{Err: refusal{s.ID, "mended", "it has ended"}}
	if earlier := m.beginningEvents(s.x, m.stuckEvents(s)); len(earlier) > 0 {
		p = replay(earlier)
	}
	p.HasFailedJob = true
	return p
}

// runAgainAndReplay is like runAgain, but also replays the earlier jobs that are parked at the id. It replays them
// after the commit, since the end of any of them would move the failed job to the id's history.
func (m Mender) runAgainAndReplay(s *Subject, job record.Job, earlier []*store.InboxEntry) Plan {
	p := m.runAgain(s, job)
	switch {
	case len(earlier) == 0:
		return p
	case p.Err != nil:
		return replay(earlier)
	}
	requeue := p.do
	p.do = func(ctx context.Context) error {
		if err := requeue(ctx); err != nil {
			return err
		}
		return m.Replay(ctx, process.Seqs(earlier)...)
	}
	return p
}

// runAgain returns the plan for a job that has ended as failed, and that the operator has named by its id alone.
func (m Mender) runAgain(s *Subject, job record.Job) Plan {
	start, err := startAgain(s.x, job)
	if err != nil {
		return Plan{Err: err}
	}
	if s.awaits(record.StartKind) {
		return Plan{Err: refusal{s.ID, "mended", "a later job is about to take its id"}}
	}
	return m.requeue(s, start)
}

// requeue returns the plan that makes the failed job of s queued and sends its start again. Both happen in one commit,
// so only one of two concurrent operators succeeds.
func (m Mender) requeue(s *Subject, start store.Send) Plan {
	p := Plan{Condition: failed, Cause: s.x.Error, HasFailedJob: true}
	p.do = func(ctx context.Context) error { return m.Commit(ctx, requeueCommit(s.x, start)) }
	return p
}

// requeueCommit returns the commit that makes the failed job x queued and sends start.
func requeueCommit(x *store.Execution, start store.Send) *store.Commit {
	send := dueNow(start)
	c := &store.Commit{Execution: record.Requeued(x), Sends: []store.Send{send}}
	record.SetParentFromStart(c.Execution, &store.InboxEntry{Send: send})
	if record.IsCall(&send.Event) { // a caller that repeats its key gets the new outcome
		tables.RemoveRepliesTo(c, x.ID, record.CallID(&send.Event))
	}
	return c
}

// WhyFinal returns why a job that has failed cannot run again, or "".
func WhyFinal(x *store.Execution) string {
	job, isKept := record.JobOf(x)
	if !isKept {
		return "it has not kept its input"
	}
	_, err := startAgain(x, job)
	return Why(err)
}

// startAgain returns the start event that runs the failed job x again, or a refusal.
func startAgain(x *store.Execution, job record.Job) (store.Send, error) {
	start, kept := job.StartAgain()
	if !kept {
		return store.Send{}, refusal{x.ID, "mended", "its input was too large or too deeply nested to keep"}
	}
	if run, called := record.CallingRunOf(&start); called {
		return store.Send{}, refusal{x.ID, "mended", "the run that has called it has acted on its failure; mend or restart " + run.ID}
	}
	return store.Send{DefinitionID: x.DefinitionID, ExecutionID: x.ID, Event: start}, nil
}

// dueNow sets the due time of a repeated start to now. The event retains the time of its first send, and would
// otherwise count as late since then.
func dueNow(start store.Send) store.Send {
	start.At = time.Now().Truncate(time.Millisecond)
	return start
}

// failedJob returns the stored record of the job, if s is a job that has ended as failed.
func (s *Subject) failedJob() (record.Job, bool) {
	if !s.hasFailed() {
		return record.Job{}, false
	}
	return record.JobOf(s.x)
}
