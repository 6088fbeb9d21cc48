package handlers

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// batch is events that one commit handles.
type batch struct {
	commit store.Commit // what they have made so far
	events []*store.InboxEntry
	first  bool // the execution has handled no event before the current one
	ran    bool // a handler has; otherwise there is nothing to store
	failed bool // a handler has ended the execution as failed
	hasSQL bool // the next handler may want to read what it writes

	restarted bool           // the commit's execution replaces the finished one that is stored
	attempt   record.Attempt // of a job's function, for the current event; or zero

	duplicate *store.InboxEntry // that the last unique job stands for, or nil

	family effects.Family
	tracer *tracer

	// They spare most tasks an allocation each.
	oneTake  [1]int64
	oneReply [1]store.Reply
}

// hasTaken reports whether it has handled the event with a number.
func (b *batch) hasTaken(seq int64) bool {
	return slices.ContainsFunc(b.events, func(e *store.InboxEntry) bool { return e.Seq == seq })
}

// maxWait is for how long what a handler made may wait for later ones to share its commit.
const maxWait = 100 * time.Millisecond

// maxBatchBytes ends a batch of large events, whose results would be too much for one commit.
const maxBatchBytes = 4 << 20

// Handle lets handlers run, each on the state that the one before it has left.
func (t *Executor) Handle(events []*store.InboxEntry) (out attempt.Outcome) {
	t.batch = batch{events: events[:0:0], commit: store.Commit{Execution: t.State}, family: effects.NewFamily(t.ctx, t.store.Sync(), t.State)}
	t.batch.commit.Takes, t.batch.commit.Replies = t.batch.oneTake[:0], t.batch.oneReply[:0]
	if t.def.Trace {
		t.batch.tracer = &tracer{payloads: t.def.Payloads}
	}
	if err := t.prefetchChildren(events); fault.IsUnreachable(err) { // any other error comes again with its event
		return attempt.Outcome{Err: err}
	}
	began, bytes, started := time.Now(), 0, record.HasStarted(t.State)
	for i, e := range events {
		x := t.batch.commit.Execution
		if i > 0 && !t.hasRoomFor(e, bytes, began) {
			break // the others wait for the next commit
		}
		bytes += len(e.Event.Data.Raw())
		if t.def.Restarts(x, e) { // in memory: nothing of that is stored unless a step succeeds
			x, started, t.batch.restarted = record.Restarted(x), false, true
			t.batch.commit.Execution, t.batch.family = x, effects.NewFamily(t.ctx, t.store.Sync(), x)
		}
		if t.def.Overtakes(x, e) { // likewise
			x = record.WithoutParent(x)
			t.batch.commit.Execution = x
		}
		t.batch.tracer.begin(e)
		t.batch.attempt = record.Attempt{}
		t.batch.first = !started && (!t.batch.ran || record.IsPlaceholder(x))
		verdict, replied := t.def.Decide(x, t.batch.first, t.batch.commit.Stops, e), len(t.batch.commit.Replies)
		if t.task.Scheduled.Direct != nil && (verdict != lifecycle.Handle || t.batch.first) {
			break
		}
		if t.task.Scheduled.Housekeeping && t.def.mayRunCode(verdict, x) {
			out.NeedsWorker = i == 0
			break
		}
		out.Err, out.Suspended = t.variant.Apply(verdict, e), verdict == lifecycle.Wait
		out.Err = t.failGivenUpJob(e, verdict, out.Err)
		if record.IsCall(&e.Event) {
			out.Err = t.answer(e, verdict, replied, out.Err)
		}
		if out.Err != nil || out.Suspended {
			break
		}
		t.batch.events = events[: i+1 : i+1]
		t.batch.commit.Take(e)
		t.batch.tracer.end()
	}
	if t.def.Reuse {
		t.markReusable()
		if kind := events[0].Event.Kind; kind == record.CancelKind || kind == record.WakeKind {
			out.Withdrawn = record.WithdrawnUpTo.Of(t.batch.commit.Execution)
			out.WithdrawnAt = record.WithdrawnAt(t.batch.commit.Execution)
		}
	}
	t.SaveFamily(&t.batch.commit)
	contents := hidden.Of(t.store.Sync()).Contents(&t.batch.commit)
	t.task.Scheduled.HasSQL = contents.HasStatements
	t.task.Scheduled.CommitBytes = contents.Bytes
	t.task.Scheduled.StateBytes = max(sched.StateSize(t.State), contents.LoadedBytes)
	out.Handled = len(t.batch.events)
	out.Ending = t.ending(events[0], out)
	return out
}

