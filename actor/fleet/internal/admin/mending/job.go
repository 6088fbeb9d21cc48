package mending

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// MendSparingFailedJobs is [Mend] for those who have not asked for jobs that have ended, whose work OnJobFailure may
// have undone. It still replays the earlier jobs that are parked at such an id.
func MendSparingFailedJobs(m Mender, ctx context.Context, s *Subject) Plan {
	p := Mend(m, ctx, s)
	if !p.HasFailedJob {
		return p
	}
	p = Plan{Err: refusal{s.ID, "mended", "it has ended"}}
	if earlier := m.beginningEvents(s.x, s.stuckEvents()); len(earlier) > 0 {
		p = replay(earlier)
	}
	p.HasFailedJob = true
	return p
}

// runAgainAndReplay is runAgain that also replays the earlier jobs that are parked at the id. They follow the commit, since
// the end of any of them would make the failed job an earlier one.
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

// runAgain is for a job that has ended as failed, and is named by its id alone.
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

// requeue makes the failed job of a subject queued and sends its start once more. That is one commit, so of two operators only
// one succeeds.
func (m Mender) requeue(s *Subject, start store.Send) Plan {
	p := Plan{Condition: failed, Cause: s.x.Error, HasFailedJob: true}
	p.do = func(ctx context.Context) error { return m.Commit(ctx, requeueCommit(s.x, start)) }
	return p
}

// requeueing returns that commit.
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

// startAgain returns the start that runs the failed job x again, or the refusal.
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

// dueNow gives such a start a due time. It keeps the time of its first send, and would otherwise count as late since then.
func dueNow(start store.Send) store.Send {
	start.At = time.Now().Truncate(time.Millisecond)
	return start
}

// failedJob returns what the subject has kept, if it is a job that has ended as failed.
func (s *Subject) failedJob() (record.Job, bool) {
	if !s.hasFailed() {
		return record.Job{}, false
	}
	return record.JobOf(s.x)
}
