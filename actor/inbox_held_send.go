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

// A direct call (direct.go in package sched) tries to handle an event without storing it first.
// Meanwhile the send of that event is held in the write queue as a fallback. The handler's commit
// writes neither the event nor a reply, and fails if another event is waiting for the execution
// (plan.Ahead).
//
// The held send is released only if no commit was tried, or if the commit was certainly not applied.
// The event then takes the ordinary path. An unknown outcome is reported to the caller. A direct call
// never creates its execution, because no version would fence that commit.

// heldSend is a send that keeps its place in the queue, but is not sent while a commit may still
// replace it. Later sends to its execution wait behind it. Either the send or the commit is applied,
// never both.
type heldSend struct {
	doneFuture // succeeds if the send or the commit was applied
	store      *Store
	ctx        context.Context // kept only for the failure callback

	mu      sync.Mutex
	stage   holdStage
	result  error // the commit's outcome, once it has replaced the send
	dropped error // why the queue dropped the send during the commit
}

type holdStage uint8

const (
	holding    holdStage = iota
	committing           // the commit is in flight
	replaced             // the commit was applied, or may have been
	released
)

// Hold reserves an event's place in the queue. It returns nil if the event is invalid, the queue is
// full, or an earlier send to its execution is pending. Otherwise the caller must call Release.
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
	t.Item = &h.write
	t.Key = sendKey(e.ExecutionID)
	t.Size = w.Size()
	t.Joins = true
	if !s.commits.internals.Hold(t) {
		return nil
	}
	return h
}

func (h *heldSend) caller() overload.Caller { return h.write.lifetime.Caller() }

// Future returns the send's future.
func (h *heldSend) Future() *DoneFuture { return &h.DoneFuture }

// Commit stores c, which is built on base, instead of the event. It fails if the send has been
// released. It does not wait for room, because the sends that wait behind this one may have filled the
// queue.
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
		h.stage, h.result = replaced, err
	}
	return done, err
}

// commitOrFence commits c and waits for the outcome.
//
// A resent commit can fail because of a waiting event while its first request is still under way. That
// request would succeed if the event were removed, so the outcome is unknown. Saving base unchanged
// raises the version, which fences the first request and makes the outcome definite.
func (s *Store) commitOrFence(ctx context.Context, base *store.Execution, c *store.Commit) (store.Committed, error) {
	wait := context.Background() // The store's time limit bounds the wait.
	done, err := s.Commit(ctx, c).Await(wait)
	unknown, isUnknown := errors.AsType[*store.UnknownError](err)
	mayStillApply := isUnknown && unknown.Seen && unknown.Found == base.Version
	if mayStillApply {
		_, _ = s.Save(ctx, base).Await(wait) // A conflict also means that the version has changed.
		if done, settleErr := s.Settle(ctx, unknown).Await(wait); settleErr == nil || errors.Is(settleErr, store.ErrConflict) {
			return done, settleErr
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
	was, result, dropped := h.stage, h.result, h.dropped
	if was == holding {
		h.stage = released
	}
	h.mu.Unlock()
	queue := h.write.queue.internals
	switch {
	case was == replaced:
		queue.Remove(&h.write.ticket)
		h.resolve(struct{}{}, result, nil)
	case was == holding && dropped != nil:
		h.resolveWrite(dropped, nil)
	case was == holding:
		queue.Release(&h.write.ticket)
	}
}

// resolveWrite receives the send's outcome. While a commit is running or has replaced the send, that outcome
// can only be that the queue has dropped the send. It is then kept for Release, because the commit may
// still succeed.
func (h *heldSend) resolveWrite(err error, _ *failurePeriod) bool {
	h.mu.Lock()
	awaitsRelease := h.stage == committing || h.stage == replaced
	if awaitsRelease {
		h.dropped = err
	} else {
		h.stage = released
	}
	h.mu.Unlock()
	switch {
	case awaitsRelease: // Release resolves the future.
	case err == nil:
		h.doneFuture.resolveWrite(nil, nil)
	default:
		h.write.queue.failures.report(h.ctx, Failure{Op: "send", Err: err}, h.doneFuture.resolveWrite)
	}
	return !awaitsRelease
}
