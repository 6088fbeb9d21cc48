package handlers

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/attempt"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/fault"
	"github.com/quorate/quorate/actor/fleet/internal/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/replies"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// fold is events that one commit handles.
type fold struct {
	Next   store.Commit // what they have made so far
	events []*store.InboxEntry
	first  bool // the execution has handled no event before the current one
	ran    bool // a handler has; otherwise there is nothing to store
	failed bool // a handler has ended the execution as failed
	hasSQL bool // the next handler may want to read what it writes

	duplicate *store.InboxEntry // that the last unique job stands for, or nil

	family effects.Family
	tracer *tracer

	// They spare most tasks an allocation each.
	oneTake  [1]int64
	oneReply [1]store.Reply
}

// hasTaken reports whether it has handled the event with a number.
func (f *fold) hasTaken(seq int64) bool {
	return slices.ContainsFunc(f.events, func(e *store.InboxEntry) bool { return e.Seq == seq })
}

// maxWait is for how long what a handler made may wait for later ones to share its commit.
const maxWait = 100 * time.Millisecond

// maxFoldBytes ends a fold of large events, whose results would be too much for one commit.
const maxFoldBytes = 4 << 20

// Handle lets handlers run, each on the state that the one before it has left.
func (t *Executor) Handle(events []*store.InboxEntry) (out attempt.Outcome) {
	t.fold = fold{events: events[:0:0], Next: store.Commit{Execution: t.State}, family: effects.NewFamily(t.Ctx, t.Store.Sync(), t.State)}
	t.Next.Takes, t.Next.Replies = t.oneTake[:0], t.oneReply[:0]
	if t.Def.Trace {
		t.tracer = &tracer{payloads: t.Def.Payloads}
	}
	if err := t.prefetchChildren(events); fault.IsUnreachable(err) { // any other error comes again with its event
		return attempt.Outcome{Err: err}
	}
	began, bytes, started := time.Now(), 0, record.HasStarted(t.State)
	for i, e := range events {
		x := t.Next.Execution
		// Events are dropped only for an end that is stored.
		full := bytes > maxFoldBytes || t.tracer.isFull() || t.hasSQL || t.ran && x.Status.Finished()
		if h := t.Def.handler(e.Event.Kind); i > 0 && (full || time.Since(began) > maxWait || h != nil && !h.isQuick() || !t.Host.Owned()) {
			break // the others wait for the next commit
		}
		bytes += len(e.Event.Data.Raw())
		if t.Def.Restarts(x, e) { // in memory: nothing of that is stored unless a step succeeds
			x, started = record.Restarted(x), false
			t.Next.Execution, t.family = x, effects.NewFamily(t.Ctx, t.Store.Sync(), x)
		}
		if t.Def.Overtakes(x, e) { // likewise
			x = record.WithoutParent(x)
			t.Next.Execution = x
		}
		t.tracer.begin(e)
		t.first = !started && (!t.ran || record.IsPlaceholder(x))
		verdict, replied := t.Def.Decide(x, t.first, t.Next.Stops, e), len(t.Next.Replies)
		if t.Scheduled.Direct != nil && (verdict != lifecycle.Handle || t.first) {
			break
		}
		out.Err, out.Suspended = t.variant.Apply(verdict, e), verdict == lifecycle.Wait
		if record.IsCall(&e.Event) {
			out.Err = t.answer(e, verdict, replied, t.failCalledJob(e, verdict, out.Err))
		}
		if out.Err != nil || out.Suspended {
			break
		}
		t.events = events[: i+1 : i+1]
		t.Next.Take(e)
		t.tracer.end()
	}
	if t.Def.Reuse {
		t.markReusable()
		if kind := events[0].Event.Kind; kind == record.CancelKind || kind == record.WakeKind {
			out.Withdrawn = record.WithdrawnUpTo.Of(t.Next.Execution)
			out.WithdrawnAt = record.WithdrawnAt(t.Next.Execution)
		}
	}
	t.SaveFamily(&t.Next)
	out.Handled = len(t.events)
	return out
}

// SaveFamily adds the children that have changed to a commit.
func (t *Executor) SaveFamily(c *store.Commit) {
	t.family.Save(c, func() bool { return t.IsUpgraded(t.Ctx, t.Def.Name) })
}

// prefetchChildren looks up the children whose ends are among events.
func (t *Executor) prefetchChildren(events []*store.InboxEntry) error {
	var ids []string
	for _, e := range events {
		if id := record.EndedChild(&e.Event); id != "" {
			ids = append(ids, id)
		}
	}
	if len(ids) == 0 || t.Next.Execution.Status != store.StatusRunning {
		return nil
	}
	return t.family.Prefetch(ids...)
}

// StepFor begins the step for an event, on the state that the fold has reached.
func (t *Executor) StepFor(e *store.InboxEntry) *effects.Step {
	both := &struct { // in one allocation
		step effects.Step
		x    store.Execution
	}{x: *t.Next.Execution}
	record.Adopt(&both.x, e)
	both.step = effects.Step{ID: t.ID, Attempt: e.Attempts + 1, Event: e.Event, Commit: store.Commit{Execution: &both.x}, Memo: &t.memo, Family: &t.family, Rules: &t.Def.Rules}
	return &both.step
}

// Add adds what a step has made, unless it has failed.
func (t *Executor) Add(s *effects.Step) error {
	if s.Err != nil {
		return s.Err
	}
	t.ran, t.hasSQL = true, s.HasSQL
	t.tracer.add(&s.Commit)
	t.family.Apply(s.Changed)
	t.Next.Join(&s.Commit)
	return nil
}

// answer sees to it that a call which the fold takes has a reply, and returns the event's error in place
// of err. before is the number of replies to earlier events.
func (t *Executor) answer(e *store.InboxEntry, verdict lifecycle.Verdict, before int, err error) error {
	t.Answers.Store(true)
	var r store.Reply
	switch rejected, stepped := t.Rejected(err), verdict == lifecycle.Handle || verdict == lifecycle.Collect; {
	case rejected != nil:
		t.tracer.rejected(rejected)
		r, err = replies.Rejection(&e.Event, rejected.Storable(), err)
		// Only a commit finds out whether the handler saw the newest state.
		t.ran = t.ran || isRemembered(t.State) && record.HasStarted(t.State)
		if err == nil && record.IsHaltedBy(t.Next.Execution, e) {
			t.endHalt()
		}
	case err != nil, verdict == lifecycle.Wait, len(t.Next.Replies) > before, stepped && t.Def.Workflow: // a run replies when it ends
		return err
	case stepped && lifecycle.IsExhausted(e):
		r, err = replies.CallFailed.Encode(&e.Event, record.Storable(e.ExhaustedBy, record.MaxText))
	case stepped:
		r = replies.CallHandled.To(&e.Event)
	case record.IsWithdrawn(t.Next.Execution, e):
		r = replies.CallDiscarded.To(&e.Event)
	default:
		r = replies.CallStrayed.To(&e.Event)
	}
	if err == nil {
		t.Next.Replies = append(t.Next.Replies, r)
	}
	return err
}

// endHalt lets the execution go on when the event that halted it is taken without a step.
func (t *Executor) endHalt() {
	x := t.Next.Execution.Clone()
	record.KeepUnstarted(x)
	record.GoOn(x)
	t.Next.Execution, t.ran = x, true
}