// hasRoomFor reports whether another event may join a batch that began at a time, and whose events have so many bytes.
func (t *Executor) hasRoomFor(e *store.InboxEntry, bytes int, began time.Time) bool {
	b := &t.batch
	isFull := bytes > maxBatchBytes || b.tracer.isFull() || b.hasSQL
	// Events are dropped only for an end that is stored.
	hasUnstoredEnd := b.ran && b.commit.Execution.Status.Finished()
	mayHaveEarlierJob := b.ran && t.def.Job // a commit has room for one
	if isFull || hasUnstoredEnd || mayHaveEarlierJob || time.Since(began) > maxWait {
		return false
	}
	h := t.def.handler(e.Event.Kind)
	return (h == nil || h.isQuick()) && t.host.Owned()
}

// Pending returns the commit that the batch has made so far.
func (t *Executor) Pending() *store.Commit { return &t.batch.commit }

// SaveFamily adds the children that have changed to a commit.
func (t *Executor) SaveFamily(c *store.Commit) {
	t.batch.family.Save(c, func() bool { return t.process.IsUpgraded(t.ctx, t.def.Name) })
}

// prefetchChildren looks up the children whose ends are among events.
func (t *Executor) prefetchChildren(events []*store.InboxEntry) error {
	var ids []string
	for _, e := range events {
		if id := record.EndedChild(&e.Event); id != "" {
			ids = append(ids, id)
		}
	}
	if len(ids) == 0 || t.batch.commit.Execution.Status != store.StatusRunning {
		return nil
	}
	return t.batch.family.Prefetch(ids...)
}

// StepFor begins the step for an event, on the state that the batch has reached.
func (t *Executor) StepFor(e *store.InboxEntry) *effects.Step {
	both := t.memory.takeStep()
	both.x = *t.batch.commit.Execution
	record.Adopt(&both.x, e)
	both.step = effects.Step{ID: t.id, Attempt: e.Attempts + 1, Event: e.Event, Commit: store.Commit{Execution: &both.x}, Memo: &t.memo, Family: &t.batch.family, Rules: &t.def.Rules}
	return &both.step
}

// Add adds what a step has made, unless it has failed.
func (t *Executor) Add(s *effects.Step) error {
	if s.Err != nil {
		return s.Err
	}
	t.batch.ran, t.batch.hasSQL = true, s.HasSQL
	t.batch.tracer.add(&s.Commit)
	t.batch.family.Apply(s.Changed)
	t.batch.commit.Join(&s.Commit)
	return nil
}

// answer sees to it that a call which the batch takes has a reply, and returns the event's error in place
// of err. before is the number of replies to earlier events.
func (t *Executor) answer(e *store.InboxEntry, verdict lifecycle.Verdict, before int, err error) error {
	t.process.Answers.Store(true)
	var r store.Reply
	switch rejected, stepped := t.process.Rejected(err), verdict == lifecycle.Handle || verdict == lifecycle.Collect; {
	case rejected != nil:
		t.batch.tracer.rejected(rejected)
		r, err = replies.Rejection(&e.Event, rejected.Storable(), err)
		// Only a commit finds out whether the handler saw the newest state.
		t.batch.ran = t.batch.ran || isRemembered(t.State) && record.HasStarted(t.State)
		if err == nil && record.IsHaltedBy(t.batch.commit.Execution, e) {
			t.endHalt()
		}
	case err != nil, verdict == lifecycle.Wait, len(t.batch.commit.Replies) > before, stepped && t.def.Workflow: // a run replies when it ends
		return err
	case stepped && lifecycle.IsExhausted(e):
		r, err = replies.CallFailed.Encode(&e.Event, errortext.Storable(e.ExhaustedBy, errortext.MaxText))
	case stepped:
		r = replies.CallHandled.To(&e.Event)
	case record.IsWithdrawn(t.batch.commit.Execution, e):
		r = replies.CallDiscarded.To(&e.Event)
	default:
		r = replies.CallStrayed.To(&e.Event)
	}
	if err == nil {
		t.batch.commit.Replies = append(t.batch.commit.Replies, r)
	}
	return err
}

// endHalt lets the execution go on when the event that halted it is taken without a step.
func (t *Executor) endHalt() {
	x := t.batch.commit.Execution.Clone()
	record.KeepUnstarted(x)
	record.GoOn(x)
	t.batch.commit.Execution, t.batch.ran = x, true
}
