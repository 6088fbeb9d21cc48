package actor

import (
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/quorate/quorate/internal/base/overload"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// A direct call is a send that is held back. If the execution's mailbox has a cached state and nothing due, a task
// handles the call at once (direct.go in package sched). Its commit writes neither event nor reply, and loses if an
// event waits beyond what the feed has delivered (plan.Ahead).
//
// The send is released only if no commit was tried, or the commit has surely left nothing. An unknown outcome goes to
// the caller. So failures, operators' actions and lost leases need no second path. A direct call never creates its
// execution, since no version would fence that commit.

// heldSend is an event that has its place among the sends to its execution, but is not sent while a commit
// may still stand in for it. Later sends wait behind it. At most one of the two is ever applied.
type heldSend struct {
	doneFuture // succeeds if either was applied
	store      *Store
	ctx        context.Context // kept only for the failure callback

	mu      sync.Mutex
	stage   holdStage
	verdict error // of the commit, once it has replaced the send
	dropped error // why the send has lost its place, while it is committing
}

type holdStage uint8

const (
	holding    holdStage = iota
	committing           // only the commit's verdict can tell what follows
	replaced             // the commit was applied, or may have been
	released
)

// Hold takes a place for an event. It returns nil unless the event is valid, there is room, and no earlier send to
// its execution is under way. Release has to follow.
func (b bridge) Hold(ctx context.Context, e store.Send) *heldSend {
	s := b.s
	w, err := s.st.PrepareSend(e)
	if err != nil || ctx.Err() != nil || s.errIfClosing("send") != nil {
		return nil
	}
	h := &heldSend{store: s, ctx: ctx}
	h.op = &h.write
	h.write = pendingWrite[*store.Write]{queue: s.commits, op: "send", lifetime: overload.LifetimeOf(ctx), prepared: w, future: h}
	t := &h.write.ticket
	t.Item, t.Key, t.Size, t.Joins = &h.write, sendKey(e.ExecutionID), w.Size(), true
	if !s.commits.internals.Hold(t) {
		return nil
	}
	return h
}

func (h *heldSend) caller() overload.Caller { return h.write.lifetime.Caller() }

// Future returns that of the send.
func (h *heldSend) Future() *DoneFuture { return &h.DoneFuture }

// Commit stores c, which is built on base, in place of the event, unless that was released. It does not wait for room,
// which the sends behind the event may have taken.
func (h *heldSend) Commit(ctx context.Context, base *store.Execution, c *store.Commit) (store.Committed, error) {
	h.mu.Lock()
	held := h.stage == holding
	if held {
		h.stage = committing
	}
	h.mu.Unlock()
	if !held {
		return store.Committed{}, notApplied("commit", ErrCancelled)
	}
	done, err := h.store.Try().commitOrFence(ctx, base, c)
	h.mu.Lock()
	defer h.mu.Unlock()
	if isCertainlyNotApplied(err) {
		h.stage = holding
	} else {
		h.stage, h.verdict = replaced, err
	}
	return done, err
}

// commitOrFence waits for the verdict on a commit. One that has lost to a waiting event may have an earlier request
// on its way, which would win if that event went. Storing base again as it is takes that chance away.
func (s *Store) commitOrFence(ctx context.Context, base *store.Execution, c *store.Commit) (store.Committed, error) {
	wait := context.Background() // the store's time limit ends it
	done, err := s.Commit(ctx, c).Await(wait)
	if open, ok := errors.AsType[*store.UnknownError](err); ok && open.Seen && open.Found == base.Version {
		_, _ = s.Save(ctx, base).Await(wait) // if it loses, that has settled it too
		if done, settled := s.Settle(ctx, open).Await(wait); settled == nil || errors.Is(settled, store.ErrConflict) {
			return done, settled
		}
	}
	return done, err
}

// isCertainlyNotApplied reports whether a commit that has ended with err will surely never be applied.
func isCertainlyNotApplied(err error) bool {
	is := func(target error) bool { return errors.Is(err, target) }
	if err == nil || is(store.ErrOutcomeUnknown) {
		return false
	}
	definite := [...]error{engine.ErrNotApplied, store.ErrConflict, store.ErrInvalid, store.ErrTooLarge, store.ErrRolledBack, store.ErrInvalidData}
	return slices.ContainsFunc(definite[:], is)
}

// Release sends the event, or resolves its future if a commit has replaced it. During Commit it does nothing,
// and so does a second call.
func (h *heldSend) Release() {
	h.mu.Lock()
	was, verdict, dropped := h.stage, h.verdict, h.dropped
	if was == holding {
		h.stage = released
	}
	h.mu.Unlock()
	queue := h.write.queue.internals
	switch {
	case was == replaced:
		queue.Remove(&h.write.ticket)
		h.resolve(struct{}{}, verdict, nil)
	case was == holding && dropped != nil:
		h.settle(dropped, nil)
	case was == holding:
		queue.Release(&h.write.ticket)
	}
}

// settle takes the verdict on the send. Before its release that can only be that it was dropped, which says
// nothing about the commit.
func (h *heldSend) settle(err error, _ *failurePeriod) bool {
	h.mu.Lock()
	early := h.stage == committing || h.stage == replaced
	if early {
		h.dropped = err
	} else {
		h.stage = released
	}
	h.mu.Unlock()
	switch {
	case early:
	case err == nil:
		h.doneFuture.settle(nil, nil)
	default:
		h.write.queue.failures.report(h.ctx, Failure{Op: "send", Err: err}, h.doneFuture.settle)
	}
	return !early
}
